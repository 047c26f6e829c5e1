import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { anyProgram, needs, TRACER } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

// Tests leave the user's own cache alone.
process.env['ORRERY_CACHE'] = join(repositoryRoot, 'dist/test-cache');

/** A test that needs the tracer, and one of these programs. */
export function testWith(
  programs: readonly string[],
  title: string,
  run: (t: ExecutionContext) => Promise<void>,
): void {
  needs(TRACER, anyProgram(...programs)).serial(title, run);
}
