import type { StatedValues } from '../run/variation.ts';
import type { SeedRange } from '../search/sweep/seed-range.ts';
import type { TestcaseSummary } from '../search/sweep/summary.ts';
import type { CodeCoverage } from './code-coverage.ts';

/** Incremented on each incompatible change to `summary.json`. */
const SCHEMA_VERSION = 2;

/** The sweep results of one testcase, with its name and file. */
export interface SweptTestcaseReport extends TestcaseSummary {
  /** The testcase's name. */
  readonly testcase: string;
  readonly file: string;
  /** With `--set`, each combination of values counts as a testcase. */
  readonly set?: StatedValues;
  /** Returns the command that reproduces the run with a given seed. */
  readonly commandFor: (seed: number) => string;
}

/**
 * The results of a sweep, which runs each testcase under a range of seeds. It is the input of the terminal,
 * JSON and JUnit reports, and its field names are those of `summary.json`.
 */
export interface SweepReport {
  readonly codeCoverage?: CodeCoverage | undefined;
  /** The version of Orrery. */
  readonly version: string;
  readonly seeds: SeedRange;
  /** Why the sweep ended: it ran all seeds, reached its time limit, or was stopped. */
  readonly ended: 'finished' | 'time' | 'stopped';
  /** The number of remaining runs; undefined for an open-ended sweep. */
  readonly left: number | undefined;
  /** `broken` means that a check failed; `crashed`, that Orrery itself threw an error. */
  readonly verdict: 'holds' | 'broken' | 'undecided' | 'crashed';
  /** A hash over all runs. */
  readonly digest: string;
  readonly testcases: readonly SweptTestcaseReport[];
}

/** Formats `summary.json`. The output does not depend on the machine, the timing or the number of workers. */
export function formatSweepJson(sweep: SweepReport): string {
  const { version, seeds, ended, left, verdict, digest } = sweep;
  const testcases = sweep.testcases.map(
    ({ commandFor, groups, seedFacts: _, failedSeeds: __, ...summary }) => ({
      ...summary,
      groups: groups.map((group) => ({ ...group, commands: group.seeds.map(commandFor) })),
    }),
  );
  const content = {
    schema: SCHEMA_VERSION,
    version,
    seeds,
    ended,
    left: left ?? null,
    verdict,
    digest,
    testcases,
    codeCoverage: sweep.codeCoverage,
  };
  return `${JSON.stringify(content, undefined, 2)}\n`;
}
