/**
 * Says where keys belong, by the definition of the ring. It shares only the hash functions with the node, so that a
 * bug in `node/ring` cannot confirm itself. It is written to be plainly right, and not to be fast.
 */

import type { Key, NodeId } from '../../base/model/ids.ts';
import type { HostPlan } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { keyPosition, type RingPosition, tokenPosition } from '../node/core/ring/position.ts';
import type { Settings } from '../node/settings.ts';

interface Token extends RingPosition {
  readonly owner: NodeId;
  readonly zone: string | undefined;
}

const RING_LENGTH = 0x1_0000_0000;

export class Placement {
  readonly #tokens: Token[] = [];
  readonly #replicaCount: number;
  readonly #zoneCount: number;

  constructor(
    members: readonly number[],
    hosts: readonly Pick<HostPlan, 'zone' | 'weight'>[],
    { replicas, tokensPerNode }: Pick<Settings, 'replicas' | 'tokensPerNode'>,
  ) {
    const zones = new Set<string | undefined>();
    for (const owner of members as readonly NodeId[]) {
      const { zone, weight = 1 } = hosts[hostNumber(owner, hosts.length) - 1] ?? {};
      zones.add(zone);
      for (let index = 0; index < tokensPerNode * weight; index += 1) {
        const { high, low } = tokenPosition(owner, index);
        this.#tokens.push({ high, low, owner, zone });
      }
    }
    this.#tokens.sort((a, b) => comparePositions(a, b) || a.owner - b.owner);
    this.#replicaCount = Math.min(replicas, new Set(members).size);
    this.#zoneCount = zones.size;
  }

  /** Goes clockwise from the key, and takes first one node of each zone, and then any other nodes. */
  getReplicas(key: Key): readonly NodeId[] {
    const first = this.#countTokensBefore(keyPosition(key));
    const chosen: Token[] = [];
    const choose = (count: number, distinct: 'zone' | 'owner'): void => {
      for (let index = first; chosen.length < count; index += 1) {
        const token = this.#tokens[index % this.#tokens.length] as Token;
        if (chosen.every((other) => other[distinct] !== token[distinct])) chosen.push(token);
      }
    };
    choose(Math.min(this.#zoneCount, this.#replicaCount), 'zone');
    choose(this.#replicaCount, 'owner');
    return chosen.map(({ owner }) => owner);
  }

  /** Returns the largest part of the ring of which one node is the PRIMARY. */
  getLargestShare(): number {
    const lengths = new Map<NodeId, number>();
    let start = (this.#tokens.at(-1)?.high ?? 0) - RING_LENGTH;
    for (const { owner, high } of this.#tokens) {
      lengths.set(owner, (lengths.get(owner) ?? 0) + high - start);
      start = high;
    }
    return Math.max(0, ...lengths.values()) / RING_LENGTH;
  }

  #countTokensBefore(position: RingPosition): number {
    let [least, most] = [0, this.#tokens.length];
    while (least < most) {
      const middle = (least + most) >>> 1;
      if (comparePositions(this.#tokens[middle] as Token, position) < 0) least = middle + 1;
      else most = middle;
    }
    return least;
  }
}

function comparePositions(a: RingPosition, b: RingPosition): number {
  return (a.high >>> 0) - (b.high >>> 0) || (a.low >>> 0) - (b.low >>> 0);
}
