import test from 'ava';
import { redirectNotes } from '../../../../../src/base/os/notes.ts';
import { HostSnapshots } from '../../../../../src/tester/services/native/snapshot/host-snapshots.ts';
import { Replay } from '../../../../../src/tester/services/native/snapshot/replay.ts';

test.serial('a host that diverges when it is to be saved is reported, and leaves no snapshot', (t) => {
  const [notes, reasons]: [string[], string[]] = [[], []];
  redirectNotes((text) => notes.push(text));
  t.teardown(() => redirectNotes((text) => process.stderr.write(text)));
  const snapshots = new HostSnapshots('app1');
  const run = (...results: string[]) => {
    const replay = new Replay(snapshots, (reason) => reasons.push(reason));
    for (const result of results) replay.call({ kind: 'files', details: [] }, () => result);
    replay.save('later');
    replay.end();
  };
  run('a', 'b');
  t.is(snapshots.all.length, 1);
  run('c');
  t.deepEqual([snapshots.all.length, notes.length, reasons.length], [0, 1, 1]);
});
