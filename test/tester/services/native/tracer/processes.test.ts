import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { compile, runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

traced('programs on processes, signals, timers and ids print the same as on Linux', 'cc --version', (t) => {
  const program = join(
    compile('sh', '-c', 'cc -w -o "$OUT/processes" processes.c -pthread -lrt'),
    'processes',
  );
  const runOnLinux = (...args: readonly string[]): readonly string[] =>
    execFileSync(program, args, { encoding: 'utf8', timeout: 60_000 }).split('\n').slice(0, -1);
  const names = runOnLinux();
  t.true(names.length >= 40);
  for (const name of names) {
    const expected = runOnLinux(name);
    t.not(expected.length, 0, name);
    for (const seed of [1, 2]) {
      const tracedProgram = startTraced([program, name], { seed });
      const { lines, ended } = runUntil(tracedProgram, 0);
      tracedProgram.kill();
      t.deepEqual({ lines, ended }, { lines: expected, ended: 'exit status 0' }, `${name}, seed ${seed}`);
    }
  }
});
