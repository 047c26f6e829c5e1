/** One run can fail a checker for several causes, as when servers die of different errors. A suffix of the checker's name chooses one. */

import { identifyRow, replayLoss } from '../../explain/identity/failures.ts';
import type { FailureIdentity } from '../../run/failure-identity.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { RunVerdicts } from '../../run/judge-run.ts';
import { formatKey, shortenKey } from './failure-key.ts';

type Run = Pick<RunVerdicts, 'scenario' | 'judged'>;

/** This is the short key without folders, since a saved finding reaches the sources by other paths. */
export function formatChoice(identity: FailureIdentity): string {
  return shortenKey(formatKey(identity, (line) => line.replaceAll(/(?<![^\s(])[^\s(]*\//g, '')));
}

/** @param choice the name of a checker, with or without a suffix */
export function toChecker(choice: string): string {
  return choice.replace(/-[\da-f]{8}$/, '');
}

/** Stories and pages show the first row of a checker. */
export function withRowFirst<Some extends Run>(run: Some, row: JudgedRow): Some {
  const index = run.judged.rows.findIndex(({ checker }) => checker === row.checker);
  const rows = run.judged.rows.filter((other) => other !== row).toSpliced(index, 0, row);
  return { ...run, judged: { ...run.judged, rows } };
}

/** Returns all rows of a checker or, for a name with a suffix, that failure if the run has it. */
export function listChosenRows({ scenario, judged }: Run, choice: string): readonly JudgedRow[] {
  return judged.rows.filter(
    (row) =>
      row.checker === choice ||
      (row.checker === toChecker(choice) &&
        formatChoice(identifyRow(scenario, row, replayLoss(scenario, row)).identity) === choice),
  );
}
