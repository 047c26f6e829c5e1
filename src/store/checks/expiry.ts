import { formatCount } from '../../base/lib/words.ts';
import type { KeyVersion } from '../../base/model/version.ts';
import { listRequestAndReply } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { formatVersion } from '../../sim/trace/format/name.ts';
import { findCopiesByKey, toFinalStateEvent } from './final-copies.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';
import { collectWatchers } from './watches.ts';
import { findAcknowledgedWrites, newestWriteByKey, RequestsByVersion } from './writes.ts';

export interface ExpiryOptions {
  /** How long after its time to live a value may still be there. */
  readonly graceTicks: number;
  /** The setting of the nodes. Unless it is 0, values must not end early while most clocks are right. */
  readonly maxClockSkewTicks?: number;
}

/**
 * Checks that values expire although nobody reads them. At the end of the run no live node holds a value
 * whose time to live has passed, and no watcher was left with one. Assumes that clocks agree, and that
 * watchers can reach a quorum.
 */
export function checkExpiry(
  trace: StoreTrace,
  { graceTicks, maxClockSkewTicks = 0 }: ExpiryOptions,
): Judgement {
  const isOverdue = ({ requested: [request], replied: [reply] }: StoreRequest): boolean => {
    if (request === undefined) return false;
    const { operation } = request.event;
    if (!('ttl' in operation) || operation.ttl === undefined) return false;
    return (reply ?? request).event.tick + operation.ttl + graceTicks < trace.lastTick;
  };
  // A value that a later write has replaced is gone whether or not it expired.
  const lastWrites = [...newestWriteByKey(findAcknowledgedWrites(trace).writes).values()];
  const overdueCount = lastWrites.filter(({ request }) => isOverdue(request)).length;
  const checksEarlyEnds = maxClockSkewTicks > 0;
  const judgedCount = checksEarlyEnds
    ? lastWrites.filter(({ request }) => findEarliestEnd(request) !== undefined).length
    : overdueCount;
  const seen = formatCount(judgedCount, checksEarlyEnds ? 'expiring value' : 'expired value');
  const writers = new RequestsByVersion(trace);
  const earlyEnd = checksEarlyEnds
    ? findEarlyEnd(trace, writers, SKEWS_OF_SLACK * maxClockSkewTicks)
    : undefined;
  if (earlyEnd !== undefined) return { verdict: broken(earlyEnd), seen };
  for (const { key, version, holder, event } of listFinalValues(trace)) {
    const writer = writers.find(key, version);
    if (writer === undefined || !isOverdue(writer)) continue;
    const why = `${holder} still has ${key} as ${formatVersion(version)}, whose time to live has passed`;
    const events = [...listRequestAndReply(writer), event];
    return { verdict: broken({ kind: 'a value that did not expire', why, events }), seen };
  }
  if (trace.finalStates.length === 0) return { verdict: vacuous('no node was live in the end'), seen };
  return { verdict: judgedCount > 0 ? holds : vacuous('no last value of a key was due to expire'), seen };
}

/** The clocks that stamp and end a value may each be off by the skew, and by as much again until that is noticed. */
const SKEWS_OF_SLACK = 4;

function findEarliestEnd({ requested: [request] }: StoreRequest): number | undefined {
  if (request === undefined) return undefined;
  const { operation, tick } = request.event;
  return 'ttl' in operation && operation.ttl !== undefined ? tick + operation.ttl : undefined;
}

function findEarlyEnd(
  trace: StoreTrace,
  writers: RequestsByVersion,
  slackTicks: number,
): TraceWitness | undefined {
  // A read that ends a value records no note, but leaves its tombstone.
  const ends = [
    ...trace.expiredRecords.map(({ note, event }) => ({ ...note, event })),
    ...[...findCopiesByKey(trace).values()]
      .flat()
      .map((copy) => ({ ...copy.record, event: toFinalStateEvent(copy) })),
  ];
  for (const {
    key,
    version: { expired, ...version },
    event,
  } of ends) {
    const writer = expired === true ? writers.find(key, version) : undefined;
    const dueAt = writer && findEarliestEnd(writer);
    if (writer === undefined || dueAt === undefined || event.tick + slackTicks >= dueAt) continue;
    const why = `${key} as ${formatVersion(version)} had expired by tick ${event.tick}, and was to live until tick ${dueAt}`;
    return { kind: 'a value that expired early', why, events: [...listRequestAndReply(writer), event] };
  }
  return undefined;
}

/** A value that a node or a watcher has at the end of the run. */
interface FinalValue extends KeyVersion {
  readonly holder: string;
  readonly event: RareEvent;
}

function* listFinalValues(trace: StoreTrace): Iterable<FinalValue> {
  for (const [client, { received }] of collectWatchers(trace))
    for (const [key, changes] of received) {
      const last = changes.at(-1);
      if (last?.change.version !== undefined && last.change.value !== null)
        yield { key, version: last.change.version, holder: `watcher ${client}`, event: last.event };
    }
  for (const [key, copies] of findCopiesByKey(trace))
    for (const copy of copies)
      if (copy.isReplica && copy.record.value !== null)
        yield {
          key,
          version: copy.record.version,
          holder: `node ${copy.node}`,
          event: toFinalStateEvent(copy),
        };
}
