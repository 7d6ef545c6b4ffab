# Passes requests on to the database. An empty reply means that it has not answered.
use strict;
use Service;

call("db", "ping") if has("needs-db");
eval { call("db", "seed") } if has("seeds-at-boot");
serve(listener(), sub { eval { call("db", "next") } });
