/** A sweep treats each combination of the values of `--set` as a testcase of its own. */

import { joinWithAnd } from '../../base/lib/words.ts';
import { groupBy } from '../../check/collections.ts';
import { findTestcases } from '../../runner/open/find.ts';
import { loadTestcase } from '../../runner/open/load.ts';
import { CLASSIC_EXTENSIONS, FOLDER_SCAN_EXTENSIONS } from '../../runner/open/parse/testcase.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { formatQuorumWarning } from '../../runner/run/format-facts.ts';
import { formatStatedValues, isVaried } from '../../runner/run/variation.ts';
import { resolveSettings } from '../../store/node/profiles.ts';
import { listCombinations } from '../parse-set.ts';
import type { SweepFlags } from './flags.ts';

/** With `--csv` alone there is one combination without values, so that the runs report all their facts. */
export function loadCombinations({ paths, loss, set, csv }: SweepFlags): readonly Testcase[] {
  const combinations = set !== undefined || csv ? listCombinations(set ?? {}) : [undefined];
  const files = findTestcases(paths, loss === undefined ? FOLDER_SCAN_EXTENSIONS : CLASSIC_EXTENSIONS);
  return files.flatMap((file) =>
    combinations.map((values) => {
      const testcase = loadTestcase(file, { loss, set: values });
      if (!isVaried(testcase)) return testcase;
      return { ...testcase, name: [testcase.name, ...formatStatedValues(values)].join('+') };
    }),
  );
}

/** Returns what a reader must know to compare the runs of the built-in store. */
export function listSettingNotes(testcases: readonly Testcase[]): readonly string[] {
  const notes = [...groupBy(testcases, ({ file }) => file)].flatMap(([file, combinations]) => {
    const scenarios = combinations
      .map(({ build, seed }) => build(seed))
      .filter(({ protocol }) => protocol === undefined);
    const { set } = combinations[0] ?? {};
    const detectors = [...groupBy(scenarios, (scenario) => resolveSettings(scenario).detector)].map(
      ([detector, runs]) =>
        `${detector} with ${joinWithAnd([...new Set(runs.map(({ hosts }) => `${hosts.length}`))])} nodes`,
    );
    return [
      ...(set === undefined ? [] : scenarios.flatMap(({ remarks }) => remarks)),
      ...scenarios.flatMap((scenario) => formatQuorumWarning(resolveSettings(scenario)) ?? []),
      ...(detectors.length > 1 && set?.['detector'] === undefined
        ? [
            `the failure detector changes with the size: ${detectors.join('; ')}. To compare sizes alone, add --set detector=heartbeat`,
          ]
        : []),
    ].map((note) => (combinations.length === testcases.length ? note : `${file}: ${note}`));
  });
  return [...new Set(notes)];
}
