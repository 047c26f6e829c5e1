/** The steps that only a solution of the course adds to the story of a key. They name the functions of its framework. */

import { joinWithAnd } from '../../../base/lib/words.ts';
import { nodeId } from '../../../base/model/ids.ts';
import type { SolutionPacket } from '../../../sim/scenario/process-program.ts';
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

/** Some solutions send all their keys in each tick, so a message is told once between two requests or removals. */
function draftMessageLines(events: readonly TraceEvent[], key: string): readonly LineDraft[] {
  const told = new Map<number, Set<string>>();
  const sends = events.flatMap((event, eventIndex) => {
    if (event.kind === 'requested' && event.operation.key === key) told.clear();
    if (event.kind === 'noted' && event.note.kind === 'member-removed') told.delete(event.node);
    if (event.kind !== 'sent' || event.message.kind !== 'guest' || !event.message.text.includes(key))
      return [];
    const { kind, text, key: named } = JSON.parse(event.message.text) as SolutionPacket;
    const own = told.getOrInsertComputed(event.node, () => new Set());
    // A replica's vote is told by its line.
    if (named !== key || kind.endsWith('reply') || own.has(`${kind} ${event.to}`)) return [];
    own.add(`${kind} ${event.to}`);
    return [{ ...event, eventIndex, kind, text }];
  });
  return [...Map.groupBy(sends, ({ tick, node, kind }) => `${tick} ${node} ${kind}`).values()].flatMap(
    (same) => {
      const receivers = joinWithAnd(same.map(({ to }) => nodeName(to)));
      return same
        .slice(0, 1)
        .map((first) =>
          draftLine(first, `${nodeName(first.node)} sends ${first.kind} to ${receivers}: ${first.text}`),
        );
    },
  );
}

/** Tells what `findNodes` returns on the nodes that hold the key or get a request for it, whenever that changes. */
function draftReplicaLines(
  events: readonly TraceEvent[],
  key: string,
  holdings: readonly Holding[],
): readonly LineDraft[] {
  const requests = events
    .filter((event) => event.kind === 'requested')
    .filter(({ operation }) => operation.key === key);
  const involved = new Set(
    [...requests, ...holdings.filter(({ version }) => version !== '')].map(({ node }) => node),
  );
  const changes = [...Map.groupBy(holdings, ({ node }) => node).values()].flatMap((own) =>
    own.filter(({ replicas }, index) => `${replicas}` !== `${own[index - 1]?.replicas}`),
  );
  const firstIndexes = new Map<number, number>();
  for (const [index, { tick }] of events.entries()) firstIndexes.getOrInsert(tick, index);
  return changes
    .filter(({ node, tick }) => involved.has(node) && tick > (requests[0]?.tick ?? Infinity))
    .map(({ tick, node, replicas = [] }) => {
      const text = `now returns ${joinWithAnd(replicas.map((id) => `n${id}`)) || 'no node'}`;
      const place = { tick, eventIndex: (firstIndexes.get(tick) ?? events.length) - 0.5, node: nodeId(node) };
      return draftMergeableLine(place, text + tick, (nodes) => `on ${nodes}, findNodes ${text}`);
    });
}
