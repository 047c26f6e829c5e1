/** Tells the failure of a workload on services: its operations, the trail of its value, and the faults in between. */

import { must } from '../../../base/lib/assert.ts';
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { formatCount, joinWithAnd, joinWithOr } from '../../../base/lib/words.ts';
import { groupBy } from '../../../check/collections.ts';
import { getReadValue } from '../../../check/trace/trace-index.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listTargetHosts, type Scenario } from '../../../sim/scenario/scenario.ts';
import { formatDroppedFile } from '../../../sim/trace/disk-event.ts';
import { findServer, type RareEvent, type TraceEvent } from '../../../sim/trace/event.ts';
import { sanitize, shorten } from '../../../sim/trace/format/name.ts';
import { formatOperation, formatOutcome } from '../../../sim/trace/format/operation.ts';
import { createWording } from '../../run/create-wording.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { describeEvent } from '../../run/trace.ts';
import type { StoryLine } from '../steps/line.ts';
import { chooseOutput } from './choose-output.ts';
import { formatPeriod, joinPeriods, listPeriods, type Period } from './periods.ts';
import type { Place, Sighting, WatchedRun } from './sighting.ts';
import { isRemoval } from './sighting.ts';
import { describeReach, type RankedStep, tellSightings } from './tell-trail.ts';
import { findTrail, listHolders, listOperations, type Trail } from './trail.ts';

/** With its heading, a story then fits a screen of 25 lines. */
const MAX_LINES = 16;
const LINE_LENGTH = 78;
const MAX_NAMED_FILES = 3;
const MAX_CALL_LENGTH = 200;

/** Whether a failure lies in what the clients of a workload saw, and not in an assertion or a hang of a program. */
export function isOfCluster({ workload }: Scenario, { checker, witness }: JudgedRow): boolean {
  const isOperation = ({ kind }: RareEvent): boolean => kind === 'requested' || kind === 'called';
  return (
    workload?.target !== undefined &&
    (checker === 'recovery' || checker === 'no-panic' || witness?.events.some(isOperation) === true)
  );
}

export function tellCluster(run: WatchedRun, witness: TraceWitness): readonly StoryLine[] {
  const locate = (event: TraceEvent): Place => ({ tick: event.tick, eventIndex: run.events.indexOf(event) });
  const trail = findTrail(run, witness);
  // A host that does not start again may have been damaged at any time.
  const from = locate(must(witness.events.find(({ kind }) => kind !== 'noted') ?? run.events[0], 'an event'));
  const to = locate(must(witness.events.at(-1) ?? run.events.at(-1), 'an event'));
  const ack = trail?.write.reply && locate(trail.write.reply);
  const holders = trail && listHolders(trail, to.eventIndex);
  const faults = tellFaults(run, trail, from, to);
  const steps = [
    ...tellWitness(run, witness, trail, locate),
    ...(trail === undefined ? [] : tellSightings(trail, run, ack)),
    ...faults,
    ...chooseOutput(run, holders ?? new Set(), from, to),
  ];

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
  const gap = omitted.slice(-1).map((step) => ({
    ...step,
    text: `(up to here, ${formatCount(omitted.length, 'fault or change of leader is', 'faults or changes of leader are')} left out)`,
  }));
  return [...steps.filter((step) => kept.has(step)), ...gap]
    .sort((a, b) => a.tick - b.tick || a.eventIndex - b.eventIndex)
    .map(({ rank, ...step }) => ({ ...step, weight: rank === 0 ? 'strong' : 'plain' }));
}

