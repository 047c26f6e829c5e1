/** Puts a disagreement into words: which host lacks which write, why, and which fault it had then. */

import { must } from '../../../base/lib/assert.ts';
import { joinWithAnd } from '../../../base/lib/words.ts';
import { formatAccessValue } from '../../../check/recovery/checkers.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listServerHosts } from '../../../sim/scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { createWording } from '../../run/create-wording.ts';
import type { Stop } from '../steps/line.ts';
import { locateEvent } from './accesses.ts';
import type { Disagreement, Receipt } from './disagreement.ts';
import { findReplyStop } from './follow-messages.ts';
import { formatPeriod, joinPeriods, listPeriods, type Period } from './periods.ts';
import type { WatchedRun } from './sighting.ts';
import type { RankedStep } from './tell-trail.ts';

const OUTCOME_WORDS = { ok: '', unknown: 'unacknowledged ', failed: 'refused ' };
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

/** The stacks of healthy hosts would mislead. */
export function withRolesOf(host: number, { stops = [], ...step }: RankedStep): RankedStep {
  const keepsRole = (stop: Stop): boolean => stop.host === host && stop.role !== 'read';
  return { ...step, stops: stops.map((stop) => (keepsRole(stop) ? stop : { ...stop, role: undefined })) };
}

function formatDisagreement(run: WatchedRun, disagreement: Disagreement): string {
  const { name, time } = createWording(run.scenario);
  const { host, write, hasLaterWrites } = disagreement;
  const what = `the ${OUTCOME_WORDS[write.outcome]}${write.value === null ? 'deletion of' : 'write to'} ${write.key}`;
  const later = hasLaterWrites ? ', although it has later writes' : '';
  return sanitize(
    `${name(host)} lacks ${what} of ${time(write.call.event.tick)}${later}: ${formatMiss(run, disagreement)}. ${formatFaults(run, disagreement)}`,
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
      return `it received that value ${formatReceipt(miss.receipt)}, and ${formatAccessValue(read)} ${formatReceipt(miss.other)}, and kept the one that came ${miss.other.eventIndex > miss.receipt.eventIndex ? 'last' : 'first'}`;
    case 'lost': {
      const { hadTick, removal, stop } = miss;
      const had = `it had the value at ${time(hadTick)}`;
      if (removal && removal.kind !== 'sent')
        return `${had}, but at ${time(removal.tick)} ${removal.kind === 'dropped' ? `a power failure drops it from ${removal.path}` : `${removal.path} is ${removal.kind}`}`;
      return `${had}, ${stop ? `but at ${time(stop.from.tick)} ${formatPeriod(stop, wording)}` : 'and lost it without a restart'}`;
    }
  }
}

function formatFaults(run: WatchedRun, { host, write: { call, end = call } }: Disagreement): string {
  const wording = createWording(run.scenario);
  const { name, time } = wording;
  const format = (period: Period): string =>
    `${formatPeriod(period, wording)} (at ${time(period.from.tick)}${period.to && period.to !== period.from ? `, until ${time(period.to.tick)}` : ''})`;
  // A fault of the network may hit the link to this host, whichever side it names.
  const begun = joinPeriods(listPeriods(run)).filter(
    ({ condition, hosts, from }) =>
      condition !== 'leading' &&
      from.tick <= end.event.tick + REPLICATION_MS &&
      (hosts.length === 0 || hosts.includes(host) || condition === 'cut-off'),
  );
  const active = begun.filter(({ to }) => (to?.tick ?? Infinity) >= call.event.tick);
  if (active.length > 0)
    return `The fault at that write: ${joinWithAnd(active.slice(-MAX_NAMED_FAULTS).map(format))}`;
  const last = begun.at(-1);
  return `At that write, ${name(host)} had no fault${last ? `; the last one before: ${format(last)}` : ''}`;
}
