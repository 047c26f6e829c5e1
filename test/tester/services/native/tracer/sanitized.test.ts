/**
 * Runs the differential tests again, with a tracer that UBSan stops at undefined behaviour. Such a test fails with
 * "its tracer crashed with SIGILL" and an address; `addr2line -ie dist/pace-ubsan ADDRESS` prints the line.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { needs } from '../../../../needs.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { TRACER } from '../../../tracer.ts';

/** Traps need no runtime library, of which musl has none. */
const FLAGS = ['-g', '-O0', '-w', '-fsanitize=undefined', '-fsanitize-undefined-trap-on-error'];
const TESTS = [
  'tracer/processes',
  'tracer/sockets',
  'tracer/signals',
  'tracer/like-linux',
  'files/async-io',
  'files/view',
  'files/outside',
  'snapshot/states',
];

needs(TRACER, 'cc').test('the tracer passes its differential tests under UBSan', (t) => {
  const tracer = join(repositoryRoot, 'dist/pace-ubsan');
  execFileSync(join(repositoryRoot, 'src/tester/services/native/build.sh'), [tracer, ...FLAGS]);
  const files = TESTS.map((name) => `test/tester/services/native/${name}.test.ts`);
  const { status, stdout, stderr } = spawnSync('sh', ['test/run-tests.sh', 'sanitized', ...files], {
    cwd: repositoryRoot,
    env: { ...process.env, AVA: '--concurrency=1', ORRERY_TRACER: tracer },
    encoding: 'utf8',
  });
  t.is(status, 0, stdout + stderr);
});
