import type { NodeId } from '../../core/ids.ts';

/** The address of one incarnation of a node. */
export interface Address {
  readonly node: NodeId;
  readonly incarnation: number;
  /** host:port */
  readonly address: string;
}

/**
 * Addresses of all known nodes. Merging is independent of order, since the address of the latest incarnation
 * wins. An address belongs to one node at a time.
 */
export class AddressBook {
  readonly #addresses = new Map<NodeId, Address>();

  constructor(addresses: Iterable<Address>) {
    for (const address of addresses) this.#addresses.set(address.node, address);
  }

  /** Ascending by node. */
  all(): readonly Address[] {
    return [...this.#addresses.values()].sort((a, b) => a.node - b.node);
  }

  get(node: NodeId): Address | undefined {
    return this.#addresses.get(node);
  }

  /** @returns whether the address was new */
  add(address: Address): boolean {
    const existing = this.#addresses.get(address.node);
    if (existing !== undefined && existing.incarnation >= address.incarnation) return false;
    this.#addresses.set(address.node, address);
    return true;
  }

  /** Removes the address of a node, after another node has replied there. */
  forget(node: NodeId): void {
    this.#addresses.delete(node);
  }
}
