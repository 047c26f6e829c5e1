import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { JsonFileEngine } from '../../../../src/cluster/server/storage/json-file.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { readLog } from './read-log.ts';

const VERSION = { counter: 7, writer: 1, incarnation: 1 };
const EPOCH = { number: 2, owners: [{ node: 1, seat: 0, since: 1 }] };
const RECORD = { key: 'k', value: '1', version: VERSION };

/** What a node keeps besides its keys, spelled as in format 1. Renaming a field in the code must not change this. */
const STORED_ENTRIES = [
  { kind: 'epoch', epoch: EPOCH, anew: false },
  { kind: 'vote', vote: { slot: 3, promised: VERSION, accepted: { ballot: VERSION, epoch: EPOCH } } },
  { kind: 'wish', wish: { kind: 'leave', node: 2, epoch: 2 }, isOver: false },
  { kind: 'told', node: 2, incarnation: 3 },
  { kind: 'promise', key: 'k', ballot: VERSION },
  { kind: 'member', member: 2, present: true, seat: 0 },
  { kind: 'hint', owner: 2, record: RECORD, until: 9 },
  { kind: 'counter', counter: 9 },
];

test('a data.json of 0.1.0 opens with all its entries, and is written with the same names', async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'data.json');
  writeFileSync(path, JSON.stringify({ format: 1, nextIndex: 8, keys: {}, rest: STORED_ENTRIES }));
  const engine = new JsonFileEngine(folder);
  const kinds = (await readLog(engine)).entries.map(({ kind }) => kind);
  t.true(kinds.includes('ring-change-request') && kinds.includes('peer-relearned'));
  await engine.write(8, []);
  const { rest } = JSON.parse(readFileSync(path, 'utf8')) as { rest: readonly { kind: string }[] };
  for (const entry of STORED_ENTRIES)
    t.deepEqual(
      rest.find(({ kind }) => kind === entry.kind),
      entry,
    );
});

test('a deep value of an earlier release opens, and is written as text', async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'data.json');
  const value = `${'{"0":['.repeat(4_000)}1${']}'.repeat(4_000)}`;
  const keys = `{"k":{"value":${value},"version":${JSON.stringify(VERSION)}}}`;
  writeFileSync(path, `{"format":1,"nextIndex":1,"keys":${keys},"rest":[]}`);
  const engine = new JsonFileEngine(folder);
  await engine.recover();
  await engine.write(1, []);
  t.true(JSON.parse(readFileSync(path, 'utf8')).keys.k.text === value);
});
