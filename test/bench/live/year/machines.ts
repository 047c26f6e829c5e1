import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Client } from '../../../../src/cluster/client/client.ts';
import type { FaultCommand } from '../../../../src/cluster/server/fault-injection/fault-injection.ts';
import { Running } from '../../../cluster/server/running.ts';
import { until } from '../../../until.ts';
import { residentBytes } from '../contestant.ts';
import type { Certificates } from './certificates.ts';

/** The five machines of a cluster: each has an address and a disk, and runs one node. */
export class Machines {
  readonly addresses: readonly string[];
  readonly #folder: string;
  readonly #certificates: Certificates;
  readonly #nodes: (Running | undefined)[];

  constructor(folder: string, firstPort: number, count: number, certificates: Certificates) {
    this.#folder = folder;
    this.#certificates = certificates;
    this.addresses = Array.from({ length: count }, (_, machine) => `127.0.0.1:${firstPort + machine}`);
    this.#nodes = this.addresses.map(() => undefined);
  }

  /** @param isFirst the node begins the cluster */
  async start(machine: number, program: string, isFirst = false): Promise<void> {
    const { ca, cert, key } = this.#certificates;
    const address = this.addresses[machine] ?? '';
    const others = this.addresses.filter((other) => other !== address).join();
    const args = ['serve', '--listen', address, '--data', this.#disk(machine)];
    const tls = ['--tls-cert', cert, '--tls-key', key, '--tls-ca', ca];
    const joinArgs = isFirst ? ['--replicas', '3'] : ['--join', others];
    const node = new Running([...args, ...tls, ...joinArgs], { ORRERY_DRILL: '{}' }, program);
    this.#nodes[machine] = node;
    await node.says('listening');
  }

  async stop(machine: number, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await this.#nodes[machine]?.stop(signal);
  }

  /** Resolves when a node has left the ring and ended by itself. */
  async waitForExit(machine: number): Promise<void> {
    await this.#nodes[machine]?.ended;
  }

  loseDisk(machine: number): void {
    rmSync(this.#disk(machine), { recursive: true, force: true });
  }

  injectFault(machine: number, fault: FaultCommand): void {
    this.#nodes[machine]?.process.send?.(fault);
  }

  /** Resolves when a node can serve, as operators wait before they restart the next one. */
  async waitUntilReady(machine: number): Promise<void> {
    const [address = ''] = this.addresses.slice(machine);
    const client = this.#certificates.createClient([address]);
    await until(`${address} to be ready`, async () => {
      const reply = await client.ask('GET', '/ready').catch(() => undefined);
      return reply?.status === 200 ? true : undefined;
    });
    await client.close();
  }

  /** Resolves when every machine owns a part of the ring, and no change of the ring is pending. */
  async waitForWholeRing(client: Client): Promise<void> {
    await until('the whole ring', async () => {
      const { members, pending } = await readRing(client);
      const owners = new Set(members.map(({ address }) => address));
      const isWhole = pending === null && members.length === this.addresses.length;
      return isWhole && this.addresses.every((address) => owners.has(address)) ? true : undefined;
    });
  }

  /** The number of the node that runs on a machine. */
  async findNodeNumber(machine: number, client: Client): Promise<number> {
    const address = this.addresses[machine];
    return until(`the number of ${address}`, async () => {
      const { members } = await readRing(client);
      return members.find((member) => member.address === address)?.node_id;
    });
  }

  /** Resident memory of each node. Unit: bytes; NaN while it is down. */
  readMemory(): readonly number[] {
    return this.#nodes.map((node) => residentBytes(node?.process.pid ?? 0));
  }

  async stopAll(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node?.stop('SIGKILL')));
  }

  #disk(machine: number): string {
    return join(this.#folder, `n${machine + 1}`);
  }
}

interface Ring {
  readonly members: readonly { readonly node_id: number; readonly address: string }[];
  readonly pending?: unknown;
}

async function readRing(client: Client): Promise<Ring> {
  const reply = await client.ask('GET', '/ring').catch(() => undefined);
  return reply?.status === 200 ? (reply.body as Ring) : { members: [] };
}
