import type { ExecutionContext } from 'ava';
import { ORRERY_CACHE } from '../../../cli/application.ts';
import { anyProgram, needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';

process.env['ORRERY_CACHE'] = ORRERY_CACHE;

/** A test that needs the tracer, and one of these programs. */
export function testWith(
  programs: readonly string[],
  title: string,
  run: (t: ExecutionContext) => Promise<void>,
): void {
  needs(TRACER, anyProgram(...programs)).serial(title, run);
}
