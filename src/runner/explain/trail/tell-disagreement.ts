/** Puts a disagreement into words: which host lacks which write, why, and which fault it had then. */

import { must } from '../../../base/lib/assert.ts';
import { joinWithAnd } from '../../../base/lib/words.ts';
import { formatAccessValue } from '../../../check/recovery/checkers.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listServerHosts } from '../../../sim/scenario/scenario.ts';
import { findServer, type TraceEvent } from '../../../sim/trace/event.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../../run/create-wording.ts';
import type { Stop } from '../steps/line.ts';
import { locateEvent } from './accesses.ts';
import type { Disagreement, Receipt } from './disagreement.ts';
import { findReplyStop } from './follow-messages.ts';
import { formatPeriod, joinPeriods, listPeriods, type Period } from './periods.ts';
import type { WatchedRun } from './sighting.ts';
import type { RankedStep } from './tell-trail.ts';

const OUTCOME_WORDS = { ok: '', unknown: 'unacknowledged ', failed: 'refused ' };
const REST_WORDS = {
  nothing: ', and serves no value at all',
  'later-writes': ', although it has later writes',
};
/** A write is mostly replicated within this time after its reply. */
const REPLICATION_MS = 100;
const MAX_NAMED_FAULTS = 2;

/** The last step of a disagreement leads to the host that lacks the write. */
export function tellConclusion(
  run: WatchedRun,
  { events }: TraceWitness,
  disagreement: Disagreement,
): RankedStep {
  const { host, read } = disagreement;
  const place = locateEvent(run, (read.end ?? read.call).event);
  const reply = findReplyStop(run, place);
  const atRead: Stop = { ...(reply?.host === host ? reply : { host, tick: place.tick }), role: 'read' };
  return {
    ...locateEvent(run, must(events.at(-1), 'a read')),
    text: formatDisagreement(run, disagreement),
    rank: 0,
    stops: [findReceiptStop(disagreement) ?? atRead],
  };
}

/** The stacks of healthy hosts, and of harmless steps, would mislead. */
export function withRolesOf({ host, miss }: Disagreement, { stops = [], ...step }: RankedStep): RankedStep {
  const keepsRole = (stop: Stop): boolean =>
    miss.kind === 'lost' && !miss.path && stop.host === host && stop.role !== 'read';
  return { ...step, stops: stops.map((stop) => (keepsRole(stop) ? stop : { ...stop, role: undefined })) };
}

function formatDisagreement(run: WatchedRun, disagreement: Disagreement): string {
  const { name, names, time } = createWording(run.scenario);
  const { host, write, holders, rest } = disagreement;
  const what = `the ${OUTCOME_WORDS[write.outcome]}${write.value === null ? 'deletion of' : 'write to'} ${write.key}`;
  // A write that was never acknowledged may as well have been applied too early.
  const doubt =
    write.outcome === 'ok' ? '' : `. Check also whether ${names(holders)} should serve such a write`;
  return sanitize(
    `${name(host)} lacks ${what} of ${time(write.call.event.tick)}${rest ? REST_WORDS[rest] : ''}: ${formatMiss(run, disagreement)}. ${formatFaults(run, disagreement)}${doubt}`,
  );
}

/** Returns the call in which the host has read the message that it then mishandled. */
function findReceiptStop({ host, miss }: Disagreement): Stop | undefined {
  if (miss.kind !== 'unapplied' && miss.kind !== 'reordered') return undefined;
  const { tick, call } =
    miss.kind === 'reordered' && miss.other.eventIndex > miss.receipt.eventIndex ? miss.other : miss.receipt;
  return call?.kind === 'send'
    ? { host, tick, call: { ...call, kind: 'receive' }, role: 'receipt' }
    : undefined;
}

function formatMiss({ scenario }: WatchedRun, { miss, read, write }: Disagreement): string {
  const wording = createWording(scenario);
  const { name, names, time } = wording;
  const formatReceipt = ({ host, tick }: Receipt): string =>
    `from ${listServerHosts(scenario).includes(host) ? name(host) : 'the client'} at ${time(tick)}`;
  switch (miss.kind) {
    case 'unseen':
      if (miss.receipt)
        return `it received the value ${formatReceipt(miss.receipt)} and restarted later, but no file shows whether it had applied it`;
      return write.value === null
        ? 'a deletion has no value that could be followed, so the reason is unknown'
        : 'the value was not seen in its messages, which may be encoded, so the reason is unknown';
    case 'unreceived':
      return miss.senders.length === 0
        ? 'no host was seen to send it the value, then or later'
        : `${names(miss.senders)} sent it the value, but it never received such a message`;
    case 'unapplied':
      return `it received the value ${formatReceipt(miss.receipt)}${miss.path ? `, and has it in ${miss.path}` : ''}, but was never seen to serve it`;
    case 'reordered':
      return `it received that value ${formatReceipt(miss.receipt)}, and ${formatAccessValue(read)} ${formatReceipt(miss.other)}, and kept the one that came ${miss.other.eventIndex > miss.receipt.eventIndex ? 'last' : 'first'}${miss.opposite.length > 0 ? `; ${names(miss.opposite)} received the two in the other order` : ''}`;
    case 'lost': {
      const { hadTick, path, removal, stop } = miss;
      const had = `the value was seen there at ${time(hadTick)}`;
      if (path)
        return `${had}, and is still in ${path}, but the host does not serve it${stop ? ' after a restart' : ' any more'}`;
      if (removal && removal.kind !== 'sent')
        return `${had}, but at ${time(removal.tick)} ${removal.kind === 'dropped' ? `a power failure drops it from ${removal.path}` : `${removal.path} is ${removal.kind}`}`;
      return `${had}, ${stop ? `but at ${time(stop.from.tick)} ${formatPeriod(stop, wording)}` : 'and is lost without a restart'}`;
    }
  }
}

function formatFaults(run: WatchedRun, { host, write: { call, end = call } }: Disagreement): string {
  const wording = createWording(run.scenario);
  const { name, time } = wording;
  const format = (period: Period): string =>
    `${formatPeriod(period, wording)} (at ${time(period.from.tick)}${period.to && period.to !== period.from ? `, until ${time(period.to.tick)}` : ''})`;
  const sender = findServer(end.event) ?? hostNumber(call.event.node, run.scenario.hosts.length);
  // A fault of the network may hit the link to this host, whichever side it names.
  const begun = joinPeriods(listPeriods(run)).filter(
    ({ condition, hosts, from }) =>
      condition !== 'leading' &&
      !isLatency(run.events[from.eventIndex]) &&
      from.tick <= end.event.tick + REPLICATION_MS &&
      (hosts.length === 0 || hosts.includes(host) || hosts.includes(sender) || condition === 'cut-off'),
  );
  const active = begun.filter(({ to }) => (to?.tick ?? Infinity) >= call.event.tick);
  if (active.length > 0)
    return `The fault during that write: ${joinWithAnd(active.slice(-MAX_NAMED_FAULTS).map(format))}`;
  const last = begun.at(-1);
  return `During that write, ${name(host)} had no fault${last ? `; the last fault before it: ${format(last)}` : ''}`;
}

/** Even the row without faults has latency. */
function isLatency(event: TraceEvent | undefined): boolean {
  return event?.kind === 'fault-installed' && event.name === 'latency';
}
