/** A start that leaves a torn record at the end of its log hides all records that follow. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';
import { IS_SOAK } from '../../../soak.ts';

const formatStore = ({ truncates = false, logLength = Infinity }) => `const fs = require('node:fs');
const log = fs.openSync('log', 'a+'), values = fs.existsSync('snapshot') ? JSON.parse(fs.readFileSync('snapshot')) : {};
let size = 0, count = 0;
for (const [record, key, value] of fs.readFileSync('log', 'utf8').matchAll(/<(\\w+) ([^<>]+)>/gy))
  (values[key] = value), (size += record.length), (count += 1);
if (${truncates} && size < fs.fstatSync(log).size) fs.ftruncateSync(log, size);
require('node:net').createServer((client) => client.on('error', () => {}).on('data', (line) => {
  const [key, value] = String(line).trim().split(' ');
  if (value) fs.writeSync(log, '<' + key + ' ' + value + '>'), fs.fsyncSync(log), (values[key] = value);
  client.write((value ? 'OK' : (values[key] ?? 'not found')) + '\\n');
  if (!value || ++count < ${logLength}) return;
  fs.writeFileSync('new', JSON.stringify(values), { flush: true });
  fs.renameSync('new', 'snapshot'), fs.ftruncateSync(log), fs.fsyncSync(log), (count = 0);
})).listen(80);`;

async function grade(t, store, { load = '', seed = 1, row = 'crash-all', edits = [] } = {}) {
  const folder = temporaryFolder(t);
  for (const [text] of edits) t.true(formatStore(store).includes(text), text);
  writeFileSync(
    join(folder, 'store.js'),
    edits.reduce((text, edit) => text.replace(...edit), formatStore(store)),
  );
  writeFileSync(
    join(folder, 'a.yaml'),
    `services: { db: { file: store.js, port: 80 } }
workload: { tcp: { put: '{key} {value}', read: '{key}' }, ${load} }
swarm: { rounds: 1, failover: 300, busy: false, faults: [${row.replace('-all', '')}] }`,
  );
  const line = `grade a.yaml --seeds ${seed}..${seed} --rows ${row} --workers 1`;
  const { status, stdout } = await follow(line.split(' '), folder);
  return { status, text: stdout.replaceAll(/\s+/g, ' ') };
}

for (const seed of IS_SOAK ? [1, 101, 201, 301, 401] : [1])
  for (const [name, logLength, load] of [
    ['of small records', Infinity, ''],
    ['that is compacted after 20 large records', 20, 'valueSize: 700'],
  ])
    test.serial(
      `from seed ${seed}, a log ${name} passes only if its start removes a torn record`,
      async (t) => {
        const broken = await grade(t, { logLength }, { load, seed });
        t.is(broken.status, 1, broken.text);
        t.regex(broken.text, /written to `log`, which tears that write/);
        const sound = await grade(t, { logLength, truncates: true }, { load, seed });
        t.is(sound.status, 0, sound.text);
        t.notRegex(sound.text, /could be torn|not tried:/);
      },
    );

for (const [name, edits, truncates] of [
  ['skips a damaged line', [['/<(\\w+) ([^<>]+)>/gy', '/(?<=^|>)<(\\w+) ([^<>]+)>/g']]],
  ['is compacted at its second block', [['++count < Infinity', 'fs.fstatSync(log).size <= 8192']]],
  [
    'has a time of day in each record',
    [
      ["'<' +", "'12:00:00<' +"],
      ['/<(', '/12:00:00<('],
    ],
  ],
  [
    'yields half of a value',
    [
      [
        'let size',
        "for (const [, k, v] of fs.readFileSync('log', 'utf8').matchAll(/<(\\w+) ([^<>]+)$/g)) setImmediate(() => (values[k] = v)); let size",
      ],
    ],
    true,
  ],
])
  test.serial(`a torn log that ${name} fails`, async (t) => {
    const { status, text } = await grade(t, { truncates }, { load: 'valueSize: 300', edits });
    t.is(status, 1, text);
    t.regex(text, truncates ? /no operation had stored/ : /which tears that write/);
  });

test.serial('the report says if a log has stayed too short to be torn', async (t) => {
  t.regex((await grade(t, { logLength: 20 })).text, /no append to log could be torn.* `valueSize: 5000`/);
});

test.serial('a kill tears no write, and leaves no point untried for that', async (t) => {
  const { status, text } = await grade(t, {}, { load: 'valueSize: 700', row: 'kill-all' });
  t.is(status, 0);
  t.regex(text, /; (\d+) of \1 crash points were tried/);
  t.notRegex(text, /torn/);
});
