import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { application, runApplication, temporaryFolder } from '../application.ts';
import { follow } from '../follow.ts';
import { faultOfXml } from '../xml.ts';

const SOUND = `
title: a register is linearizable in a group of three
cluster: { nodes: 3, tokens: 4 }
workload: { operations: 5, clients: 1, keys: 1, start: 100 }
end: 200
expect: { register: linearizable }
`;
/** The register is linearizable in every run, but the scenario expects the opposite. */
const FAILING = SOUND.replace('register: linearizable', 'one-outcome: holds, register: broken');
const CONF = 'MAX_NNB: 5\nCRUD_TEST: CREATE\n';

function createFolder(t: ExecutionContext, files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

interface Summary {
  readonly verdict: string;
  readonly left: number;
  readonly testcases: readonly {
    readonly testcase: string;
    readonly runs: number;
    readonly held: number;
    readonly groups: readonly { readonly count: number; readonly commands: readonly string[] }[];
  }[];
}

test('a sweep says that a quorum has no effect, so that its seeds prove nothing about it', async (t) => {
  const folder = createFolder(t, { 'weak.yaml': `${SOUND}settings: { quorum: 1 }\n` });
  const { status, stderr } = await follow(['sweep', 'weak.yaml', '--seeds', '1..2'], folder);
  t.is(status, 0);
  t.regex(stderr, /^weak: quorum: 1 has no effect/m);
});

test('one and two workers give the same summary, digest and JUnit, and the exit status of the worst testcase', async (t) => {
  const folder = createFolder(t, { 'sound.yaml': SOUND, 'failing.yaml': FAILING, 'small.conf': CONF });
  const [one, two] = await Promise.all(
    ['1', '2'].map(async (workers) => {
      const args = ['sweep', '.', '--seeds', '3..10', '--workers', workers, '--json'];
      const { status, stdout, stderr } = await follow([...args, '--junit', `${workers}.xml`], folder);
      t.is(status, 1, stderr);
      return stdout;
    }),
  );
  t.is(one, two);
  const xml = readFileSync(join(folder, '1.xml'), 'utf8');
  const withoutTime = (text: string): string => text.replaceAll(/name="time" value="[\d.]+"/g, '');
  t.is(withoutTime(xml), withoutTime(readFileSync(join(folder, '2.xml'), 'utf8')));
  t.is(faultOfXml(xml), undefined);
  t.regex(xml, /<testsuites name="orrery sweep" tests="3" failures="1" errors="0" skipped="0">/);
  const { verdict, left, testcases } = JSON.parse(one ?? '') as Summary;
  t.deepEqual([verdict, left], ['broken', 0]);
  t.deepEqual(
    testcases.map(({ testcase, runs, held }) => [testcase, runs, held]),
    [
      ['failing', 8, 0],
      ['small', 8, 8],
      ['sound', 8, 8],
    ],
  );
});

test('failures are grouped, each group with a command that reproduces it', async (t) => {
  const folder = createFolder(t, { 'failing.yaml': FAILING });
  const args = ['sweep', 'failing.yaml', '--seeds', '4', '--workers', '1'];
  const { status, stdout } = await follow(args, folder);
  t.is(status, 1);
  t.regex(stdout, /\n {2}✗ {2}failing: register: holds; 4 seeds: 1, 2, 3, 4\n/);
  t.regex(stdout, /\n {2}failed: 4 of 4 runs\n/);
  const [, seed = ''] = /reproduce {2}\S*Application failing\.yaml --seed (\d+)\n/.exec(stdout) ?? [];
  t.is((await follow(['failing.yaml', '--seed', seed], folder)).status, 1);
  t.true(existsSync(join(folder, 'out/sweep/failing/summary.json')));
});

/** A node misses updates, and nothing repairs it. */
const LOST = `
title: a packet that is lost is never missed
cluster: { nodes: 3 }
settings: { antiEntropyIntervalTicks: 0 }
workload: { kind: registers, clients: 1, keys: 5, operations: 5, reads: 0% }
faults: [{ at: 300, loss: 100%, to: n3, until: 420 }]
heal: 500
converge: 100
expect: { convergence: holds }
`;

test('--shrink writes a small testcase for each kind of failure', async (t) => {
  const folder = createFolder(t, { 'lost.yaml': LOST });
  const args = ['sweep', 'lost.yaml', '--seeds', '2', '--workers', '1', '--shrink'];
  const { status, stdout } = await follow(args, folder);
  t.is(status, 1);
  const [, path = ''] =
    /\n {2}shrunk +(out\/sweep\/lost\/shrunk\/lost-1-convergence\.yaml)\n/.exec(stdout) ?? [];
  t.is((await follow([path, '--quiet'], folder)).status, 1);
});

test('--shrink reports that missed points of a classic testcase cannot be shrunk', async (t) => {
  const folder = createFolder(t, { 'lossy.conf': 'MAX_NNB: 10\nDROP_MSG: 1\nMSG_DROP_PROB: 0.8\n' });
  const args = ['sweep', 'lossy.conf', '--seeds', '3..3', '--workers', '1', '--shrink'];
  const { status, stderr } = await follow(args, folder);
  t.is(status, 1);
  t.regex(
    stderr,
    /^lossy: missed points cannot be shrunk; to see which points: \S+ explain lossy\.conf --seed 3\n$/,
  );
});

test.serial('a sweep that was killed, and one ended by Ctrl-C, resume to the same summary', async (t) => {
  const folder = createFolder(t, { 'failing.yaml': FAILING });
  const args = ['sweep', 'failing.yaml', '--seeds', '200', '--workers', '2'];
  const journal = join(folder, 'out/sweep/failing/journal.ndjson');
  t.is((await interrupt(args, folder, journal, 'SIGKILL')).signal, 'SIGKILL');
  const kept = readFileSync(journal, 'utf8');
  const anew = await follow(args, folder);
  t.is(anew.status, 3);
  t.regex(anew.stderr, /journal\.ndjson: belongs to an interrupted sweep; continue it with --resume/);
  t.is(readFileSync(journal, 'utf8'), kept);
  const stopped = await interrupt([...args, '--resume'], folder, journal, 'SIGINT');
  t.is(stopped.status, 1, stopped.stdout);
  t.regex(stopped.stdout, /\n {2}failed: \d+ of \d+ runs, \d+ runs left: stopped\n/);
  t.regex(stopped.stdout, /\n {2}resume +\S*Application sweep failing\.yaml --seeds 1\.\.200 .*--resume\n/);
  const alone = ['sweep', 'failing.yaml', '--seeds', '200', '--workers', '1', '--json'];
  const rest = await follow([...alone, '--resume'], folder);
  const whole = await follow([...alone, '--out', 'elsewhere'], folder);
  t.is(rest.stdout, whole.stdout);
  t.is((await follow(alone, folder)).stdout, whole.stdout, 'a finished sweep may be started again');
  t.is((JSON.parse(whole.stdout) as Summary).testcases[0]?.runs, 200);
});

test('--resume refuses other testcases, and fewer seeds than before', async (t) => {
  const folder = createFolder(t, { 'sound.yaml': SOUND });
  t.is((await follow(['sweep', 'sound.yaml', '--seeds', '3', '--workers', '1'], folder)).status, 0);
  const fewer = await follow(['sweep', 'sound.yaml', '--seeds', '2', '--resume'], folder);
  t.is(fewer.status, 64);
  t.regex(fewer.stderr, /--seeds excludes seeds of the journal/);
  const more = await follow(['sweep', 'sound.yaml', '--seeds', '5', '--workers', '1', '--resume'], folder);
  t.regex(more.stdout, /\n {2}speed +2 runs in /);
  writeFileSync(join(folder, 'sound.yaml'), `${SOUND}\nseed: 2\n`);
  const other = await follow(['sweep', 'sound.yaml', '--resume'], folder);
  t.is(other.status, 3);
  t.regex(other.stderr, /other testcases, or they have changed/);
});

test('a crash of the simulator ends a sweep with status 70 and a command that reproduces it', (t) => {
  const folder = createFolder(t, { 'sound.yaml': SOUND });
  const plant =
    'if (process.argv[2] === "sweep-worker") { let calls = 0; const imul = Math.imul;' +
    'Math.imul = (a, b) => { if (++calls % 1500 === 0) throw new Error("injected at " + calls); return imul(a, b); }; }';
  writeFileSync(join(folder, 'plant.cjs'), plant);
  const environment = { NODE_OPTIONS: `--require "${join(folder, 'plant.cjs')}"` };
  const args = ['sweep', 'sound.yaml', '--seeds', '2', '--workers', '1'];
  const { status, stdout } = runApplication(args, folder, environment);
  t.is(status, 70, stdout);
  t.regex(stdout, /crash: Error: injected at #; 2 seeds: 1, 2\n +reproduce .*sound\.yaml --seed 1\n/);
  t.regex(stdout, /keep the testcase and the seed/);
});

test('a worker in an endless run is killed when its sweep is', async (t) => {
  const folder = createFolder(t, {
    'endless.yaml': 'title: no end\nprotocol: endless.js\nend: 9\n',
    'endless.js': 'export default () => { for (;;); };\n',
    'plant.cjs': `const { send, pid } = process;
      let replyCount = 0;
      if (process.argv[2] === 'sweep-worker')
        process.send = (...said) => { if (++replyCount === 2) require('node:fs').writeFileSync('ready', \`\${pid}\`); return send.apply(process, said); };`,
  });
  const args = ['sweep', 'endless.yaml', '--seeds', '1', '--workers', '1'];
  const env = { ...process.env, NODE_OPTIONS: `--require "${join(folder, 'plant.cjs')}"` };
  const child = spawn(application, args, { cwd: folder, env, stdio: 'ignore' });
  const ready = join(folder, 'ready');
  while (!existsSync(ready) || readFileSync(ready, 'utf8') === '') await sleep(20);
  const worker = Number(readFileSync(ready, 'utf8'));
  // The run starts at once, and blocks its thread from then on.
  await sleep(200);
  t.true(isAlive(worker));
  child.kill('SIGKILL');
  while (isAlive(worker)) await sleep(20);
});

/** A zombie counts as dead. */
function isAlive(pid: number): boolean {
  const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', `${pid}`], { encoding: 'utf8' });
  return /^[^Z\s]/.test(stdout);
}

test('a sweep without testcases or seeds is refused, and nothing is written', async (t) => {
  const folder = createFolder(t, { 'sound.yaml': SOUND });
  for (const args of [[], ['sound.yaml', '--seeds', '5..4']])
    t.is((await follow(['sweep', ...args], folder)).status, 64);
  t.false(existsSync(join(folder, 'out')));
});

interface Interrupted {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
}

/** Starts a sweep and sends it a signal once its journal has grown. */
function interrupt(
  args: readonly string[],
  cwd: string,
  journal: string,
  how: NodeJS.Signals,
): Promise<Interrupted> {
  const length = (): number => (existsSync(journal) ? readFileSync(journal, 'utf8').split('\n').length : 0);
  const before = length();
  const child = spawn(application, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
  });
  const watch = setInterval(() => {
    if (length() < before + 3) return;
    clearInterval(watch);
    child.kill(how);
  }, 5);
  return new Promise((resolve) => {
    child.once('close', (status, signal) => {
      clearInterval(watch);
      resolve({ status, signal, stdout });
    });
  });
}
