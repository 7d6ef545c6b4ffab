# Starts a receiver and a deliverer, and replaces one that ends.
use strict;
use Fcntl qw(:flock);
use Service;

my $PID_FILE = "/tmp/master.pid";
my (%children, $listener);

sub names {
    opendir my $folder, $_[0] or die "$_[0]: $!";
    return grep { !/^\./ } readdir $folder;
}

sub receiver {
    serve($listener, sub {
        my ($verb, $id) = @_;
        return names("/mail") if $verb eq "list";
        save("/spool", $id, "a message");
        return "queued";
    });
}

sub deliverer {
    while (sleep 3) {
        for my $id (names("/spool")) {
            save("/mail", $id, slurp("/spool/$id"));
            unlink "/spool/$id";
        }
    }
}

sub spawn {
    my ($work) = @_;
    my $pid = fork // die "fork: $!";
    return $children{$pid} = $work if $pid;
    $SIG{TERM} = "DEFAULT";
    $work->();
    exit;
}

sub stop {
    kill "TERM", keys %children;
    1 while wait > 0;
    unlink $PID_FILE;
    exit;
}

# Only the lock shows that a master is running: after a restart, the number in the file may be this process's own.
open my $pid_file, ">>", $PID_FILE or die "$PID_FILE: $!";
my $previous = slurp($PID_FILE) + 0;
if (has("trusts-pid") ? $previous && kill(0, $previous) : !flock($pid_file, LOCK_EX | LOCK_NB)) {
    mark_damage();
    die "already running\n";
}
truncate $pid_file, 0;
syswrite $pid_file, "$$\n";

$listener = listener();
$SIG{TERM} = \&stop;
spawn($_) for \&receiver, \&deliverer;
while ((my $pid = wait) > 0) {
    my $work = delete $children{$pid};
    if (has("loses-deliverer") && $work == \&deliverer) {
        mark_damage();
        next;
    }
    sleep 1;
    spawn($work);
}
