/** The fault `packet`: one chosen packet is lost, late or duplicated. Shrinking and `explore` write these. */
import { assert } from '../../../lib/assert.ts';
import { formatTicks } from '../format-fault.ts';
import { linkFault } from './link-fault.ts';

/** The effect of a fault on a single packet. */
export type PacketEffect =
  | { readonly kind: 'lost' }
  | { readonly kind: 'twice' }
  /** It arrives this many ticks later. */
  | { readonly kind: 'late'; readonly by: number };

/**
 * Affects one packet: the `nth`, from 1, that host `from` sends to host `to` in tick `sentAt`. A duplicate is
 * another packet.
 */
export interface SinglePacket {
  readonly kind: 'packet';
  readonly from: number;
  readonly to: number;
  readonly sentAt: number;
  readonly nth: number;
  readonly effect: PacketEffect;
}

const STAGES = { lost: 'loss', twice: 'duplicate', late: 'reorder' } as const;
const DECISIONS = { lost: 'loss', twice: 'duplicate', late: 'pass' } as const;

export const packet = linkFault({
  kind: 'packet',
  meaning: 'a single packet is lost, late, or arrives twice',
  fields: ({
    withCheck,
    objectOf,
    host,
    requireOne,
    optional,
    described,
    duration,
    tick,
    integer,
    trueOnly,
  }) => {
    const packetFields = objectOf({
      from: described(host, 'the sender'),
      to: described(host, 'the receiver'),
      sent: described(tick, 'tick in which it is sent, after that of the fault'),
      nth: optional(integer(1, 1_000_000), 'which of the packets of this link and tick', 1),
      lost: optional(trueOnly, 'it is lost'),
      twice: optional(trueOnly, 'it arrives twice'),
      late: optional(duration, 'additional delay'),
    });
    const checkedFields = withCheck(packetFields, requireOne(['lost', 'twice', 'late']));
    return { packet: described(checkedFields, 'which packet, and what happens to it') };
  },
  check: ({ at, packet: { sent } }, reportMistake) => {
    if (sent <= at)
      reportMistake(['packet', 'sent'], 'the packet is sent before the fault begins', `after ${at}`);
  },
  createFault: ({ packet: { from, to, sent, nth, twice, late } }): SinglePacket => {
    const effect: PacketEffect =
      late === undefined ? { kind: twice ? 'twice' : 'lost' } : { kind: 'late', by: late };
    return { kind: 'packet', from, to, sentAt: sent, nth, effect };
  },
  formatEntry: ({ from, to, sentAt, nth, effect }) => {
    const effectField = effect.kind === 'late' ? { late: effect.by } : { [effect.kind]: true };
    const place = { from: `n${from}`, to: `n${to}`, sent: sentAt, ...(nth === 1 ? {} : { nth }) };
    return { packet: { ...place, ...effectField } };
  },
  stage: ({ effect }) => STAGES[effect.kind],
  createRule: ({ from, to, sentAt, nth, effect }, { getHost }) => {
    assert(Number.isInteger(nth) && nth >= 1, `packets of a link are counted from 1: ${nth}`);
    return (candidate) => {
      // `nth` counts from 1, and `indexInTick` from 0.
      if (candidate.sentAt !== sentAt || candidate.indexInTick !== nth - 1) return 'pass';
      if (getHost(candidate.from) !== from || getHost(candidate.to) !== to) return 'pass';
      if (effect.kind === 'late') candidate.extraDelay += effect.by;
      return DECISIONS[effect.kind];
    };
  },
  describe: ({ from, to, sentAt, nth, effect }, names) => {
    const subject = `packet ${nth} from ${names([from])} to ${names([to])} in tick ${sentAt}`;
    if (effect.kind === 'late') return `${subject} delayed by ${formatTicks(effect.by)}`;
    return `${subject} ${effect.kind === 'lost' ? 'lost' : 'delivered twice'}`;
  },
  canDelayHeartbeats: ({ effect }) => effect.kind !== 'twice',
  severity: (fault) =>
    fault.effect.kind === 'late'
      ? { current: fault.effect.by, reduceTo: (by) => ({ ...fault, effect: { kind: 'late', by } as const }) }
      : undefined,
  streamFault: 'a proxy of bytes knows no packets',
});
