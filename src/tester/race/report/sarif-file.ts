import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { version } from '../../../base/os/home.ts';
import { formatJson } from '../../../runner/drive/result-files.ts';
import type { RaceResult } from '../find-races.ts';
import type { SavedFinding } from './race-page.ts';
import { type SarifContext, toSarif } from './race-sarif.ts';

/** Paths count from the root of the scenario's repository, or else from the working directory. */
export function formatSarif(
  result: RaceResult,
  scenarioFile: string,
  saved: ReadonlyMap<string, SavedFinding>,
): string {
  const root = findRepository(dirname(resolve(scenarioFile))) ?? '';
  const locate: SarifContext['locate'] = (key, source) => {
    const { file, line = 1 } = saved.get(key)?.excerpts.find((excerpt) => excerpt.source === source) ?? {};
    return file === undefined ? undefined : { path: relative(root, file), line };
  };
  return formatJson(
    toSarif(result, { version, locate, scenario: { path: relative(root, scenarioFile), line: 1 } }),
  );
}

function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return dirname(folder) === folder ? undefined : findRepository(dirname(folder));
}
