import test from 'ava';
import { LimitError } from '../../../src/base/lib/limits.ts';
import {
  listSkippedLines,
  parseComposeEnv,
  parseNodeEnv,
} from '../../../src/tester/services/load/env-file.ts';
import { declareFuzzing } from '../../check/formats/fuzz.ts';

for (const [line, ofNode, ofCompose = ofNode] of [
  ['A=1\n  # a note', '1'],
  ['A=1\n ', '1'],
  ['A= ', ''],
  ['  export A = one two \r', 'one two'],
  ['A=1\nA=a=b', 'a=b'],
  ['A=a # note', 'a'],
  ['A=a#b', 'a', 'a#b'],
  ['A="a # b" # note', 'a # b'],
  ['A="a\r\nC=b"', 'a\nC=b'],
  ['A="a\\nb\\tc"', 'a\nb\\tc', 'a\nb\tc'],
  ["A='$B\\n'", '$B\\n'],
  ['A=$B/$$', '$B/$$', 'before/$'],
  ['A=`a`', 'a', '`a`'],
  ['A="open', '"open'],
  ['A=1\nno assignment', '1'],
] as const)
  test(`${JSON.stringify(line)} in a .env file sets A, and no other variable is lost`, (t) => {
    const text = `B=before\n${line}\nZ=after`;
    const others = { B: 'before', Z: 'after' };
    t.deepEqual(Object.fromEntries(parseNodeEnv(text)), { ...others, A: ofNode });
    t.deepEqual(Object.fromEntries(parseComposeEnv(text, () => undefined)), { ...others, A: ofCompose });
  });

declareFuzzing(
  '.env',
  [`A=1\nexport B="x\\n$A"\n# c\nC='y\nz' # d\nA=\${A:-\${B}}$A\n`],
  (text) => [parseNodeEnv(text), listSkippedLines(text), parseComposeEnv(text, () => undefined)],
  [LimitError],
);
