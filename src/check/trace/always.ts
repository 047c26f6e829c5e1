import { formatCount } from '../../base/lib/words.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

/** Checks that no `always` assertion in the code under test failed. Vacuous if the run reached none. */
export function checkAlways({ failedAssertions: [firstFailure], passedAssertions }: TraceIndex): Judgement {
  if (firstFailure === undefined) {
    const verdict = passedAssertions.size === 0 ? vacuous('no node reached an assertion (`always`)') : holds;
    return { verdict, seen: `${formatCount(passedAssertions.size, 'assertion')}, and none failed` };
  }
  const { claim, place } = firstFailure.note;
  const why = `${claim}: the condition is false (${place})`;
  return { verdict: broken({ kind: claim, why, events: [firstFailure.event] }), seen: why };
}
