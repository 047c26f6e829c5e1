import { holds, undecided } from '../verdict.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

/** Undecided if a service has made a call that is not simulated, since a real run would have gone another way. */
export function checkFullySimulated({ unsimulatedCalls }: TraceIndex): Judgement {
  const calls = [...new Set(unsimulatedCalls.map(({ note }) => note.text))].join('; ');
  return calls === ''
    ? { verdict: holds, seen: 'no call was refused' }
    : { verdict: undecided(calls), seen: calls };
}
