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
 *
 * A node is displaced once another one has been met at its address. It then has no address, but its entry is kept
 * while it owns a part of the ring, so that the other node can replace it.
 */
export class AddressBook {
  readonly #addresses = new Map<NodeId, Address>();
  /** The node that this process has last met at each address. */
  readonly #occupants = new Map<string, NodeId>();

  constructor(addresses: Iterable<Address>) {
    for (const address of addresses) this.#addresses.set(address.node, address);
  }

  /** Returns all entries, including those of displaced nodes, sorted by node ID. */
  all(): readonly Address[] {
    return [...this.#addresses.values()].sort((a, b) => a.node - b.node);
  }

  get(node: NodeId): Address | undefined {
    const entry = this.#addresses.get(node);
    return entry === undefined || this.#isDisplaced(entry) ? undefined : entry;
  }

  /** Returns the entries to announce to the peer at `address`. Only that peer hears whom it has displaced. */
  listFor(address: string): readonly Address[] {
    return this.all().filter((entry) => entry.address === address || !this.#isDisplaced(entry));
  }

  listDisplaced(address: string): readonly Address[] {
    return this.all().filter((entry) => entry.address === address && this.#isDisplaced(entry));
  }

  /** Stores the address and returns true, unless one of the same or a later incarnation is known. */
  add(address: Address): boolean {
    const existing = this.#addresses.get(address.node);
    if (existing !== undefined && existing.incarnation >= address.incarnation) return false;
    this.#addresses.set(address.node, address);
    return true;
  }

  /** Records that a node is at this address now, which displaces any other node that is listed there. */
  setOccupant({ node, address }: Pick<Address, 'node' | 'address'>): void {
    // A displaced node is back. Without a disk its incarnation starts again, so the old entry must not prevail.
    if (this.get(node) === undefined) this.#addresses.delete(node);
    this.#occupants.set(address, node);
  }

  forgetDisplaced(isObsolete: (node: NodeId) => boolean): void {
    for (const entry of this.all())
      if (this.#isDisplaced(entry) && isObsolete(entry.node)) this.#addresses.delete(entry.node);
  }

  #isDisplaced({ node, address }: Address): boolean {
    return (this.#occupants.get(address) ?? node) !== node;
  }
}
