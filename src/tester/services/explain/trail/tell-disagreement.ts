/** Puts a disagreement into words: which host lacks which write, and what was seen of it there. */

import { must } from '../../../../base/lib/assert.ts';
import { formatAccessValue } from '../../../../check/recovery/checkers.ts';
import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import type { Stop } from '../../../../runner/explain/steps/line.ts';
import { createWording } from '../../../../runner/run/create-wording.ts';
import { listServerHosts } from '../../../../scenario/scenario.ts';
import { findServer } from '../../../../sim/trace/event.ts';
import { sanitize } from '../../../../sim/trace/format/name.ts';
import { locateEvent } from './accesses.ts';
import { formatRemoval } from './copies.ts';
import type { Disagreement, Receipt } from './disagreement.ts';
import { findReplyStop } from './follow-messages.ts';
import { formatPeriod } from './periods.ts';
import type { RankedStep } from './tell-trail.ts';

const OUTCOME_WORDS = { unknown: 'was never acknowledged', failed: 'was refused' };
const REST_WORDS = {
  nothing: ', and serves no value at all',
  'later-writes': ', although it has later writes',
};

/** The last step of a disagreement leads to the host that lacks the write, or to the only one that serves an unacknowledged write. */
export function tellConclusion(
  run: WatchedRun,
  { events }: TraceWitness,
  disagreement: Disagreement,
): RankedStep {
  const { write, holders, lacking, showing } = disagreement;
  const isHolderOdd = write.outcome !== 'ok' && holders.length < lacking.length;
  const read = (isHolderOdd && showing) || disagreement.read;
  const host = findServer(read.end?.event) ?? disagreement.host;
  const place = locateEvent(run, (read.end ?? read.call).event);
  const reply = findReplyStop(run, place);
  const atRead: Stop = { ...(reply?.host === host ? reply : { host, tick: place.tick }), role: 'read' };
  return {
    ...locateEvent(run, must(events.at(-1), 'a read')),
    text: formatDisagreement(run, disagreement),
    rank: 0,
    stops: [(write.outcome === 'ok' && findReceiptStop(disagreement)) || atRead],
  };
}

/** The stacks of healthy hosts, and of harmless steps, would mislead. */
export function withRolesOf(
  { host, miss, write }: Disagreement,
  { stops = [], ...step }: RankedStep,
): RankedStep {
  const keepsRole = (stop: Stop): boolean =>
    write.outcome === 'ok' &&
    miss.kind === 'lost' &&
    !miss.path &&
    stop.host === host &&
    stop.role !== 'read';
  return {
    ...step,
    stops: stops.map((stop) => (keepsRole(stop) ? stop : { ...stop, role: undefined, isLead: undefined })),
  };
}

function formatDisagreement(run: WatchedRun, disagreement: Disagreement): string {
  const { name, names, time } = createWording(run.scenario);
  const { host, write, holders, lacking, rest } = disagreement;
  const what = `the ${write.value === null ? 'deletion of' : 'write to'} ${write.key} of ${time(write.call.event.tick)}`;
  const others = [...new Set(lacking.flatMap(({ end }) => findServer(end?.event) ?? []))];
  // Such a write may take effect or not, so neither side is wrong by itself.
  return sanitize(
    write.outcome === 'ok'
      ? `${name(host)} lacks ${what}${rest ? REST_WORDS[rest] : ''}: ${formatMiss(run, disagreement)}`
      : `${what} ${OUTCOME_WORDS[write.outcome]}; it is served by ${names([...new Set(holders)])}, and not by ${names(others)}`,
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
        return `${had}, and last in ${path}, but the host does not serve it${stop ? ' after a restart' : ' any more'}`;
      if (removal && removal.kind !== 'sent')
        return `${had}, but at ${time(removal.tick)} ${formatRemoval(removal)}`;
      return `${had}, ${stop ? `but at ${time(stop.from.tick)} ${formatPeriod(stop, wording)}` : 'and is lost without a restart'}`;
    }
  }
}
