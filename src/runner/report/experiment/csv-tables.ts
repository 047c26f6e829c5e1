/** Formats a sweep with `--set` as CSV, with a row for each combination of values or for each run. */

import { VERDICT_NAMES } from '../../run/verdict.ts';
import { FACT_NAMES, type SweptDesign } from '../../search/sweep/fact-tally.ts';
import { formatCsv } from '../csv.ts';
import type { SweepReport, SweptTestcaseReport } from '../sweep-result.ts';

type Row = Readonly<Record<string, string | number>>;

const SEED_VERDICTS = { ...VERDICT_NAMES, crashed: 'crashed' };

export function formatExperimentCsv({ testcases }: SweepReport): string {
  return formatRows(testcases.map(toCombinationRow));
}

export function formatSeedsCsv({ testcases }: SweepReport): string {
  return formatRows(testcases.flatMap(listSeedRows));
}

/** A run that an error has ended has no design, so the header comes from all rows. */
function formatRows(rows: readonly Row[]): string {
  const names = [...new Set(rows.values().flatMap(Object.keys))];
  return formatCsv([names, ...rows.map((row) => names.map((name) => row[name] ?? ''))]);
}

function toCombinationRow(row: SweptTestcaseReport): Row {
  const { file, set, runs, held, facts = {}, runsWithLostKeys = '', runsWithSplitGroup = '' } = row;
  const statistics = FACT_NAMES.flatMap((name) => [
    [`${name}Median`, facts[name]?.median ?? ''] as const,
    [`${name}Worst`, facts[name]?.worst ?? ''] as const,
  ]);
  return {
    file,
    ...set,
    runs,
    passed: held,
    passShare: runs === 0 ? '' : Number((held / runs).toFixed(6)),
    runsWithLostKeys,
    runsWithSplitGroup,
    runsWithUnnoticedCrash: facts.detectionTicks?.never ?? '',
    runsWithUnrepairedKeys: facts.repairTicks?.never ?? '',
    ...Object.fromEntries(statistics),
    ...toDesignColumns(row.design),
  };
}

function listSeedRows({ file, set, seedFacts = [], failedSeeds }: SweptTestcaseReport): readonly Row[] {
  const failures = new Map(failedSeeds);
  const measured = new Map(seedFacts.map((run) => [run.seed, run]));
  const seeds = [...new Set([...measured.keys(), ...failures.keys()])].sort((a, b) => a - b);
  return seeds.map((seed) => {
    const { values = [], design } = measured.get(seed) ?? {};
    return {
      file,
      ...set,
      seed,
      verdict: SEED_VERDICTS[failures.get(seed) ?? 'holds'],
      ...Object.fromEntries(FACT_NAMES.map((name, index) => [name, values[index] ?? ''])),
      ...toDesignColumns(design),
    };
  });
}

/** The prefix tells them from the columns of `--set`. */
function toDesignColumns(design: SweptDesign | undefined): Row {
  return Object.fromEntries(Object.entries(design ?? {}).map(([field, value]) => [`design.${field}`, value]));
}
