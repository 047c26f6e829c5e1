/** Opens the run that a command such as `explain` is given. */

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { version } from '../base/os/home.ts';
import { suggestFile } from '../base/os/missing-file.ts';
import { badInput } from '../base/os/user-error.ts';
import { locateTestcase } from '../runner/open/examples.ts';
import type { Loader } from '../runner/open/load.ts';
import { findTestcaseOfRun, INJECTED_FAULTS_FILE, readSavedRun } from '../runner/open/saved-run.ts';
import type { Testcase } from '../runner/open/testcase.ts';
import { getVariation, type Variation } from '../runner/run/variation.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { warn } from './output.ts';

/** A reproducible run: a testcase built for one seed. */
export interface OpenedRun extends Variation {
  /** The testcase file. */
  readonly file: string;
  readonly name: string;
  readonly testcase: Testcase;
  readonly loader: Loader;
  readonly scenario: Scenario;
  /** Set if the run was opened from an output folder, and its seed was not overridden. */
  readonly saved?: { readonly digest: string; readonly version: string };
  /** Where the run's report belongs, if not in the default output folder. */
  readonly folder?: string;
}

/** How a command names a run. The seed and the flags override those of the folder or testcase. */
export interface RunTarget extends Variation {
  /** A run's output folder, or a testcase file. */
  readonly target: string;
  readonly seed: number | undefined;
}

const ALLOWED_TARGETS = 'a testcase file, or the folder of a run with its result.json';

/**
 * Opens a run from a testcase file or from an earlier run's output folder.
 * @throws UserError, ScenarioError
 */
export function openRun(loader: Loader, { target, seed, ...flags }: RunTarget): OpenedRun {
  const path = locateTestcase(target);
  if (!existsSync(path))
    throw badInput(`${path}: no such file or folder${suggestFile(path)}; allowed: ${ALLOWED_TARGETS}`);
  if (!statSync(path).isDirectory()) return buildRun(loader, path, seed, flags);
  const saved = readSavedRun(path);
  if (saved === undefined)
    throw badInput(`${path}: no result.json in this folder; allowed: ${ALLOWED_TARGETS}`);
  if (existsSync(join(path, INJECTED_FAULTS_FILE)))
    return openRealRun(loader, path, seed ?? saved.seed, flags);
  const file = findTestcaseOfRun(path, saved);
  if (file === undefined)
    throw badInput(
      `${path}: its testcase, ${saved.file ?? saved.testcase}, no longer exists; pass its new path with --seed ${saved.seed}`,
    );
  const run = buildRun(loader, file, seed ?? saved.seed, overrideVariation(saved, flags));
  return run.scenario.seed === saved.seed && isDeepStrictEqual(getVariation(run), getVariation(saved))
    ? { ...run, saved, folder: path }
    : run;
}

/** `--loss` and `--set loss` replace each other. */
function overrideVariation(saved: Variation, { loss, set, protocol = saved.protocol }: Variation): Variation {
  const { loss: _, ...others } = saved.set ?? {};
  const kept = loss === undefined && set?.['loss'] === undefined ? saved : { loss, set: saved.set && others };
  return { ...getVariation(saved), loss: kept.loss, set: set ? { ...kept.set, ...set } : kept.set, protocol };
}

/** A run on real processes cannot be reproduced, so this says so, and opens a simulation of its faults. */
function openRealRun(loader: Loader, folder: string, seed: number, flags: Variation): OpenedRun {
  const file = join(folder, INJECTED_FAULTS_FILE);
  warn(
    `${folder} is a run on real processes, which cannot be reproduced; its report is ${join(folder, 'report.html')}`,
  );
  warn(`simulating the same faults instead, from ${file}; the outcome may differ`);
  return { ...buildRun(loader, file, seed, flags), folder: join(folder, 'simulated', `${seed}`) };
}

function buildRun(loader: Loader, file: string, seed: number | undefined, flags: Variation): OpenedRun {
  const testcase = loader.loadTestcase(file, flags);
  return {
    file,
    ...getVariation(testcase),
    name: testcase.name,
    testcase,
    loader,
    scenario: testcase.build(seed ?? testcase.seed),
  };
}

/** Warns if `digest`, from rerunning, differs from the digest of the saved run. */
export function warnIfRunDiffers({ file, saved, protocol }: OpenedRun, digest: string): void {
  if (saved === undefined || saved.digest === digest) return;
  const versions = saved.version === version ? '' : ` (from version ${saved.version} to ${version})`;
  const node =
    protocol === undefined ? '' : `, or ${protocol} was edited or does not repeat, which verify shows`;
  warn(
    `this run differs from the saved one, with digest ${digest} instead of ${saved.digest}: either ${file} or Orrery${versions} has changed${node}`,
  );
}
