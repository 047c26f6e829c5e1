import { assert } from '../../lib/assert.ts';
import { draw, scale } from '../../lib/random.ts';
import type { LinkFault } from '../../scenario/faults/link-faults.ts';
import { getLinkFault } from '../../scenario/faults/link-faults.ts';
import type { LinkSet, PacketRule, RuleContext, RuleStage } from '../../scenario/faults/links/link-rule.ts';
import { RULE_STAGES } from '../../scenario/faults/links/link-rule.ts';
import { hostNumber } from '../node-ids.ts';
import type { RandomStreams } from '../random-streams.ts';
import { openLatency } from './latency-shape.ts';
import { RandomShare } from './random-share.ts';

/** The fault number of the network's built-in rules (base loss and latency), which are never removed. */
export const PERMANENT = -1;

/**
 * An installed network fault, as a per-packet decision function. Its random choices depend only on the
 * packet's identity and the fault's own random streams, never on other rules or packets.
 */
interface LinkRule {
  readonly stage: RuleStage;
  /** The number under which the fault was installed, or `PERMANENT`. */
  readonly fault: number;
  readonly decide: PacketRule;
}

/** The rules that `Network` applies to each packet, sorted by stage (see `RULE_STAGES`), then by installation order. */
export class ActiveRules {
  #rules: readonly LinkRule[] = [];
  #hasNoFaults = true;

  get rules(): readonly LinkRule[] {
    return this.#rules;
  }

  /** Whether only the permanent rules are active. */
  get hasNoFaults(): boolean {
    return this.#hasNoFaults;
  }

  add(rule: LinkRule): void {
    assert(
      rule.fault === PERMANENT || this.#rules.every((other) => other.fault !== rule.fault),
      `fault ${rule.fault} is installed already`,
    );
    const stageIndex = RULE_STAGES.indexOf(rule.stage);
    const rulesBefore = this.#rules.filter((other) => RULE_STAGES.indexOf(other.stage) <= stageIndex);
    const rulesAfter = this.#rules.filter((other) => RULE_STAGES.indexOf(other.stage) > stageIndex);
    this.#set([...rulesBefore, rule, ...rulesAfter]);
  }

  remove(faultNumber: number): void {
    this.#set(this.#rules.filter((rule) => rule.fault !== faultNumber));
  }

  /** Removes all rules except the permanent ones. */
  clear(): void {
    this.#set(this.#rules.filter((rule) => rule.fault === PERMANENT));
  }

  #set(rules: readonly LinkRule[]): void {
    this.#rules = rules;
    this.#hasNoFaults = rules.every((rule) => rule.fault === PERMANENT);
  }
}

/** Builds the rule for `linkFault`, restricted to the links that it names. `faultNumber` selects its random streams. */
export function createLinkRule(
  random: RandomStreams,
  faultNumber: number,
  linkFault: LinkFault,
  hostCount: number,
): LinkRule {
  assert(Number.isSafeInteger(faultNumber) && faultNumber >= 0, `not the number of a fault: ${faultNumber}`);
  const definition = getLinkFault(linkFault);
  const stage = definition.stage(linkFault);
  const decide = definition.createRule(
    linkFault,
    createRuleContext(random, `network/fault/${faultNumber}/${stage}`, hostCount),
  );
  if (!('links' in linkFault)) return { stage, fault: faultNumber, decide };
  const links = new LinkMask(linkFault.links, hostCount);
  return {
    stage,
    fault: faultNumber,
    decide: (packet) => (links.covers(packet.from, packet.to) ? decide(packet) : 'pass'),
  };
}

/** Creates the random sources for one rule. `streamName` is the path prefix of their streams. */
function createRuleContext(random: RandomStreams, streamName: string, hostCount: number): RuleContext {
  return {
    hostCount,
    getHost: (node) => hostNumber(node, hostCount),
    share: (ratio) => {
      const share = new RandomShare(random.openStream(streamName), ratio);
      return (packet) => share.includes(packet);
    },
    integerUpTo: (max) => {
      const stream = random.openStream(`${streamName}/by`);
      return ({ from, to, sentAt, indexInTick }) =>
        1 + scale(draw(stream, from, to, sentAt, indexInTick), max);
    },
    latency: (shape) => openLatency(shape, random, streamName),
  };
}

/** A set of directed links, stored as a bitmap of senders and one of receivers. An absent bitmap matches all hosts. */
class LinkMask {
  readonly #hostCount: number;
  readonly #from: Uint8Array | undefined;
  readonly #to: Uint8Array | undefined;

  constructor(links: LinkSet, hostCount: number) {
    this.#hostCount = hostCount;
    this.#from = createBitmap(links.from, hostCount);
    this.#to = createBitmap(links.to, hostCount);
  }

  /** Whether the set contains the link between the hosts of two nodes. */
  covers(from: number, to: number): boolean {
    return this.#has(this.#from, from) && this.#has(this.#to, to);
  }

  #has(bitmap: Uint8Array | undefined, node: number): boolean {
    return bitmap === undefined || bitmap[hostNumber(node, this.#hostCount)] === 1;
  }
}

/** Returns an array that is 1 at each of these host numbers, or undefined for all hosts. */
function createBitmap(hostNumbers: readonly number[] | undefined, hostCount: number): Uint8Array | undefined {
  if (hostNumbers === undefined) return undefined;
  const bits = new Uint8Array(hostCount + 1);
  for (const host of hostNumbers) {
    assert(Number.isInteger(host) && host >= 1 && host <= hostCount, `no host ${host} among ${hostCount}`);
    bits[host] = 1;
  }
  return bits;
}
