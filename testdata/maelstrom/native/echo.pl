#!/usr/bin/env perl
# An echo node in a language without a preamble. With an argument it answers that instead.
$| = 1;
while (<STDIN>) {
    my %m = /"(src|dest|type|msg_id|echo)":("[^"]*"|\d+)/g;
    $m{echo} = qq("$ARGV[0]") if @ARGV;
    my $body = $m{type} eq '"init"' ? '"type":"init_ok"' : qq("type":"echo_ok","echo":$m{echo});
    print qq({"src":$m{dest},"dest":$m{src},"body":{$body,"in_reply_to":$m{msg_id}}}\n);
}
