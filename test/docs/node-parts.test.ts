import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { MESSAGES } from '../../src/store/format/message.ts';
import { TIMERS } from '../../src/store/node/timer.ts';
import { repositoryRoot } from '../tidy/repository.ts';

test('the table of the parts of a node has exactly its messages and timers', (t) => {
  const page = readFileSync(join(repositoryRoot, 'src/store/node/README.md'), 'utf8');
  const rows = page.split('\n').filter((line) => line.startsWith('| [`'));
  const readColumn = (index: number): string[] =>
    [...new Set(rows.flatMap((row) => row.split('|')[index]?.match(/[\w-]+/g) ?? []))].sort();
  t.deepEqual(readColumn(2), Object.keys(MESSAGES).sort());
  t.deepEqual(
    readColumn(3),
    [...Object.keys(TIMERS), 'join', 'stabilize', 'gossip', 'operation', 'register'].sort(),
  );
});
