/** The exit status and the files of the commands, where a pass or an output could hide a loss. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { SERVE } from '../grade/search/stores.ts';

const LOST = `profile: classic
title: lost
cluster: { nodes: 10 }
faults: [{ at: 100, operation: { create: 0FsU9, value: a } }, { at: 150, crash: [n5, n2, n8] }]
end: 400
`;
const HISTORY = `{"op":"put","key":"x","value":1,"start":1,"end":2}\n{"op":"get","key":"x","value":1,"start":3,"end":4}\n`;

function createRunner(t, files = {}) {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return {
    run: (line) => follow(line.split(' '), folder),
    read: (name) => readFileSync(join(folder, name), 'utf8'),
  };
}

for (const command of ['run', 'sweep --seeds 16..16 --workers 1']) {
  test(`${command} is undecided if keys are lost, unless the scenario allows that`, async (t) => {
    const line = 'expect: { acknowledged-writes: unchecked }';
    const { run } = createRunner(t, { 'lost.yaml': LOST, 'allowed.yaml': LOST + line });
    const { status, stdout } = await run(`${command} lost.yaml`);
    t.is(status, 2);
    t.true(stdout.includes(line), stdout);
    t.is((await run(`${command} allowed.yaml`)).status, 0);
  });

  test(`${command} lets a .conf file with --loss lose keys only with --allow-lost-keys`, async (t) => {
    const { run } = createRunner(t);
    const line = `${command} read.conf --loss 0.3${command === 'run' ? ' --seed 16' : ''}`;
    const { status, stdout } = await run(line);
    t.is(status, 2);
    t.regex(stdout, /add --allow-lost-keys/);
    t.is((await run(`${line} --allow-lost-keys`)).status, 0);
  });
}

for (const [line, output] of [
  ['check b.ndjson --report', 'a.ndjson'],
  ['check b.ndjson --report', 'report.html'],
  ['explain read.conf --report', '.'],
  ['sweep create.conf --seeds 1 --workers 1 --junit', 'a.yaml'],
  ['sweep create.conf --seeds 1 --workers 1 --junit', 'pom.xml'],
])
  test(`${line} ${output} overwrites only an earlier output`, async (t) => {
    const files = {
      'a.ndjson': HISTORY,
      'b.ndjson': HISTORY,
      'a.yaml': LOST,
      'report.html': '<!doctype html>\n<html lang="en">\n<head>',
      'pom.xml': '<?xml version="1.0"?>\n<project/>',
    };
    const { run, read } = createRunner(t, files);
    t.regex((await run(`${line} ${output}`)).stderr, /would overwrite this file/);
    for (const [name, text] of Object.entries(files)) t.is(read(name), text);
    for (const _ of [1, 2]) t.is((await run(`${line} new`)).status, 0);
  });

test('a sweep names the line that allows a failure which the scenario has only implied', async (t) => {
  const scenario = `services: { db: { file: store.js, port: 80 } }
timeFrom: ready
workload: { operations: 20, keys: 2, tcp: { put: '{key} {value}', read: { send: '{key}', value: '{value}', missing: { body: none } } } }
`;
  const store = `${SERVE}\nserve((key, value) => (value === undefined ? 'none' : 'OK'));`;
  const sweep = (text) =>
    createRunner(t, { 'a.yaml': text, 'store.js': store }).run('sweep a.yaml --seeds 1..1 --workers 1');
  const { status, stdout } = await sweep(scenario);
  t.is(status, 1, stdout);
  const [line] = /expect: \{.*?\}/.exec(stdout.replaceAll(/\s+/g, ' ')) ?? [];
  t.is((await sweep(scenario + line)).status, 0, stdout);
});
