/** Measures the baseline of a cluster's testcase, once, when it is first needed. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { EXIT } from '../../../base/os/exit-status.ts';
import { APPLICATION_FILE, WORKER_FLAGS } from '../../../base/os/home.ts';
import { isInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import { badInput, UserError } from '../../../base/os/user-error.ts';
import type { Testcase, TestcaseText } from '../../../runner/open/testcase.ts';
import { type CodeFacts, mergeCodeFacts } from '../../../runner/search/pool/code-facts.ts';
import type { BaselineJob } from '../../../runner/search/pool/measure-baselines.ts';
import { ONE_TASK_VARIABLE } from '../../../runner/search/pool/serve-tasks.ts';
import { LostWorkerError } from '../../../runner/search/pool/worker-pool.ts';
import { findPlace } from '../../../scenario/fields/positions.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { readYaml } from '../../../scenario/yaml/yaml-text.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import type { Baseline } from '../../plan/baseline.ts';
import type { BaselineNeeds } from '../../scenario/expand/baseline.ts';
import { BASELINE_SEED, measureBaseline } from '../baseline/measure-baseline.ts';
import { rescueLogs } from '../report/rescue-logs.ts';
import { createProgressNotes } from './progress-notes.ts';

declare module '../../../runner/open/testcase.ts' {
  interface TestcaseText {
    /** Set once it has been measured. */
    readonly baseline?: Baseline;
  }
  interface Testcase {
    /** For services with rounds: builds the scenario with other rounds, and with the same baseline and snapshots. */
    readonly buildWith?: (seed: number, choice: RoundChoice) => Scenario;
    /** Measures the baseline in this process, so that `build` need not start another. Not for promise callbacks. */
    readonly measureHere?: (outFolder?: string) => Baseline;
    /** Set if it has a baseline: what that must find out. */
    readonly baselineNeeds?: BaselineNeeds;
  }
}

export type UnmeasuredTestcase = Omit<Testcase, 'build'> & {
  readonly build: (seed: number, baseline?: Baseline, choice?: RoundChoice) => Scenario;
};

const SLOW_BASELINE_MS = 20_000;

export function withMeasurement(testcase: UnmeasuredTestcase, needs: BaselineNeeds): Testcase {
  const { source } = testcase;
  let { baseline } = source;
  const measureHere = (outFolder?: string): Baseline => {
    if (baseline !== undefined) return baseline;
    const scenario = testcase.build(BASELINE_SEED);
    const measured = rescueLogs(
      scenario,
      outFolder && join(outFolder, testcase.name, 'baseline'),
      (onEvent) => measureBaseline(scenario, needs, createProgressNotes(SLOW_BASELINE_MS), onEvent),
    );
    baseline = describeObstacle(maskBaseline(measured), source);
    return baseline;
  };
  const hasServices = (): boolean => testcase.build(BASELINE_SEED).system !== undefined;
  const getBaseline = (): Baseline => {
    baseline ??= !isInMacrotask() && hasServices() ? measureInWorker(source) : measureHere();
    return baseline;
  };
  return {
    ...testcase,
    unmeasured: source,
    baselineNeeds: needs,
    measureHere,
    isBlocked: () => getBaseline().obstacle !== undefined,
    measureWith: async (measure) => {
      if (baseline !== undefined || !hasServices()) return;
      baseline = (await measure(source).catch((error: unknown) => {
        throw error instanceof LostWorkerError ? createMeasurementError(source.file, error.message) : error;
      })) as Baseline;
    },
    build: (seed) => testcase.build(seed, getBaseline()),
    buildWith: (seed, choice) => testcase.build(seed, getBaseline(), choice),
    // Workers get the result with the text, and do not measure again.
    get source() {
      return { ...source, baseline: getBaseline() };
    },
  };
}

/** Services cannot run inside a promise callback, but a scenario may be built there. */
function measureInWorker(source: TestcaseText): Baseline {
  const { status, signal, stdout, stderr } = spawnSync(
    process.execPath,
    [...WORKER_FLAGS, APPLICATION_FILE, 'sweep-worker'],
    {
      input: JSON.stringify([{ search: 'baseline', isAlone: true } satisfies BaselineJob, source]),
      env: { ...process.env, [ONE_TASK_VARIABLE]: '1' },
      encoding: 'utf8',
      maxBuffer: Infinity,
    },
  );
  if (status === EXIT.undecided || status === EXIT.badInput) throw new UserError(status, stderr.trim());
  if (status !== 0) throw createMeasurementError(source.file, stderr?.trim() || `${signal}`);
  const { result, code } = JSON.parse(stdout) as { result: Baseline; code?: CodeFacts };
  mergeCodeFacts(code);
  return result;
}

function createMeasurementError(file: string, reason: string): Error {
  return badInput(
    `${file}: the baseline could not be measured (${reason}); to test without one, add baseline: false, and state failover in swarm`,
  );
}

/** Adds the lines for an obstacle, which end with the nearest field that the file has. */
function describeObstacle(baseline: Baseline, { file, text }: TestcaseText): Baseline {
  if (baseline.obstacle === undefined) return baseline;
  const { problem, evidence, field, advice } = baseline.obstacle;
  const { line } = findPlace(readYaml(text, file).positions, field, 'key');
  return { ...baseline, lines: [problem, ...evidence, `${file}:${line}: ${field.join('.')}: ${advice}`] };
}

/** A baseline quotes responses, and is saved in findings and journals. */
function maskBaseline(baseline: Baseline): Baseline {
  const { failures = [] } = baseline;
  return {
    ...maskSecrets(baseline),
    failures: failures.map(({ checker, ...texts }) => ({ checker, ...maskSecrets(texts) })),
  };
}
