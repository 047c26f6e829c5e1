/** Names the cause of a failure, as far as its run shows it. A diagnosis groups and words failures, and decides no cell. */

import { joinWithAnd } from '../../../base/lib/words.ts';
import { listStateLines } from '../../../check/recovery/states.ts';
import { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { identifyRow } from '../../../runner/explain/identity/failures.ts';
import type { StoryLine } from '../../../runner/explain/steps/line.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import type { JudgedRow } from '../../../runner/run/judged-row.ts';
import { formatKey, shortenKey } from '../../../runner/search/accepted/failure-key.ts';
import { listTargetHosts } from '../../../scenario/scenario.ts';
import { type FaultPeriod, listFaultPeriods } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { ClusterWatch } from '../../services/baseline/cluster-watch.ts';
import type { Observation } from '../../services/explain/observe-run.ts';
import { findDisagreement } from '../../services/explain/trail/disagreement.ts';
import { collectEvidence } from '../../services/explain/trail/evidence.ts';
import { joinPeriods, listPeriods } from '../../services/explain/trail/periods.ts';
import { isOfCluster, tellCluster } from '../../services/explain/trail/tell-cluster.ts';
import { tellFault } from '../../services/explain/trail/tell-fault.ts';
import { NotReadyError } from '../../services/hosting/startup.ts';
import type { Cure } from '../../services/reruns/find-cures.ts';
import { beginReruns } from '../../services/reruns/tell-reruns.ts';
import { type CauseId, type Evidence, nameCause, SUMMARIES, UNACKNOWLEDGED } from './cause-rules.ts';
import { examineLoss } from './last-copy.ts';
import { type Diagnosis, findRow, type RecordedFailure } from './run-failure.ts';

const POWER_LOSSES: readonly CauseId[] = ['unsynced', 'partly-synced', 'file-lost', 'change-lost'];
const MAX_STEPS = 5;
const MAX_OTHER_FAULTS = 3;
/** States have no trail, so their report needs all steps of an action's run: three actions, an outage and two restarts. */
const MAX_STATE_FAULTS = 6;
const QUOTED_LINES = 4;
/** So many events take a few seconds. With fewer runs, a proof is seldom complete. */
const [MAX_RERUN_EVENTS, MIN_RERUNS, MAX_RERUNS] = [60_000, 3, 8];

/** @param seeksCures whether the failure is worth a few more runs */
export function diagnose({ checker, key, run }: RecordedFailure, seeksCures = false): Diagnosis {
  const { scenario, events } = run;
  const row = findRow(run, checker);
  if (run.outcome instanceof NotReadyError)
    return { id: shortenKey(key), summary: 'a service does not become ready', isUnready: true };
  if (row?.witness === undefined) return { id: shortenKey(key), summary: 'an error ends the run' };
  const { witness } = row;
  const faults = listFaultPeriods(events, (node) => hostNumber(node, scenario.hosts.length));
  const isLoss = checker === 'acknowledged-writes';
  const harm = findSoleHarm(run, faults);
  const loss = isLoss || (checker === 'register' && !harm) ? collectFacts(run, witness, faults) : {};
  const disagreement = checker === 'convergence' ? findDisagreement(run, witness) : undefined;
  const miss = disagreement?.miss.kind;
  const copies = listStateLines(witness, createWording(scenario));
  const seen = { ...loss, harm, miss, isOfStates: copies.length > 0 };
  const seenId = nameCause(checker, seen);
  if (seenId === 'stranded')
    return { id: seenId, summary: SUMMARIES[seenId], belongsTo: identifyRecovery(run) };
  const story = isOfCluster(scenario, row) && !witness.isOfBaseline ? tellCluster(run, checker, witness) : [];
  const needsProof = seeksCures && story.length > 0 && !harm && mayHaveCure(run, seenId);
  const cures = needsProof ? findCheapCures(run, checker, witness) : [];
  const facts = { ...seen, hasCure: cures.length > 0 };
  const id = nameCause(checker, facts);
  const strong = story.filter(({ weight }) => weight === 'strong');
  const format = ({ tick, text }: Pick<StoryLine, 'tick' | 'text'>): string => `${tick} ms: ${text}`;
  // The text of a lost write already has its last read, and the last step of a disagreement is its decisive one.
  const steps = isLoss || miss ? strong.slice(0, -1) : strong;
  const isAcknowledged = (disagreement?.write.outcome ?? 'ok') === 'ok';
  const faultSteps = chooseFaults(
    run,
    story,
    faults,
    cures[0]?.tick,
    seen.isOfStates ? MAX_STATE_FAULTS : MAX_OTHER_FAULTS,
  );
  const powerTicks = run.disks.flatMap((one) =>
    one.kind === 'power-failure' && one.dropped.length > 0 ? one.tick : [],
  );
  const evidence =
    story.length > 0 && id !== 'memory'
      ? collectEvidence(run, checker, witness, story, QUOTED_LINES)
      : undefined;
  return {
    id: id ?? identifyByKey(run, row),
    summary: id ? (isAcknowledged ? SUMMARIES[id] : UNACKNOWLEDGED) : (witness.summary ?? witness.kind),
    steps: seen.isOfStates ? [] : steps.slice(-MAX_STEPS).map(format),
    decisiveStep: isLoss && !harm ? loss.step : miss && strong.at(-1)?.text,
    lostCalls: faultSteps.filter(({ tick }) => powerTicks.includes(tick)).map(format)[0],
    ...(!isAcknowledged && { isUnacknowledged: true }),
    faults: faultSteps.map(format),
    evidence: evidence && seen.isOfStates ? { ...evidence, copies } : evidence,
    cures: cures.map(({ text }) => text),
    belongsTo: findWiderCause(checker, witness, facts),
    errors: witness.cause?.length || id === 'memory' ? [] : quoteErrors(run, witness, faults),
    ...(id === 'convergence:state' && nameActions(run, id)),
  };
}

/** Each action may have a bug of its own that makes states differ, unless they differ without any action too. */
function nameActions({ events }: Observation, id: CauseId): Partial<Diagnosis> | undefined {
  const begun = events.flatMap((one) =>
    one.kind === 'noted' && one.note.kind === 'action' && one.note.phase === 'began' ? one.note.name : [],
  );
  const names = [...new Set(begun)].sort();
  if (names.length === 0) return undefined;
  return {
    id: `${id}:${names}`,
    summary: `${SUMMARIES[id]} in a run with the action${names.length > 1 ? 's' : ''} ${joinWithAnd(names)}`,
    belongsTo: id,
    ...(names.length > 1 && { parts: names.map((name) => `${id}:${name}`) }),
  };
}

/** Returns the faults of the main steps with the actions during them, or else the first ones, and the power failure of a cure. */
function chooseFaults(
  run: Observation,
  story: readonly StoryLine[],
  faults: readonly FaultPeriod[],
  cureTick: number | undefined,
  maxOthers: number,
): readonly Pick<StoryLine, 'tick' | 'text'>[] {
  const all = story.filter(({ isFault, tick }) => isFault && tick !== cureTick);
  const cured = joinPeriods(listPeriods(run))
    .filter(({ condition, from }) => condition === 'crashed' && from.tick === cureTick)
    .map((period) => tellFault(run, period, 0));
  const strong = all.filter(({ weight }) => weight === 'strong');
  const outages = faults.filter(({ from }) => strong.some(({ tick }) => tick === from.tick));
  const isAction = ({ tick }: StoryLine): boolean =>
    faults.some(({ kind, from }) => kind === 'action' && from.tick === tick);
  const isInOutage = ({ tick }: StoryLine): boolean =>
    outages.some(({ from, to }) => from.tick <= tick && tick < (to?.tick ?? Infinity));
  const main = [...new Set([...strong, ...all.filter(isAction).filter(isInOutage)]), ...cured];
  // A row repeats its action several times before the crash that does the harm.
  const others = all.toSorted((a, b) => Number(isAction(a)) - Number(isAction(b))).slice(0, maxOthers);
  return (main.length > 0 ? main : others).sort((a, b) => a.tick - b.tick);
}

/** Whether a few reruns could prove a lost change. The trail of an unsynced write shows by itself which loss matters. */
export function mayHaveCure(run: Observation, causeId: string | undefined): boolean {
  return (
    !['unsynced', 'memory', 'register'].includes(`${causeId}`) &&
    countCheapReruns(run) >= MIN_RERUNS &&
    run.disks.some((event) => event.kind === 'power-failure' && event.dropped.length > 0)
  );
}

/** The budget counts events instead of time, so that the report does not depend on the machine. `explain` has no such limit. */
function countCheapReruns({ events, disks }: Observation): number {
  return Math.min(MAX_RERUNS, MAX_RERUN_EVENTS / (events.length + disks.length));
}

function findCheapCures(run: Observation, checker: string, witness: TraceWitness): readonly Cure[] {
  let runsLeft = countCheapReruns(run);
  return beginReruns(run, checker, witness, () => --runsLeft >= 0)?.findCures() ?? [];
}

function identifyRecovery(run: Observation): string | undefined {
  const row = findRow(run, 'recovery');
  return row?.witness && identifyByKey(run, row);
}

/** A key names its service, but each of the workload's targets may be a service of its own, and the same error is then one cause. */
function identifyByKey(run: Observation, row: JudgedRow): string {
  const { identity } = identifyRow(run.scenario, row, run);
  const alike = listTargetHosts(run.scenario).map((host) => run.scenario.hosts[host - 1]?.process?.service);
  return shortenKey(
    formatKey(alike.includes(identity.service) ? { ...identity, service: alike[0] } : identity),
  );
}

function findSoleHarm({ scenario: { acts } }: Observation, faults: readonly FaultPeriod[]): Evidence['harm'] {
  const harms = faults.filter((fault) => fault.kind !== 'link' || fault.cause.name !== 'latency');
  if (harms.length > 0 && harms.every(({ kind }) => kind === 'clock')) return 'clock';
  const restarts = acts.filter((act) => act.kind === 'restart');
  if (restarts.length > 0 && restarts.every(({ disk }) => disk.kind === 'lost')) return 'lost-disk';
  return undefined;
}

function collectFacts(run: Observation, witness: TraceWitness, faults: readonly FaultPeriod[]): Evidence {
  const { baseline, roundLimits } = run.scenario;
  const writeTick = witness.events[0]?.tick ?? Infinity;
  const stops = faults.filter(({ kind }) => kind === 'down' || kind === 'stopped');
  const areAllDown = (tick: number): boolean | undefined =>
    roundLimits?.exposed.every((exposed) =>
      stops.some(({ host, from, to }) => host === exposed && from.tick <= tick && tick <= (to?.tick ?? tick)),
    );
  const isWiped =
    baseline?.writesFiles === false &&
    stops.some(({ from }) => from.tick >= writeTick && areAllDown(from.tick));
  const wasFull = faults.some(
    ({ cause, from, to }) =>
      cause.kind === 'disk-changed' &&
      cause.fault === 'full' &&
      from.tick <= (witness.events[1]?.tick ?? 0) &&
      writeTick < (to?.tick ?? Infinity),
  );
  return { ...examineLoss(run, witness, stops), isWiped, wasFull, lags: baseline?.norm?.lags };
}

function findWiderCause(checker: string, { events }: TraceWitness, evidence: Evidence): string | undefined {
  const { harm, step, removalTick = Infinity, ...facts } = evidence;
  const powerLoss = POWER_LOSSES.find((id) => id === nameCause('acknowledged-writes', facts));
  if (harm === 'lost-disk') return powerLoss ? undefined : (nameCause(checker, facts) ?? checker);
  // Without a rerun, the same failure has that cause.
  if (nameCause(checker, evidence) === 'change-lost') return 'unrestored';
  // A loss shows only as a stale read if the final reads fail, or if the key is written again.
  return checker === 'register' && step && removalTick < (events.at(-1)?.tick ?? 0) ? powerLoss : undefined;
}

/** Returns the last error between two hosts up to the failure. */
function quoteErrors(
  { scenario, events, sockets }: Observation,
  witness: TraceWitness,
  faults: readonly FaultPeriod[],
): readonly string[] {
  const endTick = witness.events.at(-1)?.tick ?? Infinity;
  const startTick = events.find(({ kind }) => kind === 'requested' || kind === 'called')?.tick ?? 0;
  // A broken connection is the normal effect of a fault, and of a peer that has not started yet.
  const calmUntil = faults.find(({ kind }) => kind !== 'link')?.from.tick ?? Infinity;
  const watch = new ClusterWatch(scenario);
  for (const event of sockets)
    if (
      event.tick <= endTick &&
      (event.kind !== 'error' || (event.tick > startTick && event.tick < calmUntil))
    )
      watch.record(event);
  return watch.quotePeerErrors(new TraceIndex(), createWording(scenario)).slice(0, 1);
}
