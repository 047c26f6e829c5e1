import { runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

const SECOND = 1e9;

/** The cases of `programs/signals.py`, and the second in which each sleep ends. */
const CASES = {
  'own-group': ['member 1', 'outsider 5', 'thread 1'],
  'own-process': ['outsider 5', 'thread 1'],
  'other-group': ['leader 1', 'member 1', 'outsider 5'],
  'leaderless-group': ['member 1', 'outsider 5'],
};

for (const [name, expected] of Object.entries(CASES))
  traced(`a signal wakes its sleeping receivers and no others: ${name}`, 'python3 --version', (t) => {
    const program = startTraced(['python3', 'signals.py', name]);
    const { lines, ended } = runUntil(program, 0, 10 * SECOND);
    program.kill();
    t.deepEqual(lines.toSorted(), expected);
    t.is(ended, 'exit status 0');
  });

/** What the main thread of `programs/thread-signals.py` does with the signal, and the result, as on Linux. */
const ACTIONS = {
  handle: { lines: ['handled by MainThread', 'woke at 1'], ended: 'exit status 0' },
  block: { lines: ['handled by sender', 'woke at 5'], ended: 'exit status 0' },
  default: { lines: [], ended: 'signal 10, SIGUSR1' },
};

for (const target of ['group', 'process'])
  for (const [action, expected] of Object.entries(ACTIONS))
    traced(
      `a thread's signal to its ${target} wakes only its handler: ${action}`,
      'python3 --version',
      (t) => {
        const program = startTraced(['python3', 'thread-signals.py', target, action]);
        const { lines, ended } = runUntil(program, 0, 10 * SECOND);
        program.kill();
        t.deepEqual({ lines, ended }, expected);
      },
    );
