import { planWorkload } from '../expand/workload.ts';
import { RECOVERY_CHECKERS, UNCHECKED } from '../expectation.ts';
import type { ReportError } from '../fields/with-check.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';

export function hasFinalReads(file: ScenarioFile): boolean {
  return file.swarm?.rounds !== undefined || planWorkload(file)?.finalReads === true;
}

/** Checks that a file has final reads wherever it relies on them. */
export function checkFinalReads(file: ScenarioFile, reportError: ReportError): void {
  const { swarm, workload, system, recovery } = file;
  if (recovery !== undefined && workload === undefined && swarm?.rounds === undefined)
    reportError(['recovery'], 'only a workload can show a recovery', 'recovery together with workload');
  if (workload?.finalReads === false && (recovery ?? swarm?.rounds) !== undefined)
    reportError(['workload', 'finalReads'], 'rounds and recovery need final reads', 'finalReads: true');
  for (const { checker, wanted } of file.expect) {
    // The built-in store has the other two checkers without final reads too.
    const needsReads = checker === 'recovery' || (system && RECOVERY_CHECKERS.includes(checker));
    if (needsReads && wanted !== UNCHECKED && !hasFinalReads(file))
      reportError(['expect', checker], `${checker} needs final reads`, 'a workload with finalReads: true');
  }
}
