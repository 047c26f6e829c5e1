import { findFailures } from '../../src/runner/explain/identity/failures.ts';
import type { Hunt } from './hunts/hunt-plan.ts';

/** A failure that a hunt has found: a checker's verdict or a failed assertion. */
export interface Catch {
  readonly hunt: string;
  readonly seed: number;
  readonly fingerprint: string;
}

/** Runs the scenario of a hunt for one seed, and returns its failures. */
export function runHunt({ name, build }: Hunt, seed: number): readonly Catch[] {
  return findFailures(build(seed)).map(({ fingerprint }) => ({ hunt: name, seed, fingerprint }));
}
