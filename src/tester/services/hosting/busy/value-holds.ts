/**
 * Keeps one fresh value at a time half replicated. From the moment at which it first travels between two servers, each
 * packet that carries it arrives late. TCP keeps the order of its connection, and other connections go on.
 *
 * A value that returns to its first sender is probably the reply to a read. Holding that lets the next write overtake it.
 */

import type { Dice } from '../../../../base/lib/random.ts';
import type { Key } from '../../../../base/model/ids.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { createPattern } from '../../traffic/value-pattern.ts';

/** If so many writes have passed and no value was ever seen between servers, their traffic counts as opaque. */
const FRESH_WRITES = 12;

interface Write {
  readonly key: Key | undefined;
  readonly value: string | undefined;
  readonly pattern: RegExp | undefined;
  firstSender?: number;
  /** Whether it has travelled to a host that could have been made to wait. */
  hasHadTurn?: true;
}

interface Hold extends Write {
  readonly sender: number;
  readonly from: number;
  readonly ticks: number;
  /** The hosts that get the value at once, and those that have been made to wait. */
  readonly free: readonly number[];
  readonly waiting: Set<number>;
}

export class ValueHolds {
  /** For how long each host is to wait for a value. */
  readonly ticksByHost = new Map<number, number>();
  readonly #dice: Dice;
  readonly #onHold: (key: Key, until: number) => void;
  #fresh: readonly Write[] = [];
  #hasSeenValue = false;
  #hold: Hold | undefined;

  constructor(dice: Dice, onHold: (key: Key, until: number) => void) {
    this.#dice = dice;
    this.#onHold = onHold;
  }

  addWrite(key?: Key, value?: string): void {
    if (this.ticksByHost.size === 0) return;
    const pattern = value === undefined ? undefined : createPattern(value);
    this.#fresh = [{ key, value, pattern }, ...this.#fresh].slice(0, FRESH_WRITES);
  }

  /** Returns how many ticks a packet from another server has to wait. */
  delay(kernel: Kernel, sender: number, data: string, endTick: number): number {
    if (this.ticksByHost.size > 0) this.#beginHold(kernel, sender, data, endTick);
    const [hold, { host, now }] = [this.#hold, kernel];
    const ms = hold ? hold.from + hold.ticks - now : 0;
    if (!hold || ms <= 0 || hold.free.includes(host)) return 0;
    if (!hold.waiting.has(host) && this.ticksByHost.get(host) !== hold.ticks) return 0;
    if (hold.pattern ? data.search(hold.pattern) < 0 : sender !== hold.sender) return 0;
    const what = hold.pattern ? `with ${hold.value}` : `from ${kernel.names.getName(sender)}`;
    if (!hold.waiting.has(host)) kernel.record({ kind: 'withheld', ms, what });
    hold.waiting.add(host);
    return ms;
  }

  #beginHold({ host, now }: Kernel, sender: number, data: string, endTick: number): void {
    const carried = this.#fresh.filter(({ pattern }) => pattern && data.search(pattern) >= 0);
    this.#hasSeenValue ||= carried.length > 0;
    const isOpaque = !this.#hasSeenValue && this.#fresh.length === FRESH_WRITES;
    const unsent = (isOpaque ? this.#fresh : carried).filter(({ hasHadTurn }) => !hasHadTurn);
    for (const one of carried) one.firstSender ??= sender;
    const [write = carried.find(({ firstSender }) => firstSender === host)] = unsent;
    const ticks = this.ticksByHost.get(host);
    if (write === undefined || ticks === undefined) return;
    for (const one of unsent) one.hasHadTurn = true;
    // The rest between two holds lets all that has waited behind the first one pass.
    if ((this.#hold && now < this.#hold.from + 2 * this.#hold.ticks) || now + ticks > endTick) return;
    const isReply = write.firstSender === host;
    if (isReply && this.#dice.below(4) > 0) return;
    // The sender may only be a coordinator, which keeps no copy.
    const free = this.ticksByHost.size > 1 && !isReply ? this.#dice.pick([[sender], [sender, host]]) : [];
    this.#hold = {
      ...write,
      ...(isOpaque && { pattern: undefined }),
      sender,
      from: now,
      ticks,
      free,
      waiting: new Set(),
    };
    // Otherwise the writes go on, and can overtake this one or meet the held link.
    if (write.key && !isOpaque && !isReply && this.#dice.below(3) > 0) this.#onHold(write.key, now + ticks);
  }
}
