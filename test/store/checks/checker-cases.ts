import test from 'ava';
import type { Judgement } from '../../../src/check/trace/witness.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import type { StoreTrace } from '../../../src/store/checks/store-trace.ts';
import { createTrace } from '../../check/trace/trace-events.ts';

/** Events of a run, and the expected verdict. For a violation, `broken` is the kind of its witness. */
export interface CheckerCase {
  readonly title: string;
  readonly events: readonly (RareEvent | readonly RareEvent[])[];
  readonly expected: 'holds' | 'undecided' | { readonly broken: string };
}

/** Registers a test for each case. Every witness must contain at least one event of the run. */
export function testChecker(
  checkerName: string,
  check: (trace: StoreTrace) => Judgement,
  cases: readonly CheckerCase[],
): void {
  for (const { title, events, expected } of cases) {
    test(`${checkerName}: ${title}`, (t) => {
      const { verdict, seen } = check(createTrace(...events));
      t.not(seen, '');
      if (verdict.kind !== 'broken') {
        t.is(verdict.kind, expected as 'holds');
        return;
      }
      t.deepEqual({ broken: verdict.witness.kind }, expected as { broken: string }, verdict.witness.why);
      t.true(verdict.witness.events.length > 0);
      t.false(/\d/.test(verdict.witness.kind), 'the kind names no tick, key or node');
    });
  }
}
