# What the services in Perl share. A connection has one request and one reply, each a line of words.
package Service;
use strict;
use IO::Handle;
use Socket;

our @EXPORT = qw(has mark_damage listener serve call slurp save op);
our @ISA = qw(Exporter);
my $PORT = 9100;
$SIG{PIPE} = "IGNORE";

sub has { grep { $_ eq $_[0] } split " ", $ENV{BUGS} }

# Tells the laws that a bug has done lasting damage.
sub mark_damage { syswrite STDOUT, "damage done\n" }

sub set_timeouts {
    my ($socket) = @_;
    setsockopt $socket, SOL_SOCKET, $_, pack("l!l!", 1, 0) for SO_RCVTIMEO, SO_SNDTIMEO;
}

sub read_words {
    my $line = readline $_[0];
    $line =~ /\n\z/ or die "no answer\n";
    return split " ", $line;
}

sub listener {
    socket my $socket, AF_INET, SOCK_STREAM, 0 or die "socket: $!";
    setsockopt $socket, SOL_SOCKET, SO_REUSEADDR, 1;
    bind $socket, sockaddr_in($PORT, INADDR_ANY) or die "bind: $!";
    listen $socket, SOMAXCONN or die "listen: $!";
    return $socket;
}

# Answers one request at a time.
sub serve {
    my ($listener, $handle) = @_;
    while (1) {
        accept my $connection, $listener or next;
        set_timeouts($connection);
        my @request = eval { read_words($connection) } or next;
        syswrite $connection, join(" ", $handle->(@request)) . "\n";
    }
}

# Makes one attempt, and dies if there is no reply.
sub call {
    my ($host, @request) = @_;
    socket my $socket, AF_INET, SOCK_STREAM, 0 or die "socket: $!";
    set_timeouts($socket);
    my $address = inet_aton($host) or die "connect: no such host\n";
    connect $socket, sockaddr_in($PORT, $address) or die "connect: $!\n";
    syswrite $socket, "@request\n" or die "write: $!\n";
    return read_words($socket);
}

sub slurp {
    my ($path) = @_;
    open my $file, "<", $path or die "$path: $!";
    defined sysread $file, my $text, 4096 or die "$path: $!";
    return $text;
}

# Replaces a file atomically and durably.
sub save {
    my ($folder, $name, $text) = @_;
    unlink "$folder/.new";
    open my $file, ">", "$folder/.new" or die "$name: $!";
    syswrite($file, $text) == length $text or die "$name: $!";
    $file->sync or die "$name: $!";
    rename "$folder/.new", "$folder/$name" or die "$name: $!";
    open my $entries, "<", $folder or die "$folder: $!";
    $entries->sync or die "$folder: $!";
}

# Records an operation. Its argument and the result of its body are JSON.
sub op {
    my ($f, $argument, $body) = @_;
    open my $history, ">>", $ENV{SIM_HISTORY} or die "history: $!";
    my $record = sub { syswrite $history, qq({"process":0,"f":"$f","type":"$_[0]",$_[1]}\n) };
    $record->("invoke", qq("value":$argument));
    my $result = eval { $body->() };
    chomp(my $error = $@);
    $record->($error ? ("info", qq("error":"$error")) : ("ok", qq("value":$result)));
}

1;
