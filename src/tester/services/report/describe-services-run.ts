import { dirname } from 'node:path';
import { mapTexts } from '../../../base/lib/json.ts';
import { escapeDirection } from '../../../base/lib/terminal-codes.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import { chooseRowToExplain, type Recording } from '../../../runner/explain/recording.ts';
import { explainFailure } from '../../../runner/explain/story.ts';
import { describeCaveats } from '../../../runner/report/caveats.ts';
import { listFaultActs } from '../../../runner/report/recording/change-scenario.ts';
import { labelVerdict } from '../../../runner/report/terminal/verdict-label.ts';
import { withoutIdleRows } from '../../../runner/run/idle-rows.ts';
import { getScenarioVerdict } from '../../../runner/run/verdict.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Act } from '../../../sim/acts/act.ts';
import { listBaselineRemarks } from '../../plan/baseline.ts';
import { isClusterRun, type Observation, observeRun } from '../explain/observe-run.ts';
import type { ServicesStory } from '../explain/tell-services.ts';
import { describeTraffic } from '../explain/traffic/describe-traffic.ts';
import type { RunTraffic } from '../explain/traffic/run-traffic.ts';
import { noteLostOrigins } from '../explain/traffic/traffic-story.ts';
import { describeCluster } from '../recording/cluster-run.ts';
import type { ServicesRun } from '../recording/services-run.ts';
import { findErrorSource } from './error-source.ts';
import { readSourceExcerpts } from './source-excerpts.ts';

/** Which failure the page opens at. By default, it is the one most worth explaining. */
export interface ShownFailure {
  readonly checker?: string | undefined;
  /** For a failure that no checker has found: the traffic with its `failure`, `clash` and `focus`. */
  readonly traffic?: RunTraffic | undefined;
}

/** Records a run of services. An error of a service ends it without verdicts, and is its failure. */
export function recordServices(scenario: Scenario): ShownFailure & { readonly recording: Recording } {
  return toShownRun(observeRun(scenario));
}

export function toShownRun({
  outcome,
  ...run
}: Observation): ShownFailure & { readonly recording: Recording } {
  if (!(outcome instanceof Error)) return { recording: { ...run, ...outcome } };
  // The page shows host and time by itself.
  const traffic = describeTraffic(run, outcome.problem);
  const source = findErrorSource(outcome.facts);
  return {
    recording: { ...run, judged: { rows: [], met: 'no' }, points: undefined, digest: '' },
    traffic: source && traffic.failure ? { ...traffic, failure: { ...traffic.failure, source } } : traffic,
  };
}

/**
 * Collects what the page of services shows.
 * @param file the scenario's file, from which the paths of its programs count
 */
export function describeServicesRun(recording: Recording, file: string, shown: ShownFailure): ServicesRun {
  const { scenario, judged, events, digest } = recording;
  const row = judged.rows.find(({ checker }) => checker === shown.checker) ?? chooseRowToExplain(judged);
  const cluster =
    shown.traffic === undefined && isClusterRun(scenario, judged)
      ? describeCluster(recording, row?.witness)
      : undefined;
  const traffic =
    shown.traffic ??
    (cluster ? describeTraffic({ scenario, events: [] }) : describeTraffic(recording, row?.witness));
  const isOfWorkload = row?.witness?.events.some(({ kind }) => kind === 'requested' || kind === 'called');
  const story: ServicesStory | undefined =
    row?.witness && (isOfWorkload || cluster) ? explainFailure(recording, row, row.witness) : undefined;
  const folder = dirname(file);
  const { style } = labelVerdict({ verdict: getScenarioVerdict(judged, undefined), rows: judged.rows });
  const run: ServicesRun = {
    title: scenario.title,
    purpose: scenario.why,
    seed: scenario.seed,
    digest,
    // The caller may have found a failure that no checker knows.
    verdict: traffic.failure !== undefined && style !== 'intended' ? 'broken' : style,
    checks: withoutIdleRows(judged.rows).map(({ checker, wanted, verdict, met, seen, witness }) => {
      return { checker, wanted, verdict, met, seen, why: witness?.why ?? '' };
    }),
    remarks: [
      ...listBaselineRemarks(scenario),
      ...scenario.remarks,
      ...noteLostOrigins(traffic),
      ...describeCaveats(judged.caveats),
    ],
    endMs: events.at(-1)?.tick ?? 0,
    traffic,
    cluster,
    evidence: story?.lines.map(({ tick, text }) => ({ tick, text })) ?? [],
    fileCalls: story?.fileCalls,
    excerpts: readSourceExcerpts(traffic, scenario.hosts, folder),
    ...createRemoval(listFaultActs(scenario)),
  };
  return mapTexts(maskSecrets(run), escapeDirection);
}

function createRemoval(acts: readonly Act[]): Pick<ServicesRun, 'withoutFaults'> {
  if (acts.length === 0) return {};
  const at = acts.reduce((earliest, act) => Math.min(earliest, act.at), Number.POSITIVE_INFINITY);
  return { withoutFaults: { at, without: acts.map(({ number }) => number) } };
}
