import { createFiles } from '../files/run-command.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { chooseFault, loadVariants, runFromSnapshot, runFromStart } from './runs.ts';
import { loadStates } from './states.ts';

const EXPECTED = [
  'ready',
  'pipes: queued last end nothing 2 65536 1 0 1',
  'sockets: bye end back reset one two early late /tmp/socket',
  'epoll: 5, ready 2 0 9',
  'memory: 101 101 10 10 10 10 10 10, file 2, wiped 0',
  'files: cdef gone 640 2 -1 1 1',
  'locks: releasing, of a mapping -1 0',
  'locks: granted, 10+5',
  'signals: 14 10 from itself 7 8 12',
  'threads: woken 7 worker 1 joined, rounds up',
  'watches: nothing 2 new 3 5',
  'holes: 0 7',
  'daemons: 11 0 end',
  'erlang: 6 0 1',
  'interruptions: Interrupted system call Success',
  'children: 3 0 1 15 4 none',
];

const isRandom = (line: string): boolean => line.startsWith('random:');

tracedSerially(
  'every kind of kernel state is there again in each run from a snapshot',
  'cc --version',
  async (t) => {
    const build = loadStates(t);
    const randomLines = new Set<string>();
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const { run, firstStepMs, notes } = await runFromSnapshot(build(seed));
      t.is(notes, '');
      t.deepEqual(
        run.printed.filter((line) => !isRandom(line)),
        EXPECTED,
      );
      t.deepEqual(run, await runFromStart(build(seed)));
      t.is(firstStepMs >= 0, seed > 1);
      randomLines.add(run.printed.find(isRandom) ?? '');
    }
    t.is(
      new Set([...randomLines].map((line) => line.split(' ')[1])).size,
      1,
      'the set-up draws the same numbers',
    );
    t.is(randomLines.size, 6, 'the rest of a run draws those of its seed');
  },
);

tracedSerially(
  'a snapshot survives every fault, and a run with one is as it is without',
  'cc --version',
  async (t) => {
    const build = loadStates(t);
    await runFromSnapshot(build(1));
    for (const seed of [1, 2, 3, 4, 5, 6, 1]) {
      const scenario = build(seed, chooseFault(seed));
      const { run, firstStepMs, notes } = await runFromSnapshot(scenario);
      t.is(notes, '');
      t.true(firstStepMs >= 0);
      t.deepEqual(run, await runFromStart(scenario));
      t.deepEqual(
        (await runFromSnapshot(build(seed))).run.printed.filter((line) => !isRandom(line)),
        EXPECTED,
      );
    }
  },
);

tracedSerially(
  'files of the project that a run has changed are as before in the next',
  'sh -c :',
  async (t) => {
    const script = `#!/bin/sh
touch one/new two/new; echo ready; sleep 1
echo $(cat one/a one/b two/c) $(stat -c '%a %Y' one/b two/c)
case $(od -An -N1 -tu1 /dev/urandom) in
  *[0-4]) echo more >> one/a; rm one/b; ln -s a one/b; echo first ;;
  *) chmod 600 two/c; touch two/c; echo second ;;
esac`;
    const folder = createFiles(t, { 'run.sh': script, 'one/a': 'a\n', 'one/b': 'b\n', 'two/c': 'c\n' });
    const app = { command: './run.sh', ready: { output: 'ready' } };
    const build = loadVariants(folder, { services: { app }, end: 2000 });
    const changes = new Set<string | undefined>();
    for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
      const { run, notes } = await runFromSnapshot(build(seed));
      t.is(notes, '');
      t.regex(run.printed[1] ?? '', /^a b c 6[46]4 1577836800 6[46]4 1577836800$/);
      changes.add(run.printed[2]);
    }
    t.deepEqual([...changes].sort(), ['first', 'second']);
  },
);

// The first is found before anything has changed, and the second when the program is already lost.
for (const [obstacle, reason] of [
  [
    'fifo',
    'it has a named pipe open; configure it to do without that, or accept slower runs with --no-snapshot',
  ],
  ['subreaper', 'it uses PR_SET_CHILD_SUBREAPER; start it without a supervisor such as tini'],
] as const)
  tracedSerially(
    `a program with ${obstacle} runs from the start, with one note`,
    'cc --version',
    async (t) => {
      const build = loadStates(t, obstacle);
      const [first, second] = [await runFromSnapshot(build(1)), await runFromSnapshot(build(2))];
      t.is(first.notes, `note: every run starts app1 from scratch, without a snapshot: ${reason}\n`);
      t.is(second.notes, '');
      t.true(second.firstStepMs < 0);
      t.deepEqual(first.run, await runFromStart(build(1)));
      t.deepEqual(second.run, await runFromStart(build(2)));
    },
  );
