import { findUncheckedFailure } from '../../runner/report/terminal/verdict-label.ts';
import type { Branch, ShownFinding } from '../branches/branch.ts';
import { describeMovedFaults } from '../world/fault-intervals.ts';

/**
 * Says what a fork does to clients and to the failures of the runs that it came from.
 * @param effect how its operations differ from those of `parent`; '' if they do not
 */
export function describeFork(
  fork: Branch,
  parent: Branch,
  effect: string,
  selected: ShownFinding | undefined,
): string {
  const { outcome, operations } = fork.playback;
  // A failed operation or a lost key need not fail a run. One that ended before the fork says nothing about it.
  const isShown = effect === '' && selected && !selected.isLostKey && selected.to >= fork.forkedAt;
  const failure = fork.findings.find(failsRun);
  const finding = isShown && (failsRun(selected) || !failure) ? selected : failure;
  const doubt = failure ? undefined : findDoubt(fork, parent);
  const sentences = [effect];
  if (finding) {
    const remains =
      parent.findings.some(({ what }) => what === finding.what) &&
      !describeMovedFaults(parent.playback, fork.playback);
    sentences.push(remains ? `The failure remains. ${finding.what}` : finding.what);
  } else if (effect === '' && operations.length > 0) sentences.push('Every operation ends as before');
  if (doubt) sentences.push(`Whether the failure is gone is undecided: ${doubt}`);
  else if (!failure && effect === '') {
    if (!finding && parent.findings.some(failsRun)) sentences.unshift('The failure is gone');
    if (outcome.verdict !== 'holds' || operations.length === 0) sentences.push(fork.survival);
  }
  return sentences.filter(Boolean).join('. ');
}

/** A checker's finding has a row, and an error or an impossible state has steps. */
function failsRun({ row, steps }: ShownFinding): boolean {
  return row !== undefined || steps !== undefined;
}

function findDoubt(fork: Branch, ancestor: Branch | undefined): string | undefined {
  if (ancestor === undefined) return undefined;
  return (
    findUncheckedFailure(ancestor.playback.outcome, fork.playback.outcome) ?? findDoubt(fork, ancestor.parent)
  );
}
