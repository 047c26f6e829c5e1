/** Tells the failure of a workload on services: its operations, the trail of its value, and the faults in between. */

import { must } from '../../../../base/lib/assert.ts';
import { toPlainText } from '../../../../base/lib/terminal-codes.ts';
import { formatCount, joinWithOr } from '../../../../base/lib/words.ts';
import { isOfStates } from '../../../../check/recovery/states.ts';
import { getReadValue } from '../../../../check/trace/trace-index.ts';
import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import type { Stop, StoryLine } from '../../../../runner/explain/steps/line.ts';
import { createWording } from '../../../../runner/run/create-wording.ts';
import type { JudgedRow } from '../../../../runner/run/judge.ts';
import { describeEvent } from '../../../../runner/run/trace.ts';
import { listTargetHosts, type Scenario } from '../../../../scenario/scenario.ts';
import { findServer, type RareEvent, type TraceEvent } from '../../../../sim/trace/event.ts';
import { sanitize, shorten } from '../../../../sim/trace/format/name.ts';
import { formatOperation, formatOutcome } from '../../../../sim/trace/format/operation.ts';
import { locateEvent } from './accesses.ts';
import { findLead, type HostCopy, listCopies } from './copies.ts';
import { isTear } from './crash-point.ts';
import { tellDelays } from './delays.ts';
import { findDisagreement } from './disagreement.ts';
import { findReplyStop } from './follow-messages.ts';
import { isStop, joinPeriods, listPeriods, type Period } from './periods.ts';
import { isRemoval, type Place } from './sighting.ts';
import { tellConclusion, withRolesOf } from './tell-disagreement.ts';
import { tellFault } from './tell-fault.ts';
import { type DraftStory, tellOutage } from './tell-outage.ts';
import { describeReach, type RankedStep, tellSightings } from './tell-trail.ts';
import {
  findElementTrail,
  findTrail,
  listHolders,
  listOperations,
  locateAcknowledgement,
  type Trail,
} from './trail.ts';

/** With its heading, a story then fits a screen of 25 lines. */
const MAX_LINES = 16;
const LINE_LENGTH = 78;
const MAX_CALL_LENGTH = 200;
/** A run with no more faults than this has probably been shrunk, so that each of them matters. */
const FEW_FAULTS = 5;

/** Whether a failure lies in what the clients of a workload saw, and not in an assertion or a hang of a program. */
export function isOfCluster({ workload }: Scenario, { checker, witness }: JudgedRow): boolean {
  const isOperation = ({ kind }: RareEvent): boolean => kind === 'requested' || kind === 'called';
  return (
    workload?.target !== undefined &&
    (checker === 'recovery' ||
      checker === 'no-panic' ||
      (witness !== undefined && (witness.events.some(isOperation) || isOfStates(witness))))
  );
}

export function tellCluster(run: WatchedRun, checker: string, witness: TraceWitness): readonly StoryLine[] {
  const isOutage = checker === 'recovery' || checker === 'no-panic';
  const { faults, ...draft } =
    (isOutage && tellOutage(run, checker, witness)) || tellValue(run, checker, witness);
  const disagreement = checker === 'convergence' ? findDisagreement(run, witness) : undefined;
  const steps = [...draft.steps, ...tellDelays(run, witness.events)];
  if (disagreement) steps.push(tellConclusion(run, witness, disagreement));
  let room = MAX_LINES;
  const kept = new Set(
    steps
      .toSorted((a, b) => a.rank - b.rank || a.eventIndex - b.eventIndex)
      .filter(({ text, rank }) => {
        room -= Math.ceil(text.length / LINE_LENGTH);
        return rank === 0 || room >= 0;
      }),
  );
  const omitted = faults.filter((step) => !kept.has(step));
  const gap = omitted.slice(-1).map(({ isFault, ...step }) => ({
    ...step,
    stops: [],
    text: `(up to here, ${formatCount(omitted.length, 'fault or change of leader is', 'faults or changes of leader are')} left out)`,
  }));
  return [...steps.filter((step) => kept.has(step)), ...gap]
    .sort((a, b) => a.tick - b.tick || a.eventIndex - b.eventIndex)
    .map((step) => (disagreement && step !== steps.at(-1) ? withRolesOf(disagreement, step) : step))
    .map(({ rank, ...step }) => ({ ...step, weight: rank === 0 ? 'strong' : 'plain' }));
}

export interface FollowedWrite {
  readonly trail: Trail | undefined;
  readonly copies: readonly HostCopy[];
  readonly lead: HostCopy | undefined;
}

