import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import { Session } from '../../../src/runner/report/session/session.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import { closeSimulation, openSimulation } from '../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import { Launcher } from '../../../src/systems/process/launcher.ts';
import { ShortageError } from '../../../src/systems/sandbox/tracer-error.ts';
import { testcases } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { needs } from '../../needs.ts';
import { loadTestcase } from '../../runner/open/loader.ts';
import { formatNode, SMALL_SCENARIO, SOLUTION, writeFolder } from './python-node.ts';

const { test } = needs('python3', 'ps');
/** Appends the IDs of the node's process and of a child to the file `pids`. */
const RECORD_PIDS = `print(os.getpid(), subprocess.Popen(["sleep", "600"]).pid, file=open(os.path.dirname(__file__) + "/pids", "a"), flush=True)`;

function readPids(folder: string): readonly string[] {
  const path = join(folder, 'pids');
  return existsSync(path) ? (readFileSync(path, 'utf8').match(/\d+/g) ?? []) : [];
}

/** A zombie does not count, since a container may have nothing that reaps it. */
function isAnyRunning(pids: readonly string[]): boolean {
  return /^\s*[^Z\s]/m.test(spawnSync('ps', ['-o', 'stat=', '-p', pids.join()], { encoding: 'utf8' }).stdout);
}

async function becomesTrue(condition: () => boolean): Promise<boolean> {
  for (let tries = 0; tries < 1200 && !condition(); tries += 1) await sleep(50);
  return condition();
}

test('each boot has a process, which ends with its children when the run or a query of the player does', async (t) => {
  const folder = writeFolder(t, { 'node.py': formatNode(RECORD_PIDS) });
  const file = join(folder, 'small.yaml');
  const scenario = loadTestcase(file, { protocol: join(folder, 'node.py') }).build(1);
  const session = new Session(() => scenario);
  const { run } = session.open({ file, text: SMALL_SCENARIO, seed: 1, changes: [] });
  t.is(new Set(readPids(folder)).size, 6);
  t.is(session.getCopySamples(run).length, 50);
  t.is(session.getRecordCounts(run).ticks.length, 50);
  t.is(session.inspectNode(run, 2, 23)?.state, 'crashed');
  t.true(await becomesTrue(() => !isAnyRunning(readPids(folder))));
});

test('a node in an endless loop ends when Orrery is killed', async (t) => {
  const folder = writeFolder(t, {
    'node.py': formatNode(`${RECORD_PIDS}\n        while True: time.sleep(1)`),
  });
  const child = spawn(process.execPath, [APPLICATION_FILE, 'small.yaml', '--protocol', 'node.py'], {
    cwd: folder,
    env: { ...process.env, ORRERY_EVENT_SECONDS: '0' },
    stdio: 'ignore',
  });
  t.true(await becomesTrue(() => readPids(folder).length === 2));
  t.true(isAnyRunning(readPids(folder)));
  child.kill('SIGKILL');
  t.true(await becomesTrue(() => !isAnyRunning(readPids(folder))));
});

const STUCK = formatNode(`${RECORD_PIDS}\n        while True: time.sleep(1)`);

needs('python3', 'ps', 'timeout').test(
  'a node behind timeout, which makes a process group, ends with its run or with Orrery',
  async (t) => {
    for (const seconds of ['2', '0']) {
      const folder = writeFolder(t, {
        'node.py': STUCK,
        node: '#!/bin/sh\ntimeout 600 python3 "$PWD/node.py"\n',
      });
      const child = spawn(process.execPath, [APPLICATION_FILE, 'small.yaml', '--protocol', 'node'], {
        cwd: folder,
        env: { ...process.env, ORRERY_EVENT_SECONDS: seconds },
        stdio: 'ignore',
      });
      t.true(await becomesTrue(() => readPids(folder).length === 2));
      if (seconds === '0') child.kill('SIGKILL');
      t.true(await becomesTrue(() => !isAnyRunning(readPids(folder))), seconds);
    }
  },
);

test('Ctrl-C stops the player while it waits for a node', async (t) => {
  const folder = writeFolder(t, { 'node.py': STUCK });
  const child = spawn(
    process.execPath,
    [APPLICATION_FILE, ...'play small.yaml --protocol node.py --port 0'.split(' ')],
    {
      cwd: folder,
      env: { ...process.env, ORRERY_EVENT_SECONDS: '0' },
    },
  );
  t.teardown(() => child.kill('SIGKILL'));
  const { origin } = new URL(`${await once(child.stdout, 'data')}`.split('\n')[0]);
  const run = { file: 'small.yaml', text: SMALL_SCENARIO, protocol: 'node.py', seed: 1, changes: [] };
  const headers = { 'content-type': 'application/json', origin };
  fetch(`${origin}/session`, { method: 'POST', headers, body: JSON.stringify(['open', [run]]) }).catch(
    () => {},
  );
  t.true(await becomesTrue(() => readPids(folder).length === 2));
  child.kill('SIGINT');
  t.true(await becomesTrue(() => child.signalCode === 'SIGINT' && !isAnyRunning(readPids(folder))));
});

