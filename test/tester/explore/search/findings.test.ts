import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { identifyRun } from '../../../../src/runner/explain/identity/failures.ts';
import { shrink } from '../../../../src/runner/shrink/shrink.ts';
import { formatShrinking } from '../../../../src/tester/race/report/finding.ts';
import { follow } from '../../../cli/follow.ts';
import { writeProject } from '../../services/hosting/run-project.ts';
import { CLUSTER_FILES, formatCluster, loadCluster } from '../../services/hosting/small-cluster.ts';

const countLines = (text: string) => text.trimEnd().split('\n').length;

test('a finding is small, and after an edit its pass leads to a search that tells a fix from none', async (t) => {
  const text = `services: { db: { file: store.js, port: 80, env: { NO_SYNC: db1 } } }
workload: { adapter: client.js, clients: 2 }
swarm: { rounds: 1, failover: 300, faults: [crash, pause] }`;
  const folder = dirname(writeProject(t, text, CLUSTER_FILES));
  const run = (words: string) => follow(words.split(' '), folder);
  const search = (await run('explore orrery.yaml --runs 2 --workers 1')).stdout;
  t.regex(search, /failure 1 is shrunk from \d\d faults and \d+ operations to 1 fault /);
  const [, file = ''] = /explain (\S+)/.exec(search) ?? [];
  const saved = readFileSync(join(folder, file), 'utf8');
  t.true(countLines(saved) <= 30, saved);
  t.notRegex(saved, /profile|retries|converge|number:/);
  t.true((await run(file)).stdout.includes(`digest     ${/digest: "?(\w+)/.exec(saved)?.[1]}`));

  const { stdout: long } = await run(file.replace('orrery/', 'orrery.unshrunk/'));
  t.is(countLines(long), 60);
  t.is(long.match(/was acknowledged/g)?.length, 1);
  t.true(countLines(readFileSync(join(folder, /more lines are in (.*)/.exec(long)?.[1] ?? ''), 'utf8')) > 60);

  const edit = (condition: string) =>
    writeFileSync(
      join(folder, 'store.js'),
      CLUSTER_FILES['store.js'].replace("!(env.NO_SYNC ?? '').includes(me)", condition),
    );
  edit('!isRestarted');
  const pass = await run(file);
  t.is(pass.status, 0);
  const command = `${/does not show a fix.* (explore .*)\n/s.exec(pass.stdout)?.[1]} --runs 10 --workers 1`;
  const again = await run(command);
  t.is(again.status, 1);
  t.regex(again.stdout, /showed in 1 of 2 runs; before, it showed in 1 of 2/);
  t.is(readFileSync(join(folder, file), 'utf8'), saved);
  t.regex((await run(`sweep ${file} --seeds 1 --workers 1`)).stdout, /does not show a fix/);
  writeFileSync(join(folder, 'mild.yaml'), text.replace('crash, ', ''));
  const mild = await run(`explore mild.yaml --near ${file} --runs 3 --workers 1`);
  t.is(mild.status, 0, mild.stdout);
  t.regex(mild.stderr, /allows fewer faults/);
  edit('isRestarted ? process.exit(1) : true');
  t.regex((await run(file)).stdout, /The finding had another failure.*\n.*--near/);
  edit('true');
  const fixed = await run(command);
  t.is(fixed.status, 0, fixed.stdout);
  t.regex(fixed.stdout, /showed in 0 of 10 runs/);
  t.regex((await run('explore orrery.yaml --near orrery.yaml')).stderr, /has no field finding/);
});

test('without rounds, a search near a finding tries its seed and its faults first', async (t) => {
  const text = 'services: { web: { file: web.js, port: 80 } }\nclients: { c: { file: c.js } }\nend: 1000';
  const folder = dirname(
    writeProject(t, text, {
      'web.js': `let count = 0; const isLucky = Math.random() > 0.004;
        require('http').createServer((_, reply) => { require('orrery-sim').always('once', ++count < 2 || isLucky); reply.end(); }).listen(80);`,
      'c.js': `const post = () => fetch('http://web/', { method: 'POST' }); post().catch(post).catch(() => {});`,
    }),
  );
  const explore = async (flags: string) =>
    (await follow(`explore orrery.yaml --workers 1 ${flags}`.split(' '), folder)).stdout;
  const [, file] = /explain (\S+always\S+)/.exec(await explore('--seed 652 --runs 20')) ?? [];
  t.regex(await explore(`--near ${file} --runs 20`), /showed in 1 of 2 runs/);
});

function shrinkCluster(t: ExecutionContext, text: string, files: object, runs: number, onKept?) {
  const { build } = loadCluster(t, `${text}\nbaseline: false`, files);
  return runInMacrotask(() => {
    const { scenario, failures } = identifyRun(build(1));
    return must(shrink(scenario, must(failures[0], 'a failure').fingerprint, { runs, onKept }), 'a result');
  });
}

