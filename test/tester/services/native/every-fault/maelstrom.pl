# Every 20 ms a node appends to a file, and tells the other node its time and the size of that file.
$| = 1;
my $init = <STDIN>;
my ($self) = $init =~ /"node_id":"(\w+)"/;
my ($caller) = $init =~ /"src":"(\w+)"/;
my ($id) = $init =~ /"msg_id":(\d+)/;
my $other = $self eq 'n0' ? 'n1' : 'n0';
print qq({"src":"$self","dest":"$caller","body":{"type":"init_ok","in_reply_to":$id}}\n);
while (1) {
  select(undef, undef, undef, 0.02);
  open(my $file, '>>', 'log');
  syswrite($file, '.');
  printf qq({"src":"$self","dest":"$other","body":{"type":"news","time":%d,"size":%d}}\n), time, -s 'log';
}
