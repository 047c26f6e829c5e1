/** Writes enough new keys to reach every shard, and offers some of them to every host. */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { mapTogether, type Script } from '../../../base/lib/script.ts';
import type { KeyReadBack } from '../../../check/recovery/read-back.ts';
import { Members } from '../../../scenario/members.ts';
import { listServerHosts, type Scenario } from '../../../scenario/scenario.ts';
import type { ClusterClient } from '../../../sim/clients/cluster-client.ts';

/** A shard with one host's share of randomly placed keys is missed with a chance below e^-4, or 2 %. */
export const KEYS_PER_HOST = 4;

export function countCoveringKeys(scenario: Scenario): number {
  return scenario.system ? KEYS_PER_HOST * listServerHosts(scenario).length : 1;
}

/** The oldest keys have been through the most faults. */
export function chooseOldKeys(keys: readonly KeyReadBack[]): readonly string[] {
  return keys.flatMap(({ key, isStored }) => (isStored ? [key] : [])).slice(0, KEYS_PER_HOST);
}

export class CoveringWrites {
  readonly #client: ClusterClient;
  readonly #clientCount: number;
  readonly #minHosts: number;
  /** They may be members, and then may be the only ones that accept some key. */
  readonly #doubtfulHosts: readonly number[];
  readonly #acceptingHosts = new Set<number>();
  #pendingKeys: readonly (string | undefined)[];

  /** @param oldKeys are written in place of new ones, at whichever hosts accept them */
  constructor(
    scenario: Scenario,
    client: ClusterClient,
    oldKeys?: readonly string[],
    members = new Members(scenario),
  ) {
    const usual = scenario.system?.findNorm(scenario);
    const norm = usual && members.scale(usual);
    this.#doubtfulHosts = norm?.writing === 1 ? members.listTargets('unknown') : [];
    this.#client = client;
    this.#clientCount = must(scenario.workload, 'a workload').clients;
    this.#minHosts = oldKeys === undefined ? (norm?.writing ?? 1) : 0;
    this.#pendingKeys =
      oldKeys ?? (norm === undefined ? [undefined] : client.nameNewKeys(countCoveringKeys(scenario)));
  }

  /** The keys that no host has accepted yet. */
  get refusedKeys(): readonly string[] {
    return this.#pendingKeys.flatMap((key) => key ?? []);
  }

  /** Returns whether each key has been accepted by now, and by enough hosts. While none is, it tries only one. */
  *attempt(hosts: readonly number[]): Script<boolean> {
    const [first, ...others] = this.#pendingKeys;
    if (this.#pendingKeys.length > 0) {
      if (!(yield* this.#write(1, hosts, first))) {
        this.#pendingKeys = [...others, first];
        return false;
      }
      const results = yield* mapTogether(others, this.#clientCount, (key, client, index) =>
        this.#write(client, rotate(hosts, index + 1), key),
      );
      this.#pendingKeys = others.filter((_, index) => !results[index]);
    }
    for (const host of hosts)
      if (this.#acceptingHosts.size < this.#minHosts && !this.#acceptingHosts.has(host))
        yield* this.#write(1, [host], undefined);
    return this.#pendingKeys.length === 0 && this.#acceptingHosts.size >= this.#minHosts;
  }

  *#write(client: number, hosts: readonly number[], key: string | undefined): Script<boolean> {
    for (const host of [...hosts, ...this.#doubtfulHosts])
      if (yield* this.#client.write({ client, host }, key)) {
        this.#acceptingHosts.add(host);
        return true;
      }
    return false;
  }
}
