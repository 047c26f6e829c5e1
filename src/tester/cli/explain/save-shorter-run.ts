import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { writeFile } from '../../../base/os/make-folder.ts';
import type { OpenedRun } from '../../../cli/open-run.ts';
import { err } from '../../../cli/output.ts';
import type { Failure } from '../../../runner/explain/identity/failures.ts';
import { formatBriefScenario } from '../../../runner/open/parse/format-scenario.ts';
import { relocateScenarioPaths } from '../../../runner/open/relocate.ts';
import { shrink } from '../../../runner/shrink/shrink.ts';
import type { Size } from '../../../runner/shrink/size.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { limitRuns } from './limit-runs.ts';

const MAX_SHRINK_RUNS = 2000;

/** Returns undefined if no smaller run was found in time. */
export function saveShrunk(
  opened: OpenedRun,
  folder: string,
  start: Scenario,
  knownFailure: Failure,
  timeMs: number,
): { readonly scenario: Scenario; readonly file: string; readonly size: Size } | undefined {
  const mayRun = limitRuns('shrinking', timeMs);
  const shrunk = shrink(start, knownFailure.fingerprint, {
    knownFailure,
    runs: MAX_SHRINK_RUNS,
    shouldStop: () => !mayRun(),
  });
  err.clearProgress();
  if (shrunk === undefined || (!shrunk.isMinimal && isDeepStrictEqual(shrunk.before, shrunk.after)))
    return undefined;
  const smaller = { scenario: shrunk.scenario, digest: shrunk.failure.digest };
  return {
    scenario: restoreChecks(opened, smaller),
    file: saveScenario(opened, join(folder, 'shrunk.yaml'), smaller),
    size: shrunk.after,
  };
}

type ShorterRun = { readonly scenario: Scenario; readonly digest: string | undefined };

/** Shrinking keeps only the expectation that fails. */
function restoreChecks(
  { scenario: { expectations, finding } }: OpenedRun,
  { scenario, digest }: ShorterRun,
): Scenario {
  return { ...scenario, expectations, ...(finding && { finding: { ...finding, digest } }) };
}

/** Returns the path. */
export function saveScenario(opened: OpenedRun, path: string, run: ShorterRun): string {
  const text = formatBriefScenario(relocateScenarioPaths(restoreChecks(opened, run), opened.file, path));
  writeFile(path, text, 'choose another folder with --report DIR');
  return path;
}
