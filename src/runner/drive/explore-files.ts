import { basename, dirname, join, relative } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { maskSecrets } from '../../base/os/secrets.ts';
import { relocateScenarioPaths } from '../../systems/protocol/load/relocate.ts';
import { formatMovedScenario } from '../open/moved-scenario.ts';
import { formatBriefScenario } from '../open/parse/format-scenario.ts';
import type { Testcase } from '../open/testcase.ts';
import { shortenKey } from '../search/accepted/failure-key.ts';
import type { ExploreFinding } from '../search/explore/search.ts';
import type { ShrunkFinding } from '../search/explore/shrink-findings.ts';
import { withTrial } from '../search/explore/trial.ts';
import { OUT_ADVICE } from './result-files.ts';

/** Writes the scenarios of the findings of `explore`. */
export class ExploreFiles {
  /** By the key of the finding. */
  readonly shrunk = new Map<string, ShrunkFinding>();
  readonly #testcase: Testcase;
  readonly #folder: string;

  constructor(testcase: Testcase, folder: string) {
    this.#testcase = testcase;
    this.#folder = folder;
  }

  getPath({ key }: ExploreFinding, folder = this.#folder): string {
    return join(folder, `${shortenKey(key)}.yaml`);
  }

  /**
   * Saves the smallest form of a finding so far. That of a cluster is also kept with all its faults, which are more
   * likely to meet the bug again after the program has changed.
   * @param runs how many the search has made
   */
  save(finding: ExploreFinding, runs: number): void {
    const { file, build } = this.#testcase;
    const { trial, key, runCount } = finding;
    const original = withTrial(build(trial.seed), trial);
    const unshrunkPath = this.getPath(finding, `${this.#folder}.unshrunk`);
    const record = { search: basename(file), key: shortenKey(key), failed: runCount, runs };
    if (trial.rounds !== undefined) {
      const tactics =
        'tactics' in trial.rounds ? JSON.stringify(maskSecrets(trial.rounds.tactics)) : undefined;
      writeFile(
        unshrunkPath,
        formatMovedScenario({ ...original, finding: { ...record, tactics } }, file, unshrunkPath),
        OUT_ADVICE,
      );
    }
    const { scenario = original, digest } = this.shrunk.get(key) ?? {};
    const smallest = {
      ...scenario,
      protocol: must(original.protocol, 'services'),
      finding: { ...record, digest, unshrunk: trial.rounds && relative(dirname(file), unshrunkPath) },
    };
    const path = this.getPath(finding);
    writeFile(path, formatBriefScenario(relocateScenarioPaths(smallest, file, path)), OUT_ADVICE);
  }
}
