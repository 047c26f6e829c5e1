import { must } from '../../base/lib/assert.ts';
import type { NodeId } from '../../base/lib/numbers.ts';
import { findHost, getNodeName, listNodeNames } from '../../scenario/maelstrom/node-names.ts';
import type { HostPlan } from '../../scenario/scenario.ts';
import type { World } from '../../sim/world/world.ts';
import type { MaelstromNode } from './maelstrom-protocol.ts';

/** Translates between hosts and Maelstrom's node names: `n0` for a program, `lin-kv` for a service. */
export class HostNames {
  /** The names of the program nodes, without the services. */
  readonly nodes: readonly string[];
  readonly #world: World<MaelstromNode>;
  readonly #hosts: readonly HostPlan[];
  readonly #firstNode: number;

  constructor(hosts: readonly HostPlan[], world: World<MaelstromNode>, firstNode = 0) {
    this.#firstNode = firstNode;
    this.#hosts = hosts;
    this.#world = world;
    this.nodes = listNodeNames(hosts.filter(({ service }) => service === undefined).length, firstNode);
  }

  getName(host: number): string {
    return (
      must(this.#hosts[host - 1], 'host', host).service ??
      getNodeName(host, this.nodes.length, this.#firstNode)
    );
  }

  /** Returns the current node ID for a name, or undefined if the name is unknown. */
  findNode(name: string): NodeId | undefined {
    const host =
      findHost(name, this.nodes.length, this.#firstNode) ??
      this.#hosts.find(({ service }) => service === name)?.number;
    return host === undefined ? undefined : this.#world.host(host).nodeId;
  }
}
