# Has a sequence, which a migration creates from the counter of an earlier release.
use strict;
use Service;

sub migrate {
    return if -e "tables/sequence";
    save("tables", "sequence", slurp("tables/counter") + 0);
    unlink "tables/counter";
}

sub store {
    my ($value) = @_;
    return save("tables", "sequence", $value) unless has("in-place");
    open my $file, ">", "tables/sequence" or die "sequence: $!";
    syswrite $file, $value;
    $file->sync or die "sequence: $!";
}

sub handle {
    my ($verb) = @_;
    migrate() if $verb eq "migrate";
    store(1000) if $verb eq "seed";
    return "done" if $verb ne "next";
    my $id = slurp("tables/sequence") + 1;
    store($id);
    mark_damage() if $id == 1;    # a crash has emptied the table
    return $id;
}

select undef, undef, undef, 0.5;    # warming up
serve(listener(), \&handle);
