# Passes requests on to the database. An empty reply means that it has not answered.
use strict;
use Service;

if (has("needs-db") && !eval { call("db", "ping") }) {
    mark_damage();
    die $@;
}
eval { call("db", "seed") } if has("seeds-at-boot");
serve(listener(), sub { eval { call("db", "next") } });