test('a few runs remove the actions and operations that a failure does not need', async (t) => {
  const noise = Array.from(
    { length: 30 },
    (_, at) =>
      `{ at: ${at}, action: tidy, host: db1 }, { at: ${at}, operation: { read: x, workload: true } }`,
  );
  const text = formatCluster(
    'NO_SYNC: db1',
    `faults: [${noise}, { at: 900, crash: db1, unsynced: lost, until: 950 }]`,
  ).replace('hosts: 3', 'actions: { tidy: { call: tidy } }');
  const { scenario } = await shrinkCluster(
    t,
    text,
    { 'client.js': `${CLUSTER_FILES['client.js']} exports.tidy = () => {};` },
    11,
  );
  t.deepEqual(
    scenario.acts.map(({ kind }) => kind),
    ['crash', 'restart', 'heal'],
  );
});

test('a fault that fails only a short recovery does not replace the cause', async (t) => {
  const store = `${CLUSTER_FILES['store.js']}
    fs.appendFileSync('starts', '.');
    if (fs.statSync('starts').size < 3) setTimeout(() => delete env.REFUSES, 15000);`;
  const text = formatCluster(
    'REFUSES: writes',
    'faults: [{ at: 500, kill: db1, until: 550 }, { at: 900, kill: db1, until: 950 }]',
  )
    .replace('hosts: 3', 'hosts: 1')
    .replace('12000', '30000');
  const onKept = ({ acts }) => t.is(acts.filter(({ kind }) => kind === 'kill').length, 2);
  t.like(await shrinkCluster(t, text, { 'store.js': store }, 30, onKept), {
    after: { faults: 2 },
    scenario: { recoveryTicks: 30_000 },
  });
});

test('a finding is called shrunk only as far as it is', (t) => {
  const format = (faults: number, isMinimal: boolean) =>
    formatShrinking(
      { before: { faults: 90, operations: 0 }, after: { faults }, isMinimal } as never,
      'COMMAND',
    );
  t.is(format(90, false), 'is not shrunk; to shrink it: COMMAND');
  t.is(format(80, false), 'is partly shrunk, from 90 faults to 80 faults; to go on: COMMAND');
  t.is(format(1, true), 'is shrunk from 90 faults to 1 fault');
});

test('the last faults move to another host, if the early ones have only given a host its role', async (t) => {
  const store = `${CLUSTER_FILES['store.js']}
    fs.appendFileSync('starts', '.');
    const isPromoted = me === 'db1' || (me === 'db2' && fs.statSync('starts').size > 8);
    process.on('SIGHUP', () => { if (isPromoted) require('orrery-sim').always('a leader reloads', false); });`;
  const kills = Array.from(
    { length: 8 },
    (_, index) => `{ at: ${100 + 50 * index}, kill: db2, until: ${110 + 50 * index} }`,
  );
  const text = formatCluster('', `faults: [${kills}, { at: 600, signal: db2, name: SIGHUP }]`);
  t.like(await shrinkCluster(t, text, { 'store.js': store }, 60), {
    before: { faults: 9 },
    after: { faults: 1 },
  });
});

test('the pass of a finding that was shrunk from listed faults shows no fix either', async (t) => {
  const text = `${formatCluster('NO_SYNC: db1').replace('hosts: 3', 'hosts: 1')}\nbaseline: false`;
  const folder = dirname(writeProject(t, text, CLUSTER_FILES));
  const run = async (words: string) => (await follow(words.split(' '), folder)).stdout;
  await run('shrink orrery.yaml --runs 3 --out small.yaml');
  writeFileSync(join(folder, 'store.js'), CLUSTER_FILES['store.js'].replace('env.NO_SYNC', 'undefined'));
  t.regex(await run('small.yaml'), /does not show a fix.* sweep orrery\.yaml\n/s);
  t.regex((await follow(['explore', 'orrery.yaml', '--near', 'small.yaml'], folder)).stderr, /use sweep/);
});

const LONE_HOST = `services: { db: { file: store.js, port: 80, actions: { compact: { call: refuse } } } }
timeFrom: ready
workload: { adapter: client.js, clients: 1, every: 200 }
recovery: 1200`;
const LONE_FILES = {
  ...CLUSTER_FILES,
  'client.js': `${CLUSTER_FILES['client.js']} exports.refuse = () => false;`,
};

test('a search near a finding does not repeat a listed fault that the scenario has lost', async (t) => {
  const text = `${LONE_HOST}\nswarm: { rounds: 1, failover: 300, faults: [pause], actions: [] }`;
  const folder = dirname(
    writeProject(t, `${text}\nfaults: [{ at: 600, crash: db1, disk: lost, until: 700 }]`, LONE_FILES),
  );
  const explore = (words: string) => follow(`explore ${words} --workers 1 --runs 3`.split(' '), folder);
  const [, file] = /explain (\S+)/.exec((await explore('orrery.yaml')).stdout) ?? [];
  t.notRegex((await explore(`orrery.yaml --near ${file}`)).stderr, /allows fewer faults/);
  writeFileSync(join(folder, 'fair.yaml'), text);
  const fair = await explore(`fair.yaml --near ${file}`);
  t.regex(fair.stderr, /allows fewer faults/);
  t.regex(fair.stdout, /showed in 0 of 3 runs/);
});

test('without rounds too, a search doubts an action that never succeeds', async (t) => {
  const text = `${LONE_HOST}\nfaults: [{ at: 300, action: compact, host: db1 }]`;
  const folder = dirname(writeProject(t, text, LONE_FILES));
  const { stdout } = await follow('explore orrery.yaml --workers 1 --runs 2'.split(' '), folder);
  t.regex(stdout, /no run reached a success of the action compact/);
});
