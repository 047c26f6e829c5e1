/** The results that a scenario states for its scripted operations: their `expect`, `answer` and `within`. */

import { type RequestId, requestId } from '../../base/model/ids.ts';
import type { ExpectedAnswer } from '../../base/model/operation.ts';
import type { TraceIndex } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { undecided } from '../../check/verdict.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/** Returns the IDs of the requests that a user has added in a fork. */
export function listAddedRequests({ acts }: Scenario): ReadonlySet<number> {
  return new Set(acts.flatMap((act) => (act.kind === 'request' && act.isAdded ? act.request : [])));
}

/**
 * Returns the value that each scripted read must return, by request ID; null means that the key must be
 * absent. Empty for classic testcases, whose reads are graded by points instead.
 */
export function expectedReads({ acts, grading }: Scenario): ReadonlyMap<RequestId, string | null> {
  const reads = new Map<RequestId, string | null>();
  if (grading !== undefined) return reads;
  for (const act of acts) {
    if (act.kind !== 'request' || act.operation.kind !== 'read') continue;
    // An `expected` of null states nothing, unless the act also says that the key is absent.
    if (act.expected !== null || act.absent === true) reads.set(requestId(act.request), act.expected);
  }
  return reads;
}

export function expectedAnswers({ acts }: Scenario): ReadonlyMap<RequestId, ExpectedAnswer> {
  return new Map(
    acts.flatMap((act) =>
      act.kind === 'request' && act.expectedAnswer ? [[requestId(act.request), act.expectedAnswer]] : [],
    ),
  );
}

/**
 * Runs a checker of stated results. A user's write outdates those of the operations that may see it, so these
 * can neither fail nor pass.
 */
export function checkStatedResults<Result>(
  { trace, scenario }: { readonly trace: TraceIndex; readonly scenario: Scenario },
  stated: ReadonlyMap<RequestId, Result>,
  check: (trace: TraceIndex, stated: ReadonlyMap<RequestId, Result>) => Judgement,
): Judgement {
  const added = listAddedRequests(scenario);
  const writes = [...trace.requests.values()]
    .filter(({ id, replied }) => added.has(id) && replied[0]?.event.outcome.kind !== 'failed')
    .flatMap(({ requested }) => requested.filter(({ event }) => event.operation.kind !== 'read'));
  const findSeenWrite = (id: RequestId) => {
    const { requested = [], replied = [] } = trace.requests.get(id) ?? {};
    const [key, end] = [requested[0]?.event.operation.key, replied[0]?.position ?? Infinity];
    return writes.find(({ event, position }) => event.operation.key === key && position < end);
  };
  const judgement = check(trace, new Map([...stated].filter(([id]) => !findSeenWrite(id))));
  const [write] = [...stated.keys()].flatMap((id) => findSeenWrite(id)?.event ?? []);
  if (write === undefined || judgement.verdict.kind === 'broken') return judgement;
  const { operation, tick } = write;
  const reason = `your ${operation.kind} at tick ${tick} outdates what the scenario expects of ${operation.key}`;
  return { ...judgement, verdict: undecided(reason) };
}
