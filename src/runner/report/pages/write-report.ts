/** Writes `report.html`: a self-contained page with a run's verdicts, its explanation, and the player. */

import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { formatCount } from '../../../base/lib/words.ts';
import { version } from '../../../base/os/home.ts';
import { writeFile } from '../../../base/os/make-folder.ts';
import type { PointsRow } from '../../../check/points-table.ts';
import { runsStore } from '../../../scenario/own-node.ts';
import { type FailureOdds, findDecisiveRise } from '../../explain/futures.ts';
import type { Recording } from '../../explain/recording.ts';
import type { Story } from '../../explain/story.ts';
import { formatWithOwnNode } from '../../open/parse/format-scenario.ts';
import { formatPathFromRun, formatProtocolFromRun } from '../../open/saved-run.ts';
import type { Testcase } from '../../open/testcase.ts';
import { withoutIdleRows } from '../../run/idle-rows.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { RunFacts } from '../../run/simulate.ts';
import { getScenarioVerdict, VERDICT_NAMES } from '../../run/verdict.ts';
import { formatPage, type ReportContent, type ReportFrame, type ReportRow } from '../html/page.ts';
import { describeFindings, describeRecording } from '../recording/describe-recording.ts';
import { formatRecordedRun, type RecordedRun } from '../recording/recorded-run.ts';
import { simulateStoredRecords } from '../recording/stored-records.ts';
import { formatTotal } from '../terminal/points.ts';
import { pageParts } from './page-parts.ts';

export interface RunReport {
  readonly testcase: Pick<Testcase, 'name' | 'file' | 'loss' | 'set' | 'protocol'>;
  /** The command that reproduces the run. */
  readonly command: string;
  /** The command that opens the run in the player, or '' if it cannot be simulated. */
  readonly playCommand: string;
  readonly recording: Recording;
  /** True if the run used real processes, so that re-simulating it would not reproduce its state. */
  readonly isReal?: boolean;
  /** The events that led to the failure, if the caller has already worked them out. */
  readonly story?: Story | undefined;
  readonly estimate?: OddsEstimate | undefined;
}

/** How likely a failure was from each sampled tick on, as estimated by `explain`. */
export interface OddsEstimate {
  readonly odds: readonly FailureOdds[];
  readonly remark: string | undefined;
}

export const REPORT_FILE = 'report.html';
/** Runs with more events get no player, since a browser would take seconds to open the page. */
const MAX_EVENTS = 2_000_000;
/**
 * Budget for tracking stored records, in keys × hosts × ticks; a few seconds of work. Above it, only the keys
 * involved in failures are tracked.
 */
const MAX_LOOKUPS = 50_000_000;
const MAX_FAILED_KEYS = 10;

/** Writes `report.html` to `folder`, and returns its path. */
export function writeReport(folder: string, report: RunReport): string {
  return savePage(folder, formatPage(createContent(report, folder), pageParts()));
}

export function savePage(folder: string, page: string): string {
  const path = join(folder, REPORT_FILE);
  writeFile(path, page, 'choose another folder with --report DIR');
  return path;
}

/** @param runJson what the page's script shows; undefined if the run is too long for that */
export function createFrame(report: RunReport, folder: string, runJson: string | undefined): ReportFrame {
  const { testcase, command, playCommand, recording, estimate } = report;
  return {
    testcase: testcase.name,
    file: formatPathFromRun(testcase.file, folder),
    seed: recording.scenario.seed,
    loss: testcase.loss,
    set: testcase.set,
    protocol: formatProtocolFromRun(testcase, folder),
    version,
    digest: recording.digest,
    odds: estimate && { ...estimate, rise: findDecisiveRise(estimate.odds) },
    command,
    playCommand,
    encodedRun: runJson === undefined ? '' : deflateRawSync(runJson).toString('base64'),
  };
}

function createContent(report: RunReport, folder: string): ReportContent {
  const { recording, isReal = false, story } = report;
  const { scenario, events, judged, points } = recording;
  const hasPlayer = events.length <= MAX_EVENTS;
  const playerRun = hasPlayer ? toPlayerRun(recording, isReal) : undefined;
  const { findings: summary, stories } = playerRun ?? describeFindings(recording);
  const [firstFailure] = summary.findings;
  // `survival` sums up what a run without failures has withstood.
  const headline = firstFailure
    ? [firstFailure.what, firstFailure.why].filter(Boolean).join(': ')
    : summary.survival;
  return {
    ...createFrame(report, folder, playerRun && formatRecordedRun(playerRun)),
    title: scenario.title,
    purpose: scenario.why,
    source: scenario.source,
    verdict: getScenarioVerdict(judged, points),
    points: points === undefined ? '' : formatTotal(points, judged.facts),
    rows: [
      ...(points?.rows ?? []).map(createPointsRow),
      ...withoutIdleRows(judged.rows).map(createClaimRow),
      ...(judged.facts?.violations ?? []).map(createStateRow),
    ],
    facts: judged.facts,
    remarks: playerRun?.playback.outcome.remarks ?? scenario.remarks,
    headline,
    story: story ?? stories[0],
  };
}

/**
 * Converts a recording for the player. For a store, also adds each node's records over time, which
 * takes another simulation because events do not include them.
 */
function toPlayerRun(recording: Recording, isReal: boolean): RecordedRun {
  const { scenario } = recording;
  const scenarioText = isReal ? '' : formatWithOwnNode(scenario);
  const run = describeRecording(recording, scenarioText);
  if (isReal || !runsStore(scenario)) return run;
  const { keys } = run.playback;
  const isAffordable = keys.length * scenario.hosts.length * scenario.endTick <= MAX_LOOKUPS;
  const failedKeys = run.findings.findings.flatMap(({ key }) => key ?? []).slice(0, MAX_FAILED_KEYS);
  return { ...run, stored: simulateStoredRecords(scenario, isAffordable ? keys : [...new Set(failedKeys)]) };
}

function createPointsRow({ points, earned, gradable, ...row }: PointsRow): ReportRow {
  const { claim, seen } = row;
  const met = gradable && earned === points;
  const gradedVerdict = met ? 'holds' : 'broken';
  const verdict = gradable ? gradedVerdict : 'undecided';
  const resultText = gradable ? formatCount(earned, 'point') : VERDICT_NAMES[verdict];
  return { claim, wanted: formatCount(points, 'point'), found: resultText, verdict, met, seen, why: '' };
}

function createStateRow({ kind, why }: RunFacts['violations'][number]): ReportRow {
  const { holds: wanted, broken: found } = VERDICT_NAMES;
  return { claim: 'state', wanted, found, verdict: 'broken', met: false, seen: kind, why };
}

function createClaimRow({ checker, wanted, verdict, met, seen, witness }: JudgedRow): ReportRow {
  const expected = wanted === 'holds' || wanted === 'broken' ? VERDICT_NAMES[wanted] : wanted;
  const why = witness?.why ?? '';
  return { claim: checker, wanted: expected, found: VERDICT_NAMES[verdict], verdict, met, seen, why };
}
