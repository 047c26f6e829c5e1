import { formatCount } from '../../base/lib/words.ts';
import type { KeyVersion } from '../../base/model/version.ts';
import { listRequestAndReply } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { findCopiesByKey, toFinalStateEvent } from './final-copies.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';
import { collectWatchers } from './watches.ts';
import { findAcknowledgedWrites, formatVersion, newestWriteByKey, RequestsByVersion } from './writes.ts';

export interface ExpiryOptions {
  /** How long after its time to live a value may still be there. */
  readonly graceTicks: number;
}

/**
 * Checks that values expire although nobody reads them. At the end of the run no live node holds a value
 * whose time to live has passed, and no watcher was left with one. Assumes that clocks agree, and that
 * watchers can reach a quorum.
 */
export function checkExpiry(trace: StoreTrace, { graceTicks }: ExpiryOptions): Judgement {
  const isOverdue = ({ requested: [request], replied: [reply] }: StoreRequest): boolean => {
    if (request === undefined) return false;
    const { operation } = request.event;
    if (!('ttl' in operation) || operation.ttl === undefined) return false;
    return (reply ?? request).event.tick + operation.ttl + graceTicks < trace.lastTick;
  };
  // A value that a later write has replaced is gone whether or not it expired.
  const lastWrites = [...newestWriteByKey(findAcknowledgedWrites(trace).writes).values()];
  const overdueCount = lastWrites.filter(({ request }) => isOverdue(request)).length;
  const seen = formatCount(overdueCount, 'expired value');
  const writers = new RequestsByVersion(trace);
  for (const { key, version, holder, event } of listFinalValues(trace)) {
    const writer = writers.find(key, version);
    if (writer === undefined || !isOverdue(writer)) continue;
    const why = `${holder} still has ${key} as ${formatVersion(version)}, whose time to live has passed`;
    const events = [...listRequestAndReply(writer), event];
    return { verdict: broken({ kind: 'a value that did not expire', why, events }), seen };
  }
  if (trace.finalStates.length === 0) return { verdict: vacuous('no node was live in the end'), seen };
  return { verdict: overdueCount > 0 ? holds : vacuous('no last value of a key was due to expire'), seen };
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
