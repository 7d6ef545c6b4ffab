# A client of MongoDB's wire protocol. It inserts a document with the journal synced, or finds it, and prints the reply.
use IO::Socket::INET;
sub document { my $body = join '', @_; pack('V', length($body) + 5) . "$body\0" }
sub text { "\2$_[0]\0" . pack('V/a', "$_[1]\0") }
my @insert = ("\4documents\0" . document("\3" . "0\0" . document(text(v => 'kept'))), "\3writeConcern\0" . document("\10j\0\1"));
my $command = document(text($ARGV[0] => 'c'), $ARGV[0] eq 'insert' ? @insert : (), text('$db' => 'test'));
my $server = IO::Socket::INET->new('n1:27017') or exit 1;
print $server pack('V5C', length($command) + 21, 1, 0, 2013, 0, 0) . $command;
read $server, my $size, 4 or exit 1;
read $server, my $reply, unpack('V', $size) - 4;
print $reply;
exit($reply =~ /errmsg/ ? 1 : 0);
