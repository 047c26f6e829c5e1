import test from 'ava';
import { formatRejoinInstructions } from '../../../src/cluster/server/other-cluster.ts';

test('a node with a folder is told to snapshot it, and to restore the snapshot after it has joined', (t) => {
  const instructions = formatRejoinInstructions('n1:5000', 7, 'data/n2');
  t.regex(
    instructions,
    /orrery snapshot FILE --data data\/n2.*--join n1:5000.*orrery restore FILE --only-absent$/,
  );
});

test('a node without a folder is told to put its dumped keys back, since restore reads no dumps', (t) => {
  const instructions = formatRejoinInstructions('n1:5000', 7, undefined);
  t.regex(instructions, /GET \/debug\/dump.*--join n1:5000.*POST \/kv\/KEY/);
  t.notRegex(instructions, /restore/);
});