test('a launcher that has exited, as a shell does when it cannot fork, is reported and not awaited', (t) => {
  const launcher = new Launcher();
  t.teardown(() => launcher.close());
  const pipe = launcher.takePipe();
  launcher.run('trap - EXIT; exit');
  t.throws(() => launcher.openForWriting(pipe), { instanceOf: ShortageError, message: /raise ulimit -u/ });
});

test('--resume notices an edit in a package, and says that it cannot see behind a script', async (t) => {
  const folder = writeFolder(t, { 'node.py': formatNode('pass'), node: '#!/bin/sh\nexec python3 node.py\n' });
  mkdirSync(join(folder, 'store'));
  const sweep = async (flags: string) =>
    (await follow(`sweep small.yaml --seeds 1 --workers 1 --protocol ${flags}`.split(' '), folder)).stderr;
  await sweep('node.py');
  t.notRegex(await sweep('node.py --resume'), /changed|cannot see/);
  writeFileSync(join(folder, 'store/ring.py'), 'SIZE = 1');
  t.regex(await sweep('node.py --resume'), /they have changed/);
  t.regex(await sweep('node --resume --out other'), /--resume cannot see edits of the code that node starts/);
});

test('a saved run that does not repeat names the node as a possible cause', async (t) => {
  const folder = writeFolder(t, { 'node.py': formatNode('print(time.time_ns())') });
  await follow(['small.yaml', '--protocol', 'node.py'], folder);
  t.regex(
    (await follow(['explain', 'out/small/1'], folder)).stderr,
    /or node\.py was edited or does not repeat/,
  );
});

test('two runs in one thread do not disturb each other', (t) => {
  const scenario = loadTestcase(join(writeFolder(t, {}), 'small.yaml'), { protocol: SOLUTION }).build(1);
  const recorder = createRecorder();
  const outer = openSimulation(scenario, recorder);
  t.teardown(() => closeSimulation(outer));
  while (outer.world.now < 15) outer.playTick();
  const { digest } = simulate(scenario);
  outer.run();
  t.is(`${recorder.digest}`, `${digest}`);
});

test('prints reach dbg.log in order, and random numbers come from the seed', async (t) => {
  const statement = `print("a", end=""); node.joined(1); print("b", random.random(), file=sys.stderr)`;
  const folder = writeFolder(t, { 'node.py': formatNode(statement) });
  const readLog = async (seed: string): Promise<string> => {
    await follow(['small.yaml', '--protocol', 'node.py', '--seed', seed], folder);
    return readFileSync(join(folder, 'dbg.log'), 'utf8');
  };
  const log = await readLog('1');
  t.regex(log, /\] a\n.*joined.*\n.*\] b 0\.\d+\n/);
  t.is(await readLog('1'), log);
  t.not(await readLog('2'), log);
});

test('replay, verify and sweep work with a node in Python', async (t) => {
  const folder = writeFolder(t, {});
  const run = (line: string) => follow([...line.split(' '), '--protocol', SOLUTION], folder);
  t.regex((await run('replay small.yaml --node 2 --from 23 --until 23')).stdout, /k = 'v'/);
  t.is((await run('verify small.yaml')).status, 0);
  const { stdout } = await run('sweep small.yaml --seeds 1 --workers 1 --set gossipFanout=0,1');
  t.regex(stdout, /gossipFanout.*\n +0 .*\n +1 /);
});

test('grade warns if two runs of one seed differ', async (t) => {
  const folder = writeFolder(t, {
    'few.conf': readFileSync(join(testcases, 'singlefailure.conf'), 'utf8').replace('10', '2'),
    'seeded.py': formatNode('node.set_timer(str(random.random()), 9999)'),
    'clock.py': formatNode('print(time.time_ns())'),
  });
  const grade = async (line: string) =>
    (await follow(`grade few.conf --seeds 1 ${line}`.split(' '), folder)).stderr;
  t.is(await grade('--protocol seeded.py'), '');
  for (const flags of ['', ' --csv'])
    t.regex(
      await grade(`--protocol clock.py${flags}`),
      /^warning: two runs of one seed differ.* verify few\.conf/,
    );
});
