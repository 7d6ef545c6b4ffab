# Asks for some ids.
use strict;
use Service;

for (1 .. 8) {
    select undef, undef, undef, rand 0.6;
    op("next-id", "null", sub { (call("api", "next"))[0] // die "unavailable\n" });
}
