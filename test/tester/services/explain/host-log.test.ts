import test from 'ava';
import { formatHostLogLine, toLogLines } from '../../../../src/tester/services/explain/host-log.ts';

test('colors and tabs leave no mark between a label and its secret', (t) => {
  const note = { kind: 'said', text: '\u001b[31mpassword:\u001b[0m\tswordfish\u0007' } as const;
  const lines = toLogLines({ kind: 'noted', tick: 5, node: 1, note } as never, 1);
  t.deepEqual(lines.map(formatHostLogLine), ['      5 ms | password: swordfish�']);
});
