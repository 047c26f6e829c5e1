/** What a product hands to the command line. Each run pays for its start, so a member imports its code when it is called. */

import type { ArgumentsCamelCase, Argv } from 'yargs';
import type { ExitStatus } from '../base/os/exit-status.ts';
import type { Loader, LoaderParts } from '../runner/open/load.ts';
import type { Testcase } from '../runner/open/testcase.ts';
import type { TaskHandler } from '../runner/search/pool/serve-tasks.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { ExplainOptions } from './explain/explain.ts';
import type { ExploreOptions } from './explore/explore.ts';
import type { GradeFlags } from './grade/grade-flags.ts';
import type { OpenedRun, RunTarget } from './open-run.ts';
import type { PlayOptions } from './play/play-in-browser.ts';
import type { ReplayOptions } from './replay/replay.ts';
import type { RunFlags, RunOptions } from './run/run-testcases.ts';
import type { ShrinkCommandOptions } from './shrink/shrink.ts';
import type { SweepAdvisor } from './sweep/advisor.ts';

export interface Product {
  readonly listCommands?: () => Promise<readonly Command[]>;
  readonly loadParts?: () => Promise<LoaderParts>;
  /** What its workers do, by the name of the job. */
  readonly jobs?: Readonly<Record<string, (job: never, worker: WorkerState) => Promise<TaskHandler>>>;
  /** These three return undefined unless the command line asks for the product. */
  readonly run?: (flags: RunFlags, products: readonly Product[]) => Promise<ExitStatus | undefined>;
  readonly grade?: (flags: GradeFlags, loader: Loader) => Promise<ExitStatus | undefined>;
  readonly replay?: (options: ReplayOptions) => Promise<ExitStatus | undefined>;
  /** Takes the place of `runTestcases` if there is a scenario among them. */
  readonly runScenarios?: (testcases: readonly Testcase[], options: RunOptions) => Promise<ExitStatus>;
  /** Returns undefined unless the run is one of its own. */
  readonly claim?: (scenario: Scenario) => Promise<OwnCommands | undefined>;
}

/** What a product does with one of its runs, in place of what is done with those of the store. */
export interface OwnCommands {
  readonly explain?: (run: OpenedRun, options: ExplainOptions) => Promise<ExitStatus>;
  readonly shrink?: (run: OpenedRun, options: ShrinkCommandOptions) => Promise<ExitStatus>;
  readonly replay?: (run: OpenedRun, options: ReplayOptions) => Promise<ExitStatus>;
  readonly explore?: (run: OpenedRun, options: ExploreOptions) => Promise<ExitStatus>;
  readonly play?: (run: OpenedRun, options: PlayOptions) => Promise<ExitStatus>;
  readonly sweep?: SweepAdvisor;
}

export interface WorkerState {
  readonly loader: Loader;
  /** By file. Snapshots belong to a loaded testcase, so a later job goes on with those that this process has measured. */
  readonly measured: Map<string, Testcase>;
}

/** Flags that every command takes. */
export interface GlobalFlags {
  color: boolean | undefined;
}

/** A CLI command: its yargs declaration and its handler. */
export interface Command<Flags = never> {
  /** The name and positional arguments, such as `explain [run]`. */
  readonly command: string;
  /** One line for `--help`; false hides the command. */
  readonly describe: string | false;
  /** For the command of a product: the name of the one that it follows in help. Without it, the command is internal. */
  readonly follows?: string;
  /** Set for a subcommand that does not also work without its parent's name. */
  readonly needsParent?: true;
  /** Commands that are named after this one, as in `store put`. */
  readonly subcommands?: readonly Command[];
  readonly builder?: (parser: Argv<GlobalFlags>) => Argv<Flags>;
  /** The handler. It should import its modules dynamically, so that other commands need not load them. */
  readonly run: (flags: ArgumentsCamelCase<Flags>, products: readonly Product[]) => Promise<ExitStatus>;
}

export async function openLoader(products: readonly Product[]): Promise<Loader> {
  const { createLoader } = await import('../runner/open/load.ts');
  const parts = await Promise.all(products.map(({ loadParts }) => loadParts?.()));
  return createLoader(Object.assign({}, ...parts));
}

/** Returns the first answer of a product. */
export async function askProducts<Answer>(
  products: readonly Product[],
  ask: (product: Product) => Promise<Answer | undefined> | undefined,
): Promise<Answer | undefined> {
  for (const product of products) {
    const answer = await ask(product);
    if (answer !== undefined) return answer;
  }
  return undefined;
}

/** Decides whose run it is. */
export async function findOwnCommands(
  products: readonly Product[],
  scenario: Scenario,
): Promise<OwnCommands> {
  return (await askProducts(products, ({ claim }) => claim?.(scenario))) ?? {};
}

/** Opens the run that a command is given. */
export async function claimRun(
  products: readonly Product[],
  target: RunTarget,
): Promise<readonly [OpenedRun, OwnCommands]> {
  const run = (await import('./open-run.ts')).openRun(await openLoader(products), target);
  return [run, await findOwnCommands(products, run.scenario)];
}
