/** The result of the library's `sweep`, and the error that reports its failures to a test runner. */
import { count } from '../lib/words.ts';
import { wrapText } from '../report/terminal/story.ts';
import { withoutDefaults } from '../scenario/format/format.ts';
import type { Scenario } from './scenario.ts';

/** The results of all runs of a sweep. They do not depend on the number of workers. */
export interface SweepSummary {
  /** The title of the scenario. */
  readonly title: string;
  readonly runs: number;
  /** Number of runs that did not pass. */
  readonly failed: number;
  /** `time`: the time limit was reached before all seeds were run. */
  readonly ended: 'finished' | 'time';
  /** Sixteen hexadecimal digits over the digests of all runs. */
  readonly digest: string;
}

/** Seeds whose runs failed in the same way. */
export interface SweepFailure {
  /** The name of the check, and how it failed: `register: not linearizable: …`. */
  readonly why: string;
  /** Up to ten of the seeds, the smallest first. */
  readonly seeds: readonly number[];
  /** Number of runs that failed in this way. For a claim that no run could judge, the number of all runs. */
  readonly count: number;
  /** The command that reproduces the first. */
  readonly command: string;
  /**
   * The smallest scenario found that fails in the same way, for `run`; `undefined` if it could not be reduced.
   */
  readonly shrunk: Scenario | undefined;
  /** The same scenario as the text of a scenario file. */
  readonly text: string | undefined;
  /** The few events that lead to the failure in this scenario, one per line. */
  readonly story: string | undefined;
}

const MAX_SEEDS_SHOWN = 5;
/** Comments that are not needed to run the scenario. */
const DESCRIPTIVE_FIELD = /^(why|source|remarks):/;

/**
 * A sweep in which not every run passed. The message describes the first failures; `failures` contains all of
 * them.
 */
export class SweepError extends Error {
  override readonly name = 'SweepError';
  readonly summary: SweepSummary;
  /** The worst first, then the most frequent. */
  readonly failures: readonly SweepFailure[];

  constructor(summary: SweepSummary, failures: readonly SweepFailure[]) {
    super(
      [
        formatHead(summary),
        ...failures.slice(0, MAX_FAILURES_SHOWN).map(formatFailure),
        ...formatRest(failures),
      ].join('\n\n'),
    );
    this.summary = summary;
    this.failures = failures;
  }
}

/** Further kinds of failures are only counted, and not shrunk. */
export const MAX_FAILURES_SHOWN = 3;

function formatHead({ title, runs, failed }: SweepSummary): string {
  if (runs === 0) return `${title}: undecided, because no run finished in time`;
  return failed === 0
    ? `${title}: undecided after ${count(runs, 'run')}`
    : `${title}: ${failed} of ${count(runs, 'run')} did not pass`;
}

function formatRest(failures: readonly SweepFailure[]): readonly string[] {
  const omittedCount = failures.length - MAX_FAILURES_SHOWN;
  return omittedCount > 0 ? [`… and ${count(omittedCount, 'other kind')} of failures`] : [];
}

function formatFailure(failure: SweepFailure): string {
  const { why, seeds, count: seedCount, command } = failure;
  const seedList = `${seeds.slice(0, MAX_SEEDS_SHOWN).join(', ')}${seedCount > MAX_SEEDS_SHOWN ? ', …' : ''}`;
  return [
    ...wrapText(why, '', '  '),
    ...(seeds.length === 0 ? [] : [`  ${count(seedCount, 'seed')}: ${seedList}`]),
    `  reproduce: ${command}`,
    ...indent(formatCounterexample(failure), '  '),
  ].join('\n');
}

/** Formats the smallest scenario that fails in the same way, and its events; empty if none was found. */
export function formatCounterexample({ text, story }: SweepFailure): readonly string[] {
  return [
    ...(text === undefined
      ? []
      : ['the smallest scenario that fails in the same way:', ...indent(selectRelevantLines(text), '  ')]),
    ...(story === undefined ? [] : ['what happens in it:', ...story.split('\n')]),
  ];
}

/** The lines of a scenario file that describe its events. */
function selectRelevantLines(text: string): readonly string[] {
  let isDescriptive = false;
  return withoutDefaults(text)
    .trimEnd()
    .split('\n')
    .filter((line) => {
      if (!line.startsWith(' ')) isDescriptive = DESCRIPTIVE_FIELD.test(line);
      return !isDescriptive;
    });
}

function indent(lines: readonly string[], prefix: string): readonly string[] {
  return lines.map((line) => `${prefix}${line}`);
}
