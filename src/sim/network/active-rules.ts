import { assert } from '../../lib/assert.ts';
import { draw, scale } from '../../lib/random.ts';
import type { LinkFault } from '../../scenario/faults/link-faults.ts';
import { getLinkFault } from '../../scenario/faults/link-faults.ts';
import type { LinkDraws, LinkSet, PacketRule, RuleStage } from '../../scenario/faults/links/link-rule.ts';
import { RULE_STAGES } from '../../scenario/faults/links/link-rule.ts';
import { hostNumber } from '../identity.ts';
import type { RandomStreams } from '../random-streams.ts';
import { openLatency } from './latency-shape.ts';
import { RandomShare } from './random-share.ts';

/** Fault number of rules that are always active. */
export const PERMANENT = -1;

/**
 * Decides about each packet, for one fault. Its random choices depend on the identity of the packet and on
 * streams of this installation only, never on other rules or packets.
 */
interface LinkRule {
  readonly stage: RuleStage;
  /** Number of the installation. */
  readonly fault: number;
  readonly judge: PacketRule;
}

/** The active rules in order: by stage, then by installation. */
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
    const earlier = this.#rules.filter((other) => RULE_STAGES.indexOf(other.stage) <= stageIndex);
    const later = this.#rules.filter((other) => RULE_STAGES.indexOf(other.stage) > stageIndex);
    this.#set([...earlier, rule, ...later]);
  }

  remove(fault: number): void {
    this.#set(this.#rules.filter((rule) => rule.fault !== fault));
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

/** Creates the rule of a fault among hosts 1 … `hosts`. */
export function createLinkRule(
  random: RandomStreams,
  fault: number,
  linkFault: LinkFault,
  hosts: number,
): LinkRule {
  assert(Number.isSafeInteger(fault) && fault >= 0, `not the number of a fault: ${fault}`);
  const kind = getLinkFault(linkFault);
  const stage = kind.stage(linkFault);
  const judge = kind.createRule(linkFault, openDraws(random, `network/fault/${fault}/${stage}`, hosts));
  if (!('links' in linkFault)) return { stage, fault, judge };
  const links = new LinkMask(linkFault.links, hosts);
  return { stage, fault, judge: (packet) => (links.covers(packet.from, packet.to) ? judge(packet) : 'pass') };
}

/** @param name prefix of the rule's random streams, as a path */
function openDraws(random: RandomStreams, name: string, hosts: number): LinkDraws {
  return {
    hosts,
    getHost: (identity) => hostNumber(identity, hosts),
    share: (ratio) => {
      const share = new RandomShare(random.openStream(name), ratio);
      return (packet) => share.includes(packet);
    },
    integerUpTo: (max) => {
      const stream = random.openStream(`${name}/by`);
      return ({ from, to, sentAt, indexInTick }) =>
        1 + scale(draw(stream, from, to, sentAt, indexInTick), max);
    },
    latency: (shape) => openLatency(shape, random, name),
  };
}

/** A set of directed links between hosts 1 … `hosts`, as two bitmaps by host number. */
class LinkMask {
  readonly #hosts: number;
  readonly #from: Uint8Array | undefined;
  readonly #to: Uint8Array | undefined;

  constructor(links: LinkSet, hosts: number) {
    this.#hosts = hosts;
    this.#from = createBitmap(links.from, hosts);
    this.#to = createBitmap(links.to, hosts);
  }

  /** Whether the set contains the link between the hosts of two nodes. */
  covers(from: number, to: number): boolean {
    return this.#has(this.#from, from) && this.#has(this.#to, to);
  }

  #has(hosts: Uint8Array | undefined, node: number): boolean {
    return hosts === undefined || hosts[hostNumber(node, this.#hosts)] === 1;
  }
}

function createBitmap(members: readonly number[] | undefined, hosts: number): Uint8Array | undefined {
  if (members === undefined) return undefined;
  const bits = new Uint8Array(hosts + 1);
  for (const host of members) {
    assert(Number.isInteger(host) && host >= 1 && host <= hosts, `no host ${host} among ${hosts}`);
    bits[host] = 1;
  }
  return bits;
}
