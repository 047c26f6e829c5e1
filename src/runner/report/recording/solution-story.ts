/** The steps that only a solution of the course adds to the story of a key. They name the functions of its framework. */

import { must } from '../../../base/lib/assert.ts';
import { joinWithAnd } from '../../../base/lib/words.ts';
import { nodeId } from '../../../base/model/ids.ts';
import type { SolutionPacket } from '../../../scenario/process-program.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { nodeName } from '../../../sim/trace/format/name.ts';
import { draftLine, draftMergeableLine, type LineDraft } from '../../explain/steps/line.ts';
import type { Holding } from './stored-records.ts';

/** @param line the line of `dbg.log` that has cost the points */
export function draftSolutionLines(
  events: readonly TraceEvent[],
  key: string,
  line: string | undefined,
  holdings: readonly Holding[],
): readonly LineDraft[] {
  const eventIndex = events.findIndex(
    (event) => event.kind === 'noted' && event.note.kind === 'logged' && event.note.line.trimEnd() === line,
  );
  const logged = events[eventIndex];
  return [
    ...(logged?.kind === 'noted'
      ? [
          draftLine(
            { ...logged, eventIndex },
            `${nodeName(logged.node)} logs, at a cost of points: ${line}`,
            'strong',
          ),
        ]
      : []),
    ...draftMessageLines(events, key),
    ...draftReplicaLines(events, key, holdings),
  ];
}

function readPacket(event: TraceEvent): SolutionPacket | undefined {
  return event.kind === 'sent' && event.message.kind === 'guest' ? JSON.parse(event.message.text) : undefined;
}

/** Some solutions send all their keys in each tick, so a message is told once between two requests or removals. */
function draftMessageLines(events: readonly TraceEvent[], key: string): readonly LineDraft[] {
  const told = new Map<number, Set<string>>();
  const answered = new Set(events.flatMap((event) => (event.kind === 'replied' ? event.request : [])));
  let isAnswered = true;
  const sends = events.flatMap((event, eventIndex) => {
    if (event.kind === 'requested' && event.operation.key === key) {
      told.clear();
      isAnswered = answered.has(event.request);
    }
    if (event.kind === 'noted' && event.note.kind === 'member-removed') told.delete(event.node);
    const packet = readPacket(event);
    if (event.kind !== 'sent' || packet?.key !== key) return [];
    // A replica's vote is told by its line. Its reply matters if the coordinator has made nothing of it.
    if (isAnswered && packet.kind.endsWith('reply')) return [];
    const own = told.getOrInsertComputed(event.node, () => new Set());
    if (own.has(`${packet.kind} ${event.to}`)) return [];
    own.add(`${packet.kind} ${event.to}`);
    return [{ ...event, eventIndex, packet }];
  });
  // Requests go out from one node, and replies come back to one.
  const groups = Map.groupBy(
    sends,
    ({ tick, node, to, packet: { kind } }) => `${tick} ${kind.endsWith('reply') ? to : node} ${kind}`,
  );
  return [...groups.values()].map((same) => {
    const first = must(same[0], 'a message');
    const senders = [...new Set(same.map(({ node }) => nodeName(node)))];
    const receivers = joinWithAnd([...new Set(same.map(({ to }) => nodeName(to)))]);
    const texts = [...new Set(same.map(({ packet }) => packet.text))].join(' | ');
    const verb = senders.length === 1 ? 'sends' : 'send';
    return draftLine(first, `${joinWithAnd(senders)} ${verb} ${first.packet.kind} to ${receivers}: ${texts}`);
  });
}

/**
 * Tells what `findNodes` returns on the nodes that hold the key or get a request for it, whenever that changes. A holder
 * that then sends nothing may not have run its repair, whereas one that sends other keys has left this one out.
 */
function draftReplicaLines(
  events: readonly TraceEvent[],
  key: string,
  holdings: readonly Holding[],
): readonly LineDraft[] {
  const requests = events
    .filter((event) => event.kind === 'requested')
    .filter(({ operation }) => operation.key === key);
  const involved = new Set([...requests, ...holdings.filter(isHeld)].map(({ node }) => node));
  const indexesByTick = Map.groupBy(events.keys(), (index) => Number(events[index]?.tick));
  return [...Map.groupBy(holdings, ({ node }) => node)]
    .filter(([node]) => involved.has(node))
    .sort(([a], [b]) => a - b)
    .flatMap(([node, own]) =>
      own.flatMap(({ tick, replicas = [] }, index) => {
        const before = own[index - 1];
        if (tick <= (requests[0]?.tick ?? Infinity) || `${replicas}` === `${before?.replicas}`) return [];
        const indexes = indexesByTick.get(tick) ?? [events.length];
        const place = { tick, eventIndex: Number(indexes[0]) - 0.5, node: nodeId(node) };
        const text = `findNodes now returns ${joinWithAnd(replicas.map((id) => `n${id}`)) || 'no node'}`;
        const sent = indexes
          .flatMap((at) => events[at] ?? [])
          .filter((event) => 'node' in event && event.node === node);
        const silence = before && isHeld(before) ? describeSilence(sent, key) : undefined;
        const formatSilence = (nodes: string, isPlural: boolean): string =>
          `${isPlural ? 'each of ' : ''}${nodes} holds the key, and in this tick sends ${silence}`;
        return [
          draftMergeableLine(place, text + tick, (nodes) => `on ${nodes}, ${text}`),
          ...(silence
            ? [
                draftMergeableLine(
                  { ...place, eventIndex: place.eventIndex + 0.25 },
                  silence + tick,
                  formatSilence,
                ),
              ]
            : []),
        ];
      }),
    );
}

function isHeld({ version }: Holding): boolean {
  return version !== '';
}

/** Returns undefined if one of the events may send the key. */
function describeSilence(events: readonly TraceEvent[], key: string): string | undefined {
  const packets = events
    .flatMap((event) => readPacket(event) ?? [])
    .filter(({ kind }) => kind !== 'membership');
  if (packets.length === 0) return 'no message of the store at all';
  return packets.every(({ text }) => text?.includes(key) === false) ? 'only other keys' : undefined;
}

/** Tells a slow membership protocol from a ring or a repair that does not follow it. */
export function draftRemovalLines(events: readonly TraceEvent[]): readonly LineDraft[] {
  const crashTicks = new Map<number, number>();
  return events.flatMap((event, eventIndex) => {
    if (event.kind === 'host-crashed') crashTicks.set(event.node, event.tick);
    if (event.kind !== 'noted' || event.note.kind !== 'member-removed') return [];
    const { member } = event.note;
    const crashTick = crashTicks.get(member);
    if (crashTick === undefined) return [];
    crashTicks.delete(member);
    const text = `MP1Node of ${nodeName(event.node)} is the first to remove ${nodeName(member)}, ${event.tick - crashTick} ticks after the crash`;
    return draftLine({ tick: event.tick, eventIndex }, text);
  });
}
