/** The result types of the library's `sweep`, and the error that reports its failures to a test runner. */

import { formatCount } from '../base/lib/words.ts';
import { maskSecrets } from '../base/os/secrets.ts';
import { wrapText } from '../runner/report/terminal/story.ts';
import type { Scenario } from './scenario.ts';

/** The results of all runs of a sweep. They do not depend on the number of workers. */
export interface SweepSummary {
  /** The title of the scenario. */
  readonly title: string;
  /** Number of finished runs. */
  readonly runs: number;
  /** Number of runs that did not pass. */
  readonly failed: number;
  /** `time` if the time limit was reached before all seeds were run. */
  readonly ended: 'finished' | 'time';
  /** Combined digest of all runs, as 16 hex digits. */
  readonly digest: string;
}

/** Seeds whose runs failed in the same way. */
export interface SweepFailure {
  /** The name of the check, and how it failed: `register: not linearizable: …`. */
  readonly why: string;
  /** Up to ten of the seeds, the smallest first. */
  readonly seeds: readonly number[];
  /**
   * Number of runs that failed in this way. For a check that had nothing to judge in any run, the total
   * number of runs.
   */
  readonly count: number;
  /** The command that reproduces the first of `seeds`. */
  readonly command: string;
  /** The smallest scenario found that fails in the same way, ready for `run`, if it was shrunk. */
  readonly shrunk: Scenario | undefined;
  /** `shrunk` as the text of a scenario file. */
  readonly text: string | undefined;
  /** The events that lead to the failure in `shrunk`, one per line. */
  readonly story: string | undefined;
}

const MAX_SEEDS_SHOWN = 5;
/** Matches the top-level scenario fields that are only documentation. */
const DESCRIPTIVE_FIELD = /^(why|source|remarks|savedBy):/;

/** Thrown by `sweep` if a run did not pass. The message shows a few failures; `failures` has all. */
export class SweepError extends Error {
  override readonly name = 'SweepError';
  readonly summary: SweepSummary;
  /** Sorted by severity, then by frequency. */
  readonly failures: readonly SweepFailure[];

  /** @param shorten leaves out of a scenario's text what the message need not show */
  constructor(
    summary: SweepSummary,
    failures: readonly SweepFailure[],
    shorten: (text: string) => string = String,
  ) {
    super(
      [
        formatHeadline(summary),
        ...failures.slice(0, MAX_FAILURES_SHOWN).map((failure) => formatFailure(failure, shorten)),
        ...formatOmittedFailures(failures),
      ].join('\n\n'),
    );
    this.summary = summary;
    // The scenarios must still run.
    this.failures = failures.map(({ shrunk, text, ...rest }) => ({ ...maskSecrets(rest), shrunk, text }));
  }
}

/** Number of failure groups that are shrunk and shown. The rest are only counted. */
export const MAX_FAILURES_SHOWN = 3;

function formatHeadline({ title, runs, failed }: SweepSummary): string {
  if (runs === 0) return `${title}: undecided, because no run finished in time`;
  // No run failed, so the error is about a check that had nothing to judge in any of them.
  return failed === 0
    ? `${title}: undecided after ${formatCount(runs, 'run')}`
    : `${title}: ${failed} of ${formatCount(runs, 'run')} did not pass`;
}

function formatOmittedFailures(failures: readonly SweepFailure[]): readonly string[] {
  const omittedCount = failures.length - MAX_FAILURES_SHOWN;
  return omittedCount > 0 ? [`… and ${formatCount(omittedCount, 'other kind')} of failures`] : [];
}

function formatFailure(failure: SweepFailure, shorten: (text: string) => string): string {
  const { why, seeds, count: seedCount, command } = failure;
  const seedList = `${seeds.slice(0, MAX_SEEDS_SHOWN).join(', ')}${seedCount > MAX_SEEDS_SHOWN ? ', …' : ''}`;
  return [
    ...wrapText(why, '', '  '),
    ...(seeds.length === 0 ? [] : [`  ${formatCount(seedCount, 'seed')}: ${seedList}`]),
    `  reproduce: ${command}`,
    ...indent(formatCounterexample(failure, shorten), '  '),
  ].join('\n');
}

/** Formats the smallest scenario that fails in the same way, and its events; empty if none was found. */
export function formatCounterexample(
  { text, story }: SweepFailure,
  shorten: (text: string) => string,
): readonly string[] {
  return [
    ...(text === undefined
      ? []
      : [
          'the smallest scenario that fails in the same way:',
          ...indent(selectRelevantLines(shorten(text)), '  '),
        ]),
    ...(story === undefined ? [] : ['what happens in it:', ...story.split('\n')]),
  ];
}

/** Returns the lines of a scenario file, without its documentation fields. */
function selectRelevantLines(text: string): readonly string[] {
  let isDescriptive = false;
  return text
    .trimEnd()
    .split('\n')
    .filter((line) => {
      // An indented line belongs to the top-level field above it.
      if (!line.startsWith(' ')) isDescriptive = DESCRIPTIVE_FIELD.test(line);
      return !isDescriptive;
    });
}

function indent(lines: readonly string[], prefix: string): readonly string[] {
  return lines.map((line) => `${prefix}${line}`);
}
