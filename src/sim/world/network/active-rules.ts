import { assert } from '../../../base/lib/assert.ts';
import type { LinkFault } from '../../acts/link-fault.ts';
import { hostNumber } from '../node-ids.ts';
import type { RandomStreams } from '../random-streams.ts';
import { createPacketRule, getStage } from './fault-rules.ts';
import { type PacketRule, RULE_STAGES, type RuleStage } from './link-rule.ts';

/** The fault ID of the network's built-in rules (base loss and latency), which are never removed. */
export const PERMANENT = -1;

/**
 * An installed network fault, as a per-packet decision function. Its random choices depend only on the
 * packet's identity and the fault's own random streams, never on other rules or packets.
 */
interface LinkRule {
  /** Where the rule runs in the pipeline: for example, `loss` comes before `latency`. */
  readonly stage: RuleStage;
  /** The ID under which the fault was installed, or `PERMANENT`. */
  readonly faultId: number;
  readonly decide: PacketRule;
  readonly needsBytes?: boolean;
}

/** The rules that `Network` applies to each packet, sorted by stage (see `RULE_STAGES`), then by installation order. */
export class ActiveRules {
  /** Read-only for callers. */
  rules: readonly LinkRule[] = [];
  /** Whether any rule besides the permanent ones is active. Read-only for callers. */
  hasFaults = false;

  add(rule: LinkRule): void {
    assert(
      rule.faultId === PERMANENT || this.rules.every((other) => other.faultId !== rule.faultId),
      `fault ${rule.faultId} is installed already`,
    );
    // The sort is stable, so the new rule ends up last in its stage.
    this.#set(
      [...this.rules, rule].sort((a, b) => RULE_STAGES.indexOf(a.stage) - RULE_STAGES.indexOf(b.stage)),
    );
  }

  remove(faultId: number): void {
    this.#set(this.rules.filter((rule) => rule.faultId !== faultId));
  }

  /** Removes all rules except the permanent ones. */
  clear(): void {
    this.#set(this.rules.filter((rule) => rule.faultId === PERMANENT));
  }

  #set(rules: readonly LinkRule[]): void {
    this.rules = rules;
    this.hasFaults = rules.some((rule) => rule.faultId !== PERMANENT);
  }
}

/** Builds the rule for `linkFault`, restricted to the links that it names. `faultId` selects its random streams. */
export function createLinkRule(
  random: RandomStreams,
  faultId: number,
  linkFault: LinkFault,
  hostCount: number,
): LinkRule {
  assert(Number.isSafeInteger(faultId) && faultId >= 0, 'invalid fault ID:', faultId);
  const stage = getStage(linkFault);
  const decide = createPacketRule(linkFault, hostCount, random, `network/fault/${faultId}/${stage}`);
  if (!('links' in linkFault)) return { stage, faultId, decide };
  const senders = createBitmap(linkFault.links.from, hostCount);
  const receivers = createBitmap(linkFault.links.to, hostCount);
  const decideOnLinks: PacketRule = (packet) =>
    hasNode(senders, packet.from, hostCount) && hasNode(receivers, packet.to, hostCount)
      ? decide(packet)
      : 'pass';
  return {
    stage,
    faultId,
    decide: decideOnLinks,
    needsBytes: linkFault.kind === 'bandwidth' && linkFault.bytesPerTick !== undefined,
  };
}

function hasNode(hostBitmap: Uint8Array | undefined, nodeId: number, hostCount: number): boolean {
  return hostBitmap === undefined || hostBitmap[hostNumber(nodeId, hostCount)] === 1;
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
