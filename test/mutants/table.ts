import { formatCount } from '../../src/base/lib/words.ts';
import type { Paint } from '../../src/runner/report/terminal/paint.ts';
import { formatSize } from '../../src/runner/report/terminal/shrink.ts';
import { type Cell, formatTable } from '../../src/runner/report/terminal/table.ts';
import type { Catch } from './hunt.ts';
import type { Mutant } from './mutant.ts';
import type { Finding } from './worker.ts';

/** The result of testing one mutant. */
export interface MutantResult {
  readonly mutant: Mutant;
  /** The number of seeds until it was caught, or all that were tried. */
  readonly seeds: number;
  /** The failures under the last seed; empty if the mutant escaped. */
  readonly catches: readonly Catch[];
  readonly shrunk?: Finding;
  readonly milliseconds?: number;
}

export interface MutantsReport {
  readonly fates: readonly MutantResult[];
  /** The failures of the unchanged core under the same seeds. */
  readonly sound: { readonly seeds: number; readonly catches: readonly Catch[] };
}

/** The table of mutants, which checker reported them in which hunt, and after how many seeds. */
export function formatMutants({ fates, sound }: MutantsReport, paint: Paint): readonly string[] {
  if (fates.length === 0) return [formatBaseline(sound, paint)];
  const escaped = fates.filter(({ catches }) => catches.length === 0);
  return [
    ...formatTable([HEAD, ...fates.map((fate) => formatRow(fate, paint))]),
    '',
    ...fates.flatMap(formatShrunk),
    ...escaped.map(
      ({ mutant, seeds }) =>
        `  ${mutant.name} escaped under ${formatCount(seeds, 'seed')}: ${getEscapeReason(mutant)}`,
    ),
    `  ${formatCount(fates.length - escaped.length, 'mutant')} of ${fates.length} caught`,
    formatBaseline(sound, paint),
    ...formatTimes(fates),
  ];
}

const HEAD: readonly Cell[] = ['', '', 'mutant', 'seeds', 'hunt', 'reported by'].map((text) => ({ text }));

function formatRow({ mutant, seeds, catches }: MutantResult, paint: Paint): readonly Cell[] {
  const [first] = catches;
  const mark =
    first !== undefined
      ? { text: '✓', paint: paint.good }
      : mutant.escapes !== undefined
        ? { text: '–', paint: paint.faint }
        : { text: '✗', paint: paint.bad };
  return [
    { text: '' },
    mark,
    { text: mutant.name },
    { text: `${seeds}`, right: true },
    { text: first?.hunt ?? '' },
    { text: listCheckers(catches).join(', ') },
  ];
}

/** The names of the checkers that reported these failures. */
export function listCheckers(catches: readonly Catch[]): readonly string[] {
  return [...new Set(catches.map(({ fingerprint }) => fingerprint.split(':')[0] ?? ''))];
}

export function getEscapeReason(mutant: Mutant): string {
  return mutant.escapes ?? 'a checker or a hunt is missing';
}

function formatShrunk({ mutant, shrunk, milliseconds = 0 }: MutantResult): readonly string[] {
  if (shrunk?.kind !== 'shrunk') return [];
  const { before, after, runs, text } = shrunk;
  return [
    `  ${mutant.name}: ${formatSize(before)} → ${formatSize(after)}; ${runs} runs, ${milliseconds} ms`,
    ...text
      .trimEnd()
      .split('\n')
      .map((line) => `    ${line}`),
    '',
  ];
}

function formatTimes(fates: readonly MutantResult[]): readonly string[] {
  const times = fates.flatMap(({ milliseconds }) => milliseconds ?? []).sort((a, b) => a - b);
  const median = times[Math.floor(times.length / 2)];
  if (median === undefined) return [];
  return [`  shrinking took ${median} ms in the median of ${times.length}, ${times.at(-1)} ms at most`];
}

function formatBaseline({ seeds, catches }: MutantsReport['sound'], paint: Paint): string {
  if (catches.length === 0)
    return `  ${paint.good('nothing')} is reported of the core as it is, under ${formatCount(seeds, 'seed')}`;
  const all = catches.map(({ hunt, seed, fingerprint }) => `${hunt}, seed ${seed}: ${fingerprint}`);
  return `  ${paint.bad('false alarms')} of the core as it is: ${all.join('; ')}`;
}
