import type { OperationBar } from '../../runner/report/recording/playback.ts';
import type { ShownFinding } from '../branches/branch.ts';

/** Only the finding of a checker has a row in the verdict table. */
const isViolation = ({ row }: ShownFinding): boolean => row !== undefined;

/** `moment` is the number of events up to and including the failure. */
const getEventIndex = ({ moment }: ShownFinding): number => moment - 1;

/** A violation is located at the reply of its operation, and a failed operation at its request. */
export function isAboutOperation(finding: ShownFinding, { requestEvent, endEvent }: OperationBar): boolean {
  return getEventIndex(finding) === (isViolation(finding) ? endEvent : requestEvent);
}

/** Marks operations as failed if their reply, such as a stale read, violates a check without an error. */
export function markViolations(
  bars: readonly OperationBar[],
  findings: readonly ShownFinding[],
): readonly OperationBar[] {
  const violatingReplies = new Set(findings.filter(isViolation).map(getEventIndex));
  if (violatingReplies.size === 0) return bars;
  return bars.map((bar) => (violatingReplies.has(bar.endEvent) ? { ...bar, end: 'failed' } : bar));
}
