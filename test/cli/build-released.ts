import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../tidy/repository.ts';

/** The one release that tests and benchmarks compare with. */
export const RELEASED_VERSION = '0.14.0';
const COMMIT = 'e38dacd75';
/** A node needs neither the compiler's output, nor the tracer, nor the player. */
const OMITTED_TARGETS = ['node_modules/.package-lock.json', 'dist/.sources', 'dist/.pace', 'dist/report.js'];

/** Builds that release from the history of this repository, once. Returns its `application.cjs`. */
export function buildReleased(): string {
  const folder = join(repositoryRoot, 'dist/released', COMMIT);
  const program = join(folder, 'dist/application.cjs');
  const stamp = join(folder, '.built');
  if (existsSync(stamp)) return program;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, 'dist'), { recursive: true });
  const archive = join(folder, 'source.tar');
  const paths = ['Makefile', 'package.json', 'tsconfig.json', 'src', 'test/tsconfig.json', 'testcases'];
  execFileSync('git', ['archive', '--output', archive, COMMIT, ...paths], { cwd: repositoryRoot });
  execFileSync('tar', ['xf', archive], { cwd: folder });
  symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
  for (const name of ['peers.proto', 'store.proto'])
    cpSync(join(folder, 'src/store/server/grpc', name), join(folder, 'dist', name));
  const omitted = OMITTED_TARGETS.map((target) => `--old-file=${target}`);
  execFileSync('make', [...omitted, 'Application'], { cwd: folder, stdio: 'pipe' });
  writeFileSync(stamp, '');
  return program;
}
