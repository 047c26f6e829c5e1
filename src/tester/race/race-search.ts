/** `race` with its workers and files, for the command line and the library. */

import { dirname, join } from 'node:path';
import { maskSecrets } from '../../base/os/secrets.ts';
import { formatJson, ResultFiles } from '../../runner/drive/result-files.ts';
import type { SearchSettings } from '../../runner/drive/settings.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { pageParts } from '../../runner/report/pages/page-parts.ts';
import { createWorkers } from '../workers/task-workers.ts';
import { createLocalExecutor } from './executors.ts';
import { DEFAULT_BUDGET_MS, findRaces, type RaceResult } from './find-races.ts';
import type { RaceFinding } from './finding.ts';
import { readKnownRoutes } from './flow/flow-coverage.ts';
import { FindingFiles } from './report/finding-files.ts';
import { formatRaceJUnit } from './report/race.ts';
import { formatRacePage, type SavedFinding } from './report/race-page.ts';
import { formatRaceProgress } from './report/race-progress.ts';
import { formatSarif } from './report/sarif-file.ts';
import type { RaceDepth } from './strategies/strategy.ts';

export interface RaceSearch extends SearchSettings {
  readonly depth: RaceDepth;
  readonly sarifFile?: string | undefined;
  /** Without it, findings are not saved. */
  readonly outFolder: string | undefined;
  /**
   * @param command runs the saved scenario
   * @param twin the key of an earlier finding with the same cause
   */
  readonly onSaved: (finding: RaceFinding, command: string, twin: string | undefined) => void;
}

export async function searchRaces(
  testcase: Testcase,
  seed: number,
  search: RaceSearch,
): Promise<{ readonly result: RaceResult; readonly indexPath: string | undefined }> {
  const { outFolder, signal } = search;
  const scenario = testcase.build(seed);
  const accepted = search.getAccepted(testcase.file);
  // The search for one finding leaves the list of all as it is.
  const name = scenario.race === undefined ? 'race' : testcase.name;
  // A saved scenario lies in another folder than the file of accepted keys, and must judge as this search does.
  const lines = [...new Set([...accepted, ...(scenario.race?.accepted ?? [])])].filter((line) =>
    /^(?:ignore|skip)\s/.test(line),
  );
  const searched = { ...scenario, race: { ...scenario.race, accepted: lines } };
  const saved =
    outFolder === undefined ? undefined : new FindingFiles(testcase, searched, join(outFolder, name));
  const pages = new Map<string, SavedFinding>();
  const formatIndex = (result: RaceResult): string =>
    formatRacePage(scenario.title, result, pages, pageParts());
  const files = new ResultFiles<RaceResult>(
    saved ? { [saved.indexPath]: formatIndex, [saved.jsonPath]: formatJson } : {},
    search.junitFile,
    (result) => formatRaceJUnit(testcase.name, result),
  );
  if (search.sarifFile !== undefined)
    files.add(
      search.sarifFile,
      (result) => formatSarif(result, testcase.file, pages),
      'choose another file with --sarif FILE',
    );
  saved?.removeOld();
  const result = await findRaces({
    executors: createWorkers('race', createLocalExecutor, testcase, seed, search),
    only: scenario.race ?? {},
    settings: scenario.raceSettings,
    budgetMs: search.timeLimitMs ?? DEFAULT_BUDGET_MS,
    signal,
    accepted,
    depth: search.depth,
    readKnownRoutes:
      scenario.race?.route === undefined
        ? (survey) => readKnownRoutes(dirname(testcase.file), scenario.raceSettings?.openapi, survey)
        : undefined,
    onProgress: (measure) => search.onProgress?.(() => formatRaceProgress(measure())),
    onFinding: (finding, record, soFar) => {
      const isNew = !pages.has(finding.key);
      if (saved) pages.set(finding.key, saved.savePage(finding, record));
      files.update(soFar);
      const command = saved?.saveScenario(finding);
      if (isNew && command !== undefined) search.onSaved(finding, command, findTwin(finding.key, soFar));
    },
  });
  files.finish(result);
  return { result: maskSecrets(result), indexPath: saved?.indexPath };
}

function findTwin(key: string, { findings }: RaceResult): string | undefined {
  return (
    findings.find((one) => one.key === key)?.sameCauseAs ??
    findings.find((one) => one.sameCauseAs === key)?.key
  );
}