function tellWitness(
  run: WatchedRun,
  { events }: TraceWitness,
  trail: Trail | undefined,
  locate: (event: TraceEvent) => Place,
): readonly RankedStep[] {
  const wording = createWording(run.scenario);
  const tell = (event: RareEvent, text: string): RankedStep => ({
    ...locate(event),
    text: sanitize(text),
    rank: 0,
  });
  const operations = listOperations(events);
  if (operations.length === 0)
    return events.map((event) =>
      tell(event, shorten(toPlainText(describeEvent(event, wording)).replaceAll('\n', ' '), MAX_CALL_LENGTH)),
    );

  const steps: RankedStep[] = [];
  let lastRead = { text: '', servers: new Set<number>() };
  for (const { call, reply } of operations) {
    const server = findServer(reply);
    const request = `${call.client === undefined ? 'the scenario' : `client ${call.client}`} sends ${formatOperation(call.operation)}`;
    const outcome = reply === undefined ? 'no reply' : formatOutcome(reply.outcome);
    if (call.operation.kind !== 'read') {
      lastRead = { text: '', servers: new Set() };
      if (call === trail?.write.call && reply?.outcome.kind === 'ok') {
        const who = server === undefined ? 'it is acknowledged' : `${wording.name(server)} acknowledges it`;
        steps.push(tell(call, request), tell(reply, `${who}; ${describeReach(trail, run, locate(reply))}`));
      } else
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
    steps.push(tell(reply ?? call, `a read of ${call.operation.key}${where} ${text}${why}`));
  }
  return steps;
}

/** A fault matters most if it has dropped the value, or if it was there when the value was written or missed. */
function tellFaults(
  run: WatchedRun,
  trail: Trail | undefined,
  from: Place,
  to: Place,
): readonly RankedStep[] {
  const wording = createWording(run.scenario);
  const writeTick = trail?.write.reply?.tick ?? from.tick;
  const last = trail?.sightings.at(-1);
  const goneTick = last && isRemoval(last) ? last.tick : Infinity;
  const rankLater = (period: Period): number => (period.from.tick > goneTick ? 6 : 2);
  return joinPeriods(listPeriods(run))
    .filter((period) => period.from.tick <= to.tick && (period.to?.tick ?? Infinity) > from.tick)
    .flatMap((period): readonly RankedStep[] => {
      const text = formatPeriod(period, wording);
      if (period.condition === 'leading')
        return listTargetHosts(run.scenario).length === 1
          ? []
          : [{ ...period.from, text, rank: period.from.tick < from.tick ? 3 : rankLater(period) }];
      const until = period.to === undefined ? '' : ` until ${wording.time(period.to.tick)}`;
      const isActive = (tick: number): boolean =>
        period.from.tick <= tick && tick < (period.to?.tick ?? Infinity);
      const dropped = (trail?.sightings ?? []).filter(
        ({ kind, tick, host }) =>
          kind === 'dropped' && tick === period.from.tick && period.hosts.includes(host),
      );
      const losses = period.condition === 'crashed' ? `; ${describeLosses(run, period, dropped)}` : '';
      const isDecisive = dropped.length > 0 || isActive(writeTick) || isActive(to.tick);
      const rank = isDecisive ? 0 : rankLater(period);
      return [{ ...period.from, text: `${text}${until}${losses}`, rank }];
    });
}

/** Lists the files that have held the value first. Hosts that lose the same share one list. */
function describeLosses(
  { disks = [], scenario }: WatchedRun,
  { hosts, from }: Period,
  dropped: readonly Sighting[],
): string {
  const { names } = createWording(scenario);
  const describe = (host: number): string => {
    const failure = disks.find(
      (event) => event.kind === 'power-failure' && event.host === host && event.tick === from.tick,
    );
    const files =
      failure?.kind === 'power-failure' ? failure.dropped.toSorted((a, b) => b.byteCount - a.byteCount) : [];
    const holding = files.filter(({ path }) =>
      dropped.some((one) => one.host === host && 'path' in one && one.path === path),
    );
    const named = holding.length > 0 ? holding : files.slice(0, hosts.length === 1 ? MAX_NAMED_FILES : 1);
    const others = files.length - named.length;
    const list = `${joinWithAnd(named.map(formatDroppedFile))}${holding.length > 0 ? ', which held it' : ''}`;
    return files.length === 0
      ? 'no written data'
      : `${list}${others > 0 ? `, and changes to ${formatCount(others, 'more file')}` : ''}`;
  };
  const parts = [...groupBy(hosts, describe)].map(([list, alike]) => {
    const subject = alike.length > 1 && alike.length === hosts.length ? 'each' : names(alike);
    return `${subject} ${subject === 'each' || alike.length === 1 ? 'loses' : 'lose'} ${list}`;
  });
  return sanitize(parts.join('; '));
}
