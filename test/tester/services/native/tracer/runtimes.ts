import { join } from 'node:path';
import { compile } from './record-program.ts';

/** A language of programs: how to see that it is installed, and the command of its program with threads. */
export interface Runtime {
  readonly name: string;
  readonly needs: string;
  readonly prepare: () => readonly string[];
}

export const GO: Runtime = {
  // Earlier ones seed their scheduler with the counter of the processor, which not every machine lets us answer.
  name: 'Go 1.22 or later',
  needs: 'go version | grep -E "go1\\.(2[2-9]|[3-9][0-9])"',
  prepare: () => [join(compile('sh', '-c', 'go build -o "$OUT/threads" threads.go'), 'threads')],
};

export const RUNTIMES: readonly Runtime[] = [
  { name: 'Python', needs: 'python3 --version', prepare: () => ['python3', 'threads.py'] },
  { name: 'Node.js', needs: 'node --version', prepare: () => ['node', 'threads.cjs'] },
  { name: 'Ruby', needs: 'ruby --version', prepare: () => ['ruby', 'threads.rb'] },
  { name: 'a shell', needs: 'bash --version', prepare: () => ['bash', 'threads.sh'] },
  {
    name: 'Java',
    needs: 'javac -version',
    prepare: () => ['java', '-cp', compile('sh', '-c', 'javac -d "$OUT" Threads.java'), 'Threads'],
  },
  GO,
];
