import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../../../cli/application.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

/** Written in Go, with as many goroutines as it finds work for. */
const compiler = join(repositoryRoot, `node_modules/@typescript/typescript-linux-${process.arch}/lib/tsc`);

traced(
  'a large Go program takes no virtual time, and allocates the same memory each time',
  `${compiler} --version`,
  (t) => {
    const folder = temporaryFolder(t);
    writeFileSync(join(folder, 'one.ts'), 'export const one: number = "1";');
    const command = [compiler, '--noEmit', '--extendedDiagnostics', '--lib', 'es5', 'one.ts'];
    const [first, second] = [1, 1].map((seed) => runUntil(startTraced(command, { folder, seed }), 0));
    t.regex(String(first?.lines), /TS2322.*Memory allocs: +\d+.*Total time: +0\.000s/);
    t.is(first?.ended, 'exit status 2');
    t.deepEqual(second, first);
  },
);
