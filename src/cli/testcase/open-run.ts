/** Opens the run that an argument names, and formats the command that reproduces a run. */
import { existsSync, statSync } from 'node:fs';
import type { Scenario } from '../../scenario/scenario.ts';
import { applicationCommand, version } from '../home.ts';
import { err } from '../output.ts';
import { quotePath } from '../quote.ts';
import { badInput } from '../user-error.ts';
import { locateTestcase, shortenPath } from './examples.ts';
import { suggestFile } from './find.ts';
import { findTestcaseOfRun, readSavedRun } from './saved-run.ts';
import { loadTestcase } from './testcase.ts';

/** A run that can be reproduced: a testcase under a seed. */
export interface OpenedRun {
  /** The testcase file. */
  readonly file: string;
  readonly name: string;
  readonly scenario: Scenario;
  /** The saved run, if its folder was named and the seed is the same. */
  readonly saved: { readonly folder: string; readonly digest: string; readonly version: string } | undefined;
}

const ALLOWED_TARGETS = 'a testcase file, or the folder of a run with its result.json';

/**
 * Finds a run by its testcase or by its folder.
 * @param seed undefined: that of the folder or of the testcase
 * @throws UserError, ScenarioError
 */
export function openRun(target: string, seed: number | undefined): OpenedRun {
  const path = locateTestcase(target);
  if (!existsSync(path))
    throw badInput(`${path}: no such file or folder${suggestFile(path)}; allowed: ${ALLOWED_TARGETS}`);
  if (!statSync(path).isDirectory()) return buildRun(path, seed, undefined);
  const saved = readSavedRun(path);
  if (saved === undefined)
    throw badInput(`${path}: no result.json in this folder; allowed: ${ALLOWED_TARGETS}`);
  const file = findTestcaseOfRun(path, saved);
  if (file === undefined)
    throw badInput(
      `${path}: its testcase, ${saved.file ?? saved.testcase}, no longer exists; pass its new path with --seed ${saved.seed}`,
    );
  const { digest, version } = saved;
  const isOtherSeed = seed !== undefined && seed !== saved.seed;
  return buildRun(file, seed ?? saved.seed, isOtherSeed ? undefined : { folder: path, digest, version });
}

function buildRun(file: string, seed: number | undefined, saved: OpenedRun['saved']): OpenedRun {
  const testcase = loadTestcase(file);
  return { file, name: testcase.name, scenario: testcase.build(seed ?? testcase.seed), saved };
}

/** Prints a warning if a run differs from the saved one. @param digest of the run as it is now */
export function warnIfRunDiffers({ file, saved }: OpenedRun, digest: string): void {
  if (saved === undefined || saved.digest === digest) return;
  const program =
    saved.version === version
      ? 'or this program'
      : `or the program, from version ${saved.version} to ${version}`;
  err.line(
    `this run differs from the saved one, with digest ${digest} instead of ${saved.digest}: ${file} has changed since, ${program}`,
  );
}

/** Formats the command line that reproduces a run. @param command by default that which runs the testcase */
export function formatRunCommand(file: string, seed: number, ...command: readonly string[]): string {
  return [applicationCommand(), ...command, quotePath(shortenPath(file)), '--seed', seed].join(' ');
}

/** The hint for missed points, which cannot be shrunk. */
export function formatExplainHint(file: string, seed: number): string {
  return `to see which: ${formatRunCommand(file, seed, 'explain')}`;
}