/** Follows the write of a failure. If only one host has missed it, the copies of the others lead nowhere. */
export function followFailure(run: WatchedRun, checker: string, witness: TraceWitness): FollowedWrite {
  const trail = findTrail(run, witness) ?? findElementTrail(run, witness);
  const copies = trail ? listCopies(run, trail) : [];
  const odd =
    checker === 'convergence'
      ? findDisagreement(run, witness)?.host
      : checker === 'register'
        ? findServer(witness.events.at(-1))
        : undefined;
  const lastTick = witness.events.at(-1)?.tick ?? 0;
  const lead = findLead(copies.filter(({ host }) => host === (odd ?? host)));
  return {
    trail,
    copies,
    lead: lead?.loss || (lead?.stop?.to?.tick ?? Infinity) <= lastTick ? lead : undefined,
  };
}

function tellValue(run: WatchedRun, checker: string, witness: TraceWitness): DraftStory {
  const locate = (event: TraceEvent): Place => locateEvent(run, event);
  const followed = followFailure(run, checker, witness);
  const { trail } = followed;
  const from = locate(must(witness.events.find(({ kind }) => kind !== 'noted') ?? run.events[0], 'an event'));
  const to = locate(must(witness.events.at(-1) ?? run.events.at(-1), 'an event'));
  const ack = trail?.write.reply && locateAcknowledgement(run, trail.write.reply);
  const faults = tellFaults(run, followed, from, (ack ?? from).tick, to, checker);
  const steps = [
    ...tellWitness(run, witness, followed, locate),
    ...(trail === undefined ? [] : tellSightings(trail, run, ack, followed)),
    ...faults,
  ];
  return { steps, faults };
}

function tellWitness(
  run: WatchedRun,
  { events }: TraceWitness,
  { trail, lead }: FollowedWrite,
  locate: (event: TraceEvent) => Place,
): readonly RankedStep[] {
  const wording = createWording(run.scenario);
  const tell = (event: RareEvent, text: string, role?: Stop['role']): RankedStep => {
    const server = findServer(event);
    const stop = server === undefined ? undefined : findReplyStop(run, locate(event));
    return {
      ...locate(event),
      text: sanitize(text),
      rank: 0,
      stops:
        stop && stop.host === server
          ? [{ ...stop, role, ...(role === 'read' && lead && { isLead: true }) }]
          : [],
    };
  };
  const tellAcknowledgement = (followed: Trail, reply: RareEvent): RankedStep => {
    const server = findServer(reply);
    const who = server === undefined ? 'it is acknowledged' : `${wording.name(server)} acknowledges it`;
    const quote = reply.kind === 'replied' && reply.response ? ` with “${reply.response}”` : '';
    const place = locateAcknowledgement(run, reply);
    return {
      ...tell(reply, `${who}${quote}; ${describeReach(followed, run, place)}`, 'acknowledgement'),
      ...place,
    };
  };
  const operations = listOperations(events);
  if (operations.length === 0)
    return (
      events
        // Beside a trail, there is room only for the replies of the other calls.
        .filter((event) => trail === undefined || event.kind !== 'called' || event === trail.write.call)
        .map((event) =>
          event === trail?.write.reply
            ? tellAcknowledgement(trail, event)
            : tell(
                event,
                shorten(toPlainText(describeEvent(event, wording)).replaceAll('\n', ' '), MAX_CALL_LENGTH),
              ),
        )
    );

  const steps: RankedStep[] = [];
  let lastRead = { text: '', servers: new Set<number>() };
  for (const { call, reply } of operations) {
    const server = findServer(reply);
    const request = `${call.client === undefined ? 'the scenario' : `client ${call.client}`} sends ${formatOperation(call.operation)}`;
    const outcome = reply === undefined ? 'no reply' : formatOutcome(reply.outcome);
    if (call.operation.kind !== 'read') {
      lastRead = { text: '', servers: new Set() };
      if (call === trail?.write.call && reply?.outcome.kind === 'ok')
        steps.push(tell(call, request), tellAcknowledgement(trail, reply));
      else
        steps.push(
          tell(call, `${request}, and gets ${outcome}${reply ? ` at ${wording.time(reply.tick)}` : ''}`),
        );
      continue;
    }
    const value = reply && getReadValue(reply.outcome);
    const text = value === undefined ? 'fails' : `finds ${value ?? 'no value'}`;
    // Reads in a row with one result share a step.
    if (text === lastRead.text) steps.pop();
    else lastRead = { text, servers: new Set() };
    if (server !== undefined) lastRead.servers.add(server);
    const servers = [...lastRead.servers].sort((a, b) => a - b);
    const holders = trail && listHolders(trail, locate(reply ?? call).eventIndex);
    const unseen =
      call.tick < (trail?.write.call.tick ?? Infinity) ? [] : servers.filter((host) => !holders?.has(host));
    const where = servers.length === 0 ? '' : ` at ${wording.names(servers)}`;
    const why =
      unseen.length === 0
        ? ''
        : `; the written value was not seen on ${joinWithOr(unseen.map(wording.name))}`;
    // If the value was removed before, the read only shows that.
    const isSuspect = call === operations.at(-1)?.call && trail !== undefined && !lead?.loss;
    steps.push(
      tell(
        reply ?? call,
        `a read of ${call.operation.key}${where} ${text}${why}`,
        isSuspect ? 'read' : undefined,
      ),
    );
  }
  return steps;
}

