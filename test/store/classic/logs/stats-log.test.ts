import test from 'ava';
import { type Key, nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { formatStatsLine } from '../../../../src/store/classic/logs/stats-log.ts';
import type { Note } from '../../../../src/store/node/note.ts';

function formatNote(note: Note): string | undefined {
  return formatStatsLine({ kind: 'noted', tick: tick(201), node: nodeId(3), note });
}

test('the log of statistics has records that stabilization moved, and nothing else', (t) => {
  t.is(
    formatNote({ kind: 'records-sent', target: nodeId(5), records: 12 }),
    ' 3.0.0.0:0 [201] #STATSLOG# 12 records sent to 5.0.0.0:0',
  );
  t.is(
    formatNote({ kind: 'record-dropped', key: 'a1' as Key }),
    ' 3.0.0.0:0 [201] #STATSLOG# record dropped, key=a1',
  );
  t.is(formatNote({ kind: 'member-removed', member: nodeId(5) }), undefined);
  t.is(formatStatsLine({ kind: 'host-crashed', tick: tick(1), node: nodeId(1) }), undefined);
});
