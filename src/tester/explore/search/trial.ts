/** One run of an exploration, reduced to what the search needs. */

import { maskVaryingWords } from '../../../base/lib/varying-words.ts';
import { maskStart, maskText } from '../../../base/os/secrets.ts';
import { identifyError, identifyRow, replayLoss } from '../../../runner/explain/identity/failures.ts';
import type { JudgedRow } from '../../../runner/run/judge.ts';
import { playRun } from '../../../runner/run/judge-run.ts';
import { listIdleActions } from '../../../runner/run/recovery/coverage.ts';
import { findCode } from '../../../runner/run/scenario-kind.ts';
import { type Tally, tallyRun } from '../../../runner/run/tally.ts';
import { formatKey, type ReleasedKeys } from '../../../runner/search/accepted/failure-key.ts';
import { formatReleasedExploreKey, listPreviousKeys } from '../../../runner/search/accepted/released-keys.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from '../../../scenario/faults/expansion/expansion.ts';
import { nameServiceHosts } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Act } from '../../../sim/acts/act.ts';
import {
  type AimedFault,
  MAX_SURVEY_POINTS,
  matchesAim,
  type Survey,
} from '../../../sim/acts/aimed-fault.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { AnyNote } from '../../../sim/trace/kinds.ts';
import { formatLogLine } from '../../../sim/trace/process-note.ts';
import type { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { summarizeError } from '../../../systems/sandbox/error-context.ts';
import { repeatIfBusy } from '../../../systems/sandbox/tracer-error.ts';
import type { Moment } from '../../nemesis/moments.ts';
import { toFileAndLine } from '../../services/report/error-source.ts';
import type { Terrain } from './fault-menu.ts';
import { type RoundsPlan, toSchedule, withRoundsPlan } from './rounds/plan.ts';
import { listTargets, listTimeouts, type Target } from './targets.ts';

export interface Trial {
  readonly seed: number;
  readonly faults: readonly AimedFault[];
  /** For a scenario with rounds, in place of `faults`. */
  readonly rounds?: RoundsPlan;
}

export interface TrialFailure {
  /** The same for failures that are alike. */
  readonly key: string;
  readonly releasedKeys: ReleasedKeys;
  /** `protocol` for an error that has ended the run. */
  readonly checker: string;
  readonly text: string;
  /** `file:line` of the assertion or error. */
  readonly place?: string | undefined;
  readonly isEndlessLoop?: boolean;
}

export interface TrialResult {
  readonly failures: readonly TrialFailure[];
  /** Why the search cannot pass. */
  readonly doubts: readonly string[];
  /** Why a fault of the trial has not happened: nobody read its message, or the run never came to it. */
  readonly miss: 'unread' | 'unreached' | undefined;
  /** The checkers that had nothing to check, and the `sometimes` assertions that were not reached. */
  readonly unreached: readonly string[];
  readonly targets: readonly Target[];
  /** The points right after the last fault. */
  readonly recovery: readonly Target[];
  /** All that can make a run new: its kinds of points, and its lines of output without their numbers. */
  readonly features: readonly string[];
  readonly terrain: Terrain;
  /** If the run has chosen its faults itself: the trial that repeats it, and its kinds of rare moments. */
  readonly played?: Trial;
  readonly moments?: readonly Moment[] | undefined;
  readonly tally?: Tally;
}

/** How many points after a fault count as the recovery from it. */
const RECOVERY_POINTS = 40;
const MAX_FEATURE_LENGTH = 60;

export function isCalm({ faults, rounds }: Trial): boolean {
  return rounds === undefined ? faults.length === 0 : rounds.kind === 'calm';
}

/** Returns the scenario with the trial's faults in place of those of a swarm. Without rounds, it also fails by a hang. */
export function withTrial(scenario: Scenario, { faults, rounds }: Trial): Scenario {
  if (rounds !== undefined) return withRoundsPlan(scenario, rounds);
  const ownActs = scenario.acts.filter(({ number }) => number < FIRST_SWARM_ACT_NUMBER);
  const lastEntry = Math.max(0, ...ownActs.map(({ number }) => Math.floor(number / NUMBERS_PER_ENTRY)));
  const acts = faults.map(
    (aimed, index): Act => ({
      kind: 'aim',
      at: 0,
      number: (lastEntry + 1 + index) * NUMBERS_PER_ENTRY,
      aimed,
    }),
  );
  const others = scenario.expectations.filter(({ checker }) => checker !== 'no-hang');
  return {
    ...scenario,
    acts: [...ownActs, ...acts].sort((a, b) => a.at - b.at),
    expectations: [...others, { checker: 'no-hang', wanted: 'holds' }],
  };
}

/** Lets a run pass whose faults come too late. */
export function toOptional(trial: Trial): Trial {
  return { ...trial, faults: trial.faults.map((fault) => ({ ...fault, isOptional: true })) };
}

export function createSurvey(): Survey {
  return { points: [], delaysByHost: new Map(), hits: new Map() };
}

export function runTrial(base: Scenario, planned: Trial): TrialResult & { readonly tally: Tally } {
  return repeatIfBusy(() => playTrial(base, planned));
}

function playTrial(base: Scenario, planned: Trial): ReturnType<typeof runTrial> {
  const [survey, trial, events] = [createSurvey(), toOptional(planned), [] as RareEvent[]];
  const { scenario, outcome, outages, moments } = playRun(
    withTrial(base, trial),
    { onRareEvent: (event) => void events.push(event) },
    trial.rounds ? { omitsPacketText: true, masks: { maskText, maskStart } } : { survey },
  );
  const tally = excuseLoad(tallyRun(outcome), trial);
  const rows = outcome instanceof Error ? [] : outcome.judged.rows;
  const summary = summarize(scenario, trial, survey, events, rows);
  const failures = outcome instanceof Error ? [describeError(outcome, scenario)] : summary.failures;
  const unreached = [...tally.idle, ...summary.unreached, ...listIdleActions(tally.tested)];
  const result = { ...summary, failures, unreached, tally };
  if (trial.rounds === undefined) return result;
  const causes = outages?.map(({ cause }) => cause ?? null) ?? [];
  const rounds = { ...trial.rounds, schedule: toSchedule(scenario), choice: undefined, causes };
  const doubts = Object.entries(tally.reasons).map(([checker, reason]) => `${checker}: ${reason}`);
  return { ...result, played: { ...trial, rounds }, moments, features: [], doubts };
}

/** Dense faults may leave the load without a success. That is no doubt if the cluster serves again afterwards. */
export function excuseLoad(tally: Tally, { rounds }: Trial): Tally {
  const { workload: _, ...reasons } = tally.reasons;
  const isDense = rounds?.kind === 'aimed' || rounds?.kind === 'repeated';
  return isDense && tally.passed.includes('recovery') ? { ...tally, reasons } : tally;
}

/** @param trial the very one that `withTrial` has put into the scenario */
export function summarize(
  scenario: Scenario,
  trial: Trial,
  survey: Survey,
  events: readonly RareEvent[],
  rows: readonly JudgedRow[],
): TrialResult {
  const { points, hits } = survey;
  const targets = listTargets(scenario, points);
  const lastHit = [...hits.values()].at(-1) ?? points.length;
  const notes = events.flatMap((event) => (event.kind === 'noted' ? [event.note] : []));
  const reachedGoals = new Set(notes.flatMap((note) => (note.kind === 'goal-reached' ? [note.goal] : [])));
  const goals = [
    ...(findCode(scenario)?.goals ?? []),
    ...notes.flatMap((note) => (note.kind === 'goal-declared' ? [note.goal] : [])),
  ];
  const lines = new Set(
    notes.flatMap((note) => (note.kind === 'goal-reached' ? [] : (formatLogLine(note) ?? []))),
  );
  const lineFeatures = [...lines].map((line) => maskVaryingWords(line).slice(0, MAX_FEATURE_LENGTH));
  return {
    failures: rows.flatMap((row) => describeViolation(row, scenario) ?? []),
    doubts: [
      ...listDoubts(trial, survey, rows, notes),
      ...(trial.faults.length === 0 ? listUnconnected(scenario, survey, events) : []),
    ],
    miss: findMiss(trial, survey),
    unreached: goals.filter((goal) => !reachedGoals.has(goal)),
    targets,
    recovery: listTargets(scenario, points, lastHit, lastHit + RECOVERY_POINTS).filter(
      ({ isRepeat }) => !isRepeat,
    ),
    features: [...new Set([...targets.map(({ likeness }) => likeness), ...reachedGoals, ...lineFeatures])],
    terrain: findTerrain(scenario, survey),
  };
}

function findMiss({ faults }: Trial, { points, hits }: Survey): TrialResult['miss'] {
  const aim = faults.find((fault) => !hits.has(fault))?.aim;
  if (aim === undefined) return undefined;
  return points.filter((point) => matchesAim(aim, point)).length < aim.nth ? 'unreached' : 'unread';
}

function listDoubts(
  { faults }: Trial,
  { points }: Survey,
  rows: readonly JudgedRow[],
  notes: readonly AnyNote[],
): readonly string[] {
  const isFirstRun = faults.length === 0;
  const hasEndlessFault = notes.some((note) => note.kind === 'untested' && note.cause === 'endless-fault');
  // A fault may keep a client from ending in time, or the scenario's own fault from happening.
  const counts = ({ checker, restsOnGuess }: JudgedRow): boolean =>
    isFirstRun ||
    restsOnGuess ||
    checker === 'fully-simulated' ||
    (checker === 'exercised' && hasEndlessFault);
  const unmet = rows.filter((row) => !row.met && row.witness === undefined && !row.vacuous && counts(row));
  return [
    ...unmet.map(({ checker, seen }) => `${checker}: ${seen}`),
    ...(isFirstRun && points.length >= MAX_SURVEY_POINTS
      ? [`only the first ${MAX_SURVEY_POINTS} messages of a run are looked at; make the scenario shorter`]
      : []),
  ];
}

/** A client that expects errors also survives a wrong port or name, and then tests nothing. */
function listUnconnected(
  { hosts, startup }: Scenario,
  { points }: Survey,
  events: readonly RareEvent[],
): readonly string[] {
  const names = nameServiceHosts(hosts);
  const isUnconnected = (host: number): boolean => {
    const own = points.filter(({ client, server }) => client === host || server === host);
    if (own.some(({ kind }) => kind !== 'connect' && kind !== 'lookup')) return false;
    // An unknown name and `localhost` leave no point, only a warning.
    return (
      own.some(({ client }) => client === host) ||
      events.some(
        (event) =>
          event.kind === 'noted' &&
          event.node === host &&
          event.note.kind === 'warned' &&
          event.note.cause === 'no-peer',
      )
    );
  };
  return hosts
    .filter(
      ({ number, process }) => (startup === undefined || process?.role === 'client') && isUnconnected(number),
    )
    .map(
      ({ number }) =>
        `${names[number - 1]} reaches no service even without faults; check the host and port that it uses`,
    );
}

function describeViolation(row: JudgedRow, scenario: Scenario): TrialFailure | undefined {
  const { checker, witness } = row;
  if (witness === undefined) return undefined;
  const [event] = witness.events;
  const place = event?.kind === 'noted' && event.note.kind === 'claim-failed' ? event.note.place : undefined;
  const { identity } = identifyRow(scenario, row, replayLoss(scenario, row));
  return {
    key: formatKey(identity),
    releasedKeys: [formatReleasedExploreKey(row), ...listPreviousKeys(identity)],
    checker,
    text: witness.why,
    place: toFileAndLine(place),
  };
}

export function describeError(error: CustomProtocolError, scenario: Scenario): TrialFailure {
  const { facts } = error;
  const { identity } = identifyError(scenario, error);
  return {
    key: formatKey(identity),
    releasedKeys: [formatReleasedExploreKey(error, identity.service), ...listPreviousKeys(identity)],
    checker: 'protocol',
    text: summarizeError(error),
    place: toFileAndLine(facts.place),
    isEndlessLoop: facts.kind === 'endless-loop',
  };
}

function findTerrain(scenario: Scenario, survey: Survey): Terrain {
  const { hosts, heal, endTick, startup } = scenario;
  const serving = new Set(survey.points.map(({ server }) => server));
  // Without a set-up, clients are listed among the services. They serve nobody, and have no files.
  const killable = hosts.flatMap(({ number, process }) => {
    const isService = startup === undefined ? serving.has(number) : process?.role === undefined;
    return isService && process?.use !== 'workload' && process?.spared !== true ? [number] : [];
  });
  const halfway = startup?.endsWithClients === true ? undefined : Math.floor(endTick / 2);
  return {
    timeouts: listTimeouts(scenario, survey),
    killable,
    healTick: heal?.at ?? halfway,
    healedBy: heal && (scenario.hasDefaultHeal ? 'swarm' : 'scenario'),
  };
}
