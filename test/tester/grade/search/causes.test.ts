/** The causes that `grade` ends with, and what the next grading says of them. */

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runApplication, temporaryFolder } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';
import { formatStore } from '../../services/baseline/hooked-store.ts';
import { formatStoreScenario, LOG_STORE, PAIR_STORE } from './stores.ts';

function createProject(t, store, faults, expect = '') {
  const folder = temporaryFolder(t);
  const write = (file, text) => writeFileSync(join(folder, file), text);
  const run = async (line) => {
    const coverage = /^grade (?!.*--coverage)/.test(line) ? ' --no-coverage' : '';
    const { status, stdout, stderr } = await follow(`${line} --workers 1${coverage}`.split(' '), folder);
    return `${stderr}${stdout} status ${status}`.replaceAll(/\s+/g, ' ');
  };
  write('store.js', store);
  write(
    'a.yaml',
    formatStoreScenario({
      rest: `swarm: { rounds: 1, failover: 300, busy: false, faults: [${faults}] }\n${expect}`,
    }),
  );
  const readTable = () => JSON.parse(readFileSync(join(folder, 'out/grade/a/grade.json'), 'utf8')).stores[0];
  return {
    folder,
    write,
    run,
    readTable,
    grade: (flags = '') => run(`grade a.yaml --seeds 1 ${flags}`.trim()),
  };
}

