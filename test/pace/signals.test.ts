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
