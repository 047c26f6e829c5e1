# Appends the time to a file for each connection, syncs it, and answers with its count of connections and the file.
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 6379, Listen => 64) or die $!;
while (my $client = $server->accept) {
  my $time = pack('q2', 0, 0);
  syscall(96, $time, 0); # gettimeofday
  my ($seconds, $microseconds) = unpack('q2', $time);
  open(my $file, '+>>', 'log') or next;
  syswrite($file, sprintf('%d.%03d ', $seconds % 100, $microseconds / 1000)) && $file->sync or print $client "$!";
  open(my $folder, '<', '.');
  $folder->sync;
  seek($file, 0, 0);
  my @log = <$file>;
  print $client ++$count, ': ', @log;
  1 while <$client>;
}
