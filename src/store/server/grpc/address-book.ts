import type { NodeId } from '../../../base/model/ids.ts';

/** The address of a node during one incarnation (one boot of that node). */
export interface Address {
  readonly node: NodeId;
  readonly incarnation: number;
  /** host:port */
  readonly address: string;
}

/**
 * Maps node IDs to network addresses. The mesh fills it from what peers announce. The address of the highest
 * incarnation wins, so announcements can arrive in any order.
 */
export class AddressBook {
  readonly #addresses = new Map<NodeId, Address>();

  constructor(addresses: Iterable<Address>) {
    for (const address of addresses) this.#addresses.set(address.node, address);
  }

  /** Returns all addresses, sorted by node ID. */
  all(): readonly Address[] {
    return [...this.#addresses.values()].sort((a, b) => a.node - b.node);
  }

  get(node: NodeId): Address | undefined {
    return this.#addresses.get(node);
  }

  /** Stores the address and returns true, unless one of the same or a later incarnation is known. */
  add(address: Address): boolean {
    const existing = this.#addresses.get(address.node);
    if (existing !== undefined && existing.incarnation >= address.incarnation) return false;
    this.#addresses.set(address.node, address);
    return true;
  }

  /** Removes a node's address. Called when a different node turns out to be listening there. */
  forget(node: NodeId): void {
    this.#addresses.delete(node);
  }
}
