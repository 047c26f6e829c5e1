/**
 * What one grading of a store leaves for the next. `grade.json` would not do, since a grading that is interrupted, or
 * whose store does not start, overwrites it. Only a folder of 0.6.0 has nothing else.
 */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import * as v from 'valibot';
import { attempt } from '../../base/lib/attempt.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { runInOrder } from '../../base/os/run-in-order.ts';
import { groupBy } from '../../check/collections.ts';
import { isUserError } from '../open/internal-error.ts';
import type { NamedStore } from '../open/stores.ts';
import type { Testcase } from '../open/testcase.ts';
import type { GradedStore, StoreTable } from '../report/grade/report.ts';
import type { NearFinding } from '../search/explore/near.ts';
import type { Grader, GradingOptions, StoreGrading } from '../search/grade/grade-store.ts';
import { type EarlierFailure, hasSameCause, type Retry, runRetry } from '../search/grade/retry.ts';
import { readNearFinding } from './read-finding.ts';
import { formatJson, OUT_ADVICE } from './result-files.ts';
import type { SearchSettings } from './settings.ts';

const FILE = 'findings.json';
const failureSchema = v.object({
  ...v.entriesFromList(['situation', 'checker', 'key', 'file'], v.string()),
  promised: v.boolean(),
  diagnosis: v.optional(v.object({ id: v.string(), summary: v.string() })),
});
const schema = v.object({
  stores: v.array(v.object({ file: v.string(), failures: v.array(failureSchema) })),
});

/** @param root has the folders of all stores */
export function readRetries(
  { name, file }: NamedStore,
  root: string,
): Pick<GradedStore, 'retries' | 'retryNotes'> {
  const path = [join(root, name, FILE), join(root, name, 'grade.json'), join(root, 'grade.json')].find(
    existsSync,
  );
  if (path === undefined) return {};
  const saved = attempt(() => v.parse(schema, JSON.parse(readFileSync(path, 'utf8'))));
  if (saved === undefined) return { retryNotes: [`${path} was damaged, so no earlier finding was retried`] };
  const failures = saved.stores
    .find((store) => resolve(store.file) === resolve(file))
    ?.failures.map((failure) => ({ ...failure, file: join(root, name, basename(failure.file)) }))
    .sort((a, b) => Number(b.promised) - Number(a.promised));
  const causes =
    failures &&
    groupBy(
      failures,
      ({ diagnosis, checker, key }) => diagnosis?.id ?? (checker === 'register' ? checker : key),
    );
  return { retries: causes && [...causes.values()].map((earlier) => ({ earlier, found: [], cleanRuns: 0 })) };
}

/** Keeps an earlier finding until a finished grading has seen its cause again, or has looked for it in vain. */
export function saveFindings(
  { name, file, retries = [], isFinished }: GradedStore,
  table: StoreTable | undefined,
  root: string,
): void {
  const isSettled = ({ earlier, found, cleanRuns, isObsolete }: Retry): boolean =>
    isObsolete ||
    cleanRuns > 0 ||
    found.some(({ failure }) => earlier.some((one) => hasSameCause(one, failure)));
  const open = retries.flatMap((retry) => (isFinished && isSettled(retry) ? [] : retry.earlier));
  const current = table?.failures ?? [];
  const isReplaced = (old: EarlierFailure): boolean =>
    current.some((one) => one.file === old.file && one.checker === old.checker);
  const failures = [...open.filter((old) => !isReplaced(old)), ...current];
  if (isFinished || failures.length > 0)
    writeFile(
      join(root, name, FILE),
      formatJson(v.parse(schema, { stores: [{ file, failures }] })),
      OUT_ADVICE,
    );
}

/** Returns the retries to run. The findings of rows that are left out get retries of their own, which stay open. */
export function chooseRetries(store: GradedStore, { rows, leftOut }: StoreGrading): readonly Retry[] {
  const isChosen = ({ situation }: EarlierFailure): boolean =>
    leftOut === undefined || rows.some((row) => row.situation.title === situation);
  store.retries = store.retries
    ?.flatMap(({ earlier }) => [...groupBy(earlier, isChosen).values()])
    .map((earlier) => ({ earlier, found: [], cleanRuns: 0 }));
  return store.retries?.filter(({ earlier }) => earlier.every(isChosen)) ?? [];
}

export async function retryFindings(
  store: GradedStore,
  retries: readonly Retry[],
  testcase: Testcase,
  options: GradingOptions & Pick<SearchSettings, 'onProgress'>,
): Promise<void> {
  const warn = (line: string): void => {
    store.retryNotes = [...new Set([...(store.retryNotes ?? []), line])];
  };
  const readFinding = (file: string): NearFinding | undefined => {
    try {
      return readNearFinding(file, testcase, warn);
    } catch (error) {
      if (!isUserError(error)) throw error;
      return void warn(
        `${file} is missing, damaged or of another scenario, so its own faults were not repeated`,
      );
    }
  };
  const scenario = testcase.build(options.firstSeed);
  let runCount = 0;
  const withProgress = (grader: Grader): Grader => ({
    ...grader,
    runRow: (task) => {
      runCount += 1;
      options.onProgress?.(() => `  run ${runCount} for earlier causes`);
      return grader.runRow(task);
    },
  });
  await runInOrder(retries, {
    workers: options.graders.map(
      (grader) => (retry: Retry) => runRetry(retry, scenario, withProgress(grader), options, readFinding),
    ),
    shouldStop: () => store.grading?.cannotServe === true,
    signal: options.signal,
    onResult: () => {},
  });
}