test.serial(
  'an earlier cause outlasts a harmless edit and a store that does not start, but not its fix',
  async (t) => {
    const { folder, write, run, grade, readTable } = createProject(t, LOG_STORE, 'crash');
    t.regex(
      await grade(),
      /found in "all hosts lose power": a write .* explain .* promised rows are done.*linearizable.* Bugs: \(1\) a write is acknowledged before any copy is synced.* power failure drops it from log.* status 1/,
    );
    const { rows } = readTable();
    t.regex(await run('grade a.yaml --seeds 1 --rows no-fault'), /could not be checked: a write.* status 0/);
    write('store.js', `${LOG_STORE} // edited`);
    t.regex(await grade(), /\(1\) the saved faults fail again: a write is acknowledged before/);
    t.deepEqual(
      readTable().rows.map(({ cells }) => cells),
      rows.map(({ cells }) => cells),
    );
    const [{ file }] = readTable().failures;
    const readDigest = (path) => /digest: \S+/.exec(readFileSync(join(folder, path), 'utf8'))[0];
    const retried = readdirSync(join(folder, 'out/grade/a')).find((name) => name.includes('retry'));
    t.is(readDigest(`out/grade/a/${retried}`), readDigest(file), 'the first retry is the very same run');

    write('store.js', 'throw new Error("no configuration")');
    const broken = await grade('--coverage');
    t.regex(broken, /no configuration.* fails in another way \(an error.*: a write is.* no fault was tried/);
    t.notRegex(broken, /writes kept|has had no run/);

    write('store.js', LOG_STORE.replace('process.env.SYNC', 'true'));
    rmSync(join(folder, file));
    t.regex(
      await grade('--rows promised'),
      /is missing, damaged.* not seen in \d runs: a write is acknowledged before.* status 0/,
    );
    t.notRegex(readFileSync(join(folder, 'out/grade/a/findings.json'), 'utf8'), /unsynced/);
  },
);

test.serial(
  'the printed command checks one fix, stops at the bug, and keeps the other findings',
  async (t) => {
    const { folder, write, run, readTable } = createProject(t, LOG_STORE, 'crash', 'seed: 3');
    const path = 'out/grade/a/findings.json';
    const readFindings = () => JSON.parse(readFileSync(join(folder, path), 'utf8'));
    const said = await run('grade a.yaml --fail-fast');
    t.regex(said, /--fail-fast has ended the grading.* status 1/);
    t.deepEqual(
      readTable().rows.flatMap(({ name, runs }) => (runs > 0 ? name : [])),
      ['no-fault', 'crash-all'],
    );
    const { stores } = readFindings();
    const [first] = stores[0].failures;
    const other = {
      ...first,
      situation: 'a host is paused',
      row: 'pause',
      file: 'out/grade/a/pause-3.yaml',
      key: 'x',
      diagnosis: { id: 'x', summary: 'other' },
    };
    write(other.file, readFileSync(join(folder, first.file), 'utf8').replace('row: crash-all', 'row: pause'));
    stores[0].failures.push(other);
    write(path, JSON.stringify({ stores }));
    t.regex(
      await run('grade a.yaml --fail-fast'),
      /the saved faults fail again, in .* fails in another way .*: other.* status 1/,
    );
    write('store.js', LOG_STORE.replace('process.env.SYNC', 'true'));
    t.regex(
      await run('grade a.yaml --rows crash-all --seeds 1'),
      /run all promised rows with: .* --rows promised .* status 0/,
    );
    t.deepEqual(readFindings().stores[0].failures, [other]);
    const [, command] = /check each fix with: .*?(grade .* --rows promised .* --from 3) status 1/.exec(said);
    t.regex(await run(command), /passed: no promise .*index.html status 0/);
  },
);

test.serial('a failed start is printed at once, and its entry has the crash point before it', async (t) => {
  const store = `${LOG_STORE}
if (fs.existsSync('state')) JSON.parse(fs.readFileSync('state', 'utf8'));
setInterval(() => fs.writeFileSync('state', '{}'), 130);`;
  t.regex(
    await createProject(t, store, 'kill').run('grade a.yaml --seeds 1 --rows kill-all'),
    /killed": a host does not start again .* are done.* Bugs: .*db1 is killed after it has emptied `state`/,
  );
});

test.serial('a loss that the scenario expects is called that in the verdict', async (t) => {
  const { grade } = createProject(t, LOG_STORE, 'crash', 'expect: { acknowledged-writes: broken }');
  t.regex(
    await grade('--rows no-fault,crash-all,own-rounds'),
    /Limits of the design.* passed: .* as the scenario expects: lost writes.* status 0/,
  );
});

test.serial(
  'data in memory is one limit of the design, and explore --near repeats the faults of its row',
  async (t) => {
    const { grade, run, readTable } = createProject(t, LOG_STORE.replace('fs.writeSync', ''), 'kill');
    const said = await grade('--rows no-fault,kill-all,crash-all,own-rounds');
    t.regex(
      said,
      /Limits of the design: \(1\) the data is only in memory.* are killed; all hosts lose power.* was acknowledged by db1.* status 1/,
    );
    t.notRegex(said, /Bugs|begin with/);
    const { file } = readTable().failures.find(({ situation }) => situation === 'all hosts lose power');
    t.regex(
      await run(`explore a.yaml --near ${file} --runs 2 --time 10m`),
      /power failure.* showed in 1 of 2 runs/,
    );
  },
);

test.serial('a write in the file of a host that does not start again is no second cause', async (t) => {
  const store = `${PAIR_STORE.replace('values.set(...pair);', "{ values.set(...pair); if (me === 'db2') fs.appendFileSync('log', pair.join()); }")}
const fs = require('node:fs');
if (fs.existsSync('log')) { console.error('error: bad log'); process.exit(1); }`;
  const { write, run, readTable } = createProject(t, store, 'kill');
  write('a.yaml', formatStoreScenario({ hosts: 2 }));
  const [, bugs] = (await run('grade a.yaml --seeds 1 --rows kill-all')).split('Bugs:');
  t.true(readTable().failures.some(({ diagnosis }) => diagnosis.id === 'stranded'));
  t.regex(bugs, /^ \(\d\) a host does not start again/);
  t.notRegex(bugs, /acknowledged write/);
});

test.serial('a failure that only the baseline has is repeated from the scenario itself', async (t) => {
  const store = formatStore("if (key === '/k20000001' && !isRestarted) throw new Error('rare')");
  const { write, run, readTable } = createProject(t, store, 'kill');
  write('a.yaml', 'services: { db: { file: store.js, port: 80, env: { PEERS: db1 } } }\nworkload: {}');
  await run('grade a.yaml --seeds 1 --rows no-fault');
  const { command } = readTable().failures.find(({ text }) => text.startsWith('in the baseline'));
  t.regex(command, / grade a.yaml --rows no-fault --seeds 1$/);
});

test.serial('each of two deaths in one run has its own steps, and a command that shows it', async (t) => {
  const store = formatStore("if (key.startsWith('/die-')) throw new Error(key.slice(5))");
  const { folder, write, run, readTable } = createProject(t, store, 'kill');
  write(
    'a.yaml',
    `services: { db: { file: store.js, hosts: 2, port: 80, env: { PEERS: '\${peers:{host}}' } } }
workload: {}
swarm: { rounds: 1, failover: 300, busy: false, faults: [skew] }
faults: [{ at: 50, pause: db1, until: 51 }, { at: 100, operation: { read: die-apple, by: db1 } }, { at: 200, operation: { read: die-pear, by: db2 } }]`,
  );
  t.regex(await run('grade a.yaml --seeds 1 --rows own-rounds'), /a server dies; db2 died at.* are done/);
  t.regex(readFileSync(join(folder, 'out/grade/a/findings.json'), 'utf8'), /apple.*pear/s);
  const deaths = readTable().failures.filter(({ checker }) => checker === 'no-panic');
  t.not(deaths[0].diagnosis.id, deaths[1].diagnosis.id);
  for (const [index, error] of [/throws apple/, /throws pear/].entries()) {
    const { command, diagnosis, steps } = deaths[index];
    const { stdout } = runApplication([...command.split(' ').slice(1), '--time', '0'], folder);
    for (const text of [stdout, diagnosis.steps.join(), JSON.stringify(steps)]) t.regex(text, error);
    t.true(stdout.includes(`db${index + 1} died`), stdout);
  }
  t.regex(
    runApplication(['explain', deaths[0].file, '--checker', 'no-panic-00000000'], folder).stdout,
    /nothing to explain/,
  );
});

test.serial('a new bug in the same row does not overwrite the faults of an open finding', async (t) => {
  const { folder, write, run, readTable } = createProject(t, LOG_STORE, 'crash');
  await run('grade a.yaml --seeds 1 --rows crash-all');
  const path = join(folder, readTable().failures[0].file);
  const saved = readFileSync(path, 'utf8');
  write('store.js', `${LOG_STORE} fs.writeFileSync('lock', '', { flag: 'wx', flush: true });`);
  t.regex(
    await run('grade a.yaml --seeds 1 --rows crash-all'),
    /Earlier causes: the saved run fails in another way .*: a write/,
  );
  t.is(readFileSync(path, 'utf8'), saved);
});

test.serial('a start that trusts an unsynced copy is blamed on the kill and the power failure', async (t) => {
  const store = `const fs = require('node:fs'), values = {};
const [log, copy] = ['log', 'copy'].map((name) => fs.openSync(name, 'a+'));
const [logged, copied] = ['log', 'copy'].map((name) => fs.readFileSync(name, 'utf8'));
for (const [, key, value] of (copied + logged).matchAll(/(\\w+) (\\w+)\\n/g)) values[key] = value;
const empty = () => (fs.ftruncateSync(log), fs.fsyncSync(log));
if (copied.endsWith(logged)) empty();
fs.fsyncSync(copy);
require('node:net').createServer((client) => client.on('error', () => {}).on('data', (line) => {
  const [key, value] = String(line).trim().split(' ');
  if (value) {
    if (fs.fstatSync(log).size > 99) fs.writeSync(copy, fs.readFileSync('log')), fs.fsyncSync(copy), empty();
    fs.writeSync(log, ' ' + key + ' ' + value + '\\n'), fs.fsyncSync(log), (values[key] = value);
  }
  client.write((value ? 'OK' : (values[key] ?? 'not found')) + '\\n');
})).listen(80);`;
  const { folder, write, run } = createProject(t, store, 'kill, crash');
  write(
    'a.yaml',
    `services: { db: { file: store.js, port: 80 } }
workload: { tcp: { put: '{key} {value}', read: '{key}' } }
swarm: { rounds: 1, failover: 300, faults: [kill, crash] }`,
  );
  const [, file] = /explain (\S+).* status 1/.exec(await run('grade a.yaml --seeds 1 --rows crash-all'));
  t.regex(
    (await follow(['explain', file, '--time', '1h'], folder)).stdout.replaceAll(/\s+/g, ' '),
    /passes if .* of copy – the failure needs the fault of step (\d+) .* \1\. \d+ ms db1 is killed just after it has written to `copy`.* db1 loses power/,
  );
});
