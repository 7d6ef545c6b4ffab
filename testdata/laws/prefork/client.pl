# client.pl submit sends some messages, and client.pl audit lists the delivered ones.
use strict;
use Service;

if ($ARGV[0] eq "audit") {
    op("effects", "null", sub { "[" . join(",", map { qq("$_") } call("mail", "list")) . "]" });
    exit;
}
for my $id (map { "$ENV{SIM_NODE}.$_" } 1 .. 8) {
    select undef, undef, undef, rand 0.6;
    op("submit", qq("$id"), sub { call("mail", "submit", $id) && "true" });
}
