import type { ExecutionContext } from 'ava';
import { needs, succeeds } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';

type Implementation = (t: ExecutionContext) => void | Promise<void>;

/** A test that needs the tracer, and what the shell command `check` checks. */
export function traced(title: string, check: string, run: Implementation): void {
  needs(TRACER, succeeds(check)).test(title, run);
}

/** Like `traced`, for a test that runs alone. */
export function tracedSerially(title: string, check: string, run: Implementation): void {
  needs(TRACER, succeeds(check)).serial(title, run);
}
