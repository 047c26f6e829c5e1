/** Names the cause of a failure, as far as its run shows it. A diagnosis groups and words failures, and decides no cell. */

import { completeCause, findLastError, isErrorLine } from '../../../base/lib/error-cause.ts';
import { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listTargetHosts } from '../../../sim/scenario/scenario.ts';
import { type FaultPeriod, listFaultPeriods } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { ClusterWatch, isUsualError } from '../../baseline/cluster-watch.ts';
import { identifyRow } from '../../explain/identity/failures.ts';
import type { Observation } from '../../explain/observe-run.ts';
import { chooseCrashes } from '../../explain/trail/choose-crashes.ts';
import { findDisagreement } from '../../explain/trail/disagreement.ts';
import { isOfCluster, tellCluster } from '../../explain/trail/tell-cluster.ts';
import { formatLostCalls } from '../../explain/trail/tell-file-calls.ts';
import { createWording } from '../../run/create-wording.ts';
import type { JudgedRow } from '../../run/judged-row.ts';
import { formatKey, shortenKey } from '../accepted/failure-key.ts';
import { type CauseId, type Evidence, nameCause, SUMMARIES } from './cause-rules.ts';
import { examineLoss } from './last-copy.ts';
import type { Diagnosis, RecordedFailure } from './run-failure.ts';

const POWER_LOSSES: readonly CauseId[] = ['unsynced', 'partly-synced', 'file-lost', 'change-lost'];
const MAX_STEPS = 5;

export function diagnose({ checker, key, run }: RecordedFailure): Diagnosis {
  const { outcome, scenario, events } = run;
  const row =
    outcome instanceof Error ? undefined : outcome.judged.rows.find((one) => one.checker === checker);
  if (row?.witness === undefined) return { id: shortenKey(key), summary: 'an error ends the run' };
  const { witness } = row;
  const faults = listFaultPeriods(events, (node) => hostNumber(node, scenario.hosts.length));
  const isLoss = checker === 'acknowledged-writes';
  const harm = findSoleHarm(run, faults);
  const loss = isLoss || (checker === 'register' && !harm) ? collectEvidence(run, witness, faults) : {};
  const miss = checker === 'convergence' ? findDisagreement(run, witness)?.miss.kind : undefined;
  const crash = isOfCluster(scenario, row) && !harm ? chooseCrashes(run, checker, witness)[0] : undefined;
  const lostCalls = crash && formatLostCalls(crash, createWording(scenario));
  const evidence = { ...loss, harm, miss, lostCalls };
  const id = nameCause(checker, evidence);
  if (id === 'stranded') return { id, summary: SUMMARIES[id], belongsTo: identifyRecovery(run) };
  const story = isOfCluster(scenario, row) && !witness.isOfBaseline ? tellCluster(run, checker, witness) : [];
  const strong = story.filter(({ weight }) => weight === 'strong');
  // The text of a lost write already has its last read, and the last step of a disagreement is its decisive one.
  const steps = isLoss || miss ? strong.slice(0, -1) : strong;
  const causeId = id ?? identifyByKey(run, row);
  const summary = id ? SUMMARIES[id] : (witness.summary ?? witness.kind);
  return {
    id: causeId,
    summary,
    steps: steps.slice(-MAX_STEPS).map(({ tick, text }) => `${tick} ms: ${text}`),
    decisiveStep: isLoss && !harm ? loss.step : miss && strong.at(-1)?.text,
    // The decisive step of an unsynced write says the same.
    lostCalls: id === 'unsynced' && loss.step ? undefined : lostCalls,
    belongsTo: findWiderCause(checker, witness, evidence),
    errors: witness.cause?.length || id === 'memory' ? [] : quoteErrors(run, witness, faults),
  };
}

function identifyRecovery(run: Observation): string | undefined {
  const { rows = [] } = run.outcome instanceof Error ? {} : run.outcome.judged;
  const row = rows.find(({ checker }) => checker === 'recovery');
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

function collectEvidence(run: Observation, witness: TraceWitness, faults: readonly FaultPeriod[]): Evidence {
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
  // A store that misses such a write after a mere kill does not depend on the lost change.
  if (nameCause(checker, evidence) === 'change-lost') return 'unrestored';
  // A loss shows only as a stale read if the final reads fail, or if the key is written again.
  return checker === 'register' && step && removalTick < (events.at(-1)?.tick ?? 0) ? powerLoss : undefined;
}

/** Returns the last error that a host has printed up to the failure, and the last one between two hosts. */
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
  const log = events
    .flatMap((event) =>
      event.kind === 'noted' && event.note.kind === 'said' && event.tick >= startTick && event.tick <= endTick
        ? [event.note.text]
        : [],
    )
    .filter((text) => !(isErrorLine(text) && isUsualError(scenario, text)));
  const printed = findLastError(log);
  const [peers] = watch.quotePeerErrors(new TraceIndex(), createWording(scenario));
  return [printed && `the store prints: ${completeCause([printed], log)}`, peers].flatMap(
    (text) => text ?? [],
  );
}