/** A fault matters most if it has dropped the value, or if it was there when the value was written or missed. */
function tellFaults(
  run: WatchedRun,
  { trail, copies, lead }: FollowedWrite,
  from: Place,
  writeTick: number,
  to: Place,
  checker: string,
): readonly RankedStep[] {
  const last = trail?.sightings.at(-1);
  const goneTick = last && isRemoval(last) ? last.tick : Infinity;
  const rankLater = (period: Period): number => (period.from.tick > goneTick ? 6 : 2);
  const periods = joinPeriods(listPeriods(run));
  const faults = periods.filter(({ condition }) => condition !== 'leading');
  // The timestamps of a wrong clock stay in the data after the clock is right again.
  const wrongClock = faults.findLast(
    (period) => period.from.tick <= writeTick && run.events[period.from.eventIndex]?.kind === 'clock-changed',
  );
  // A torn record can hide all that is appended after it.
  const tear = faults.findLast((one) => one.from.tick <= writeTick && isTear(run.scenario, one.halt));
  const suspects = faults.length <= FEW_FAULTS ? faults : [wrongClock, tear];
  const steps = periods
    .filter((period) => period.from.tick <= to.tick)
    .filter((period) => suspects.includes(period) || (period.to?.tick ?? Infinity) > from.tick)
    .flatMap((period): readonly RankedStep[] => {
      if (period.condition === 'leading')
        return listTargetHosts(run.scenario).length === 1
          ? []
          : [tellFault(run, period, period.from.tick < from.tick ? 3 : rankLater(period))];
      const isActive = (tick: number): boolean =>
        period.from.tick <= tick && tick < (period.to?.tick ?? Infinity);
      const dropped = (trail?.sightings ?? []).filter(
        ({ kind, tick, host }) =>
          kind === 'dropped' && tick === period.from.tick && period.hosts.includes(host),
      );
      const isOf = ({ host, stop }: HostCopy): boolean =>
        stop?.from.tick === period.from.tick &&
        stop.condition === period.condition &&
        period.hosts.includes(host);
      const isDecisive =
        copies.some((copy) => (copy.loss || copy === lead) && isOf(copy)) ||
        period === tear ||
        dropped.length > 0 ||
        isActive(writeTick) ||
        isActive(to.tick);
      const rank = isDecisive ? 0 : suspects.includes(period) ? 0.5 : rankLater(period);
      const { stops = [], ...step } = tellFault(run, period, rank, dropped);
      const leadHost = lead?.loss?.kind === 'dropped' && isOf(lead) ? lead.host : undefined;
      return [
        { ...step, stops: stops.map((stop) => (stop.host === leadHost ? { ...stop, isLead: true } : stop)) },
      ];
    });
  const earlier = faults.filter((period) => period.from.tick <= to.tick);
  return checker === 'acknowledged-writes' ? nameAllVictims(run, steps, earlier) : steps;
}

/** Any host that a fault has hit may hold the damage that loses a write, so the main steps have a fault of each. */
function nameAllVictims(
  run: WatchedRun,
  steps: readonly RankedStep[],
  faults: readonly Period[],
): readonly RankedStep[] {
  const tells = (step: RankedStep, { from }: Period): boolean =>
    step.isFault === true && step.eventIndex === from.eventIndex;
  const main = faults.filter((period) => steps.some((step) => step.rank === 0 && tells(step, period)));
  const added: Period[] = [];
  for (const host of new Set(faults.flatMap(({ hosts }) => hosts))) {
    const own = faults.filter(({ hosts }) => hosts.includes(host));
    if (own.some((period) => main.includes(period) || added.includes(period))) continue;
    added.push(
      must(
        own.findLast(({ condition }) => condition === 'crashed') ?? own.findLast(isStop) ?? own.at(-1),
        'a fault',
      ),
    );
  }
  return [
    ...steps.filter((step) => !added.some((period) => tells(step, period))),
    // A stack would take another run, so a fault keeps only the stops that it had.
    ...added.map((period) => ({
      ...(steps.find((step) => tells(step, period)) ?? tellFault(run, period, 1)),
      rank: 0,
    })),
  ];
}
