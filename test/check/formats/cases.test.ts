import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { EventReader } from '../../../src/check/formats/event-reader.ts';
import { judgeEvents } from '../../../src/check/judge-events.ts';
import type { HistoryCheckResult } from '../../../src/check/judged-events.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const FOLDER = join(repositoryRoot, 'test/check/formats/cases');

function judge(text: string): HistoryCheckResult {
  const reader = new EventReader();
  reader.push(text);
  reader.finish();
  return judgeEvents(reader.table);
}

/** The files of one operation have only a write. */
const UNREAD = { kind: 'undecided', why: 'nothing was read, so the writes cannot be checked' };

/** Files with the expected model, numbers of operations and keys, and assumptions. */
const cases: readonly (readonly [string, string, number, number, readonly string[]])[] = [
  ['register.edn', 'register', 2, 1, []],
  ['jepsen-history.txt', 'register', 2, 1, []],
  ['jepsen-logger.txt', 'register', 1, 1, []],
  ['array-pretty.json', 'register', 1, 1, []],
  ['array-one-line.json', 'register', 1, 1, []],
  ['operations-with-call-and-return.json', 'kv', 2, 1, []],
  ['jepsen-independent-keys.ndjson', 'register', 3, 2, []],
  [
    'register-begins-with-0.ndjson',
    'register',
    2,
    1,
    ['every key is assumed to start as 0, which the first reads found (--initial null starts them empty)'],
  ],
  ['get-found-null.ndjson', 'kv', 2, 1, ['null from a get is assumed to mean a missing key']],
  ['get-found-empty-text.ndjson', 'kv', 2, 1, ['"" from a get is assumed to mean a missing key']],
];

for (const [file, model, operations, keys, notes] of cases) {
  test(`the format and the model of ${file} are detected`, (t) => {
    const judged = judge(readFileSync(join(FOLDER, file), 'utf8'));
    t.deepEqual(judged, {
      model,
      operations,
      keys,
      verdict: operations === 1 ? UNREAD : { kind: 'holds' },
      notes,
    } as HistoryCheckResult);
  });
}
