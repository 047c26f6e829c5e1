import { openStream } from '../../../../src/base/lib/random.ts';
import { type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { type Tick, tick } from '../../../../src/base/model/time.ts';
import { Identity } from '../../../../src/store/node/identity/identity.ts';
import { toProcessEntry } from '../../../../src/store/node/identity/process-entry.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { epochOf } from '../ownership/epochs.ts';
import { RecordedEffects, sends } from '../recorded-effects.ts';

/** A message under way, to whichever process runs as the node `to`. */
export interface Packet {
  readonly from: Process;
  readonly to: NodeId;
  readonly message: Message;
}

/** One process that claims to be a node, with a disk but no network. */
export class Process {
  readonly id: NodeId;
  readonly name: number;
  /** All entries that it has appended; those from index `durable` on are lost with the process. */
  readonly log: LogEntry[];
  durable: number;
  now: Tick = tick(0);
  readonly identity: Identity;
  readonly #effects = new RecordedEffects();

  constructor(id: number, name: number, log: readonly LogEntry[]) {
    this.id = nodeId(id);
    this.name = name;
    this.log = [...log];
    this.durable = log.length;
    this.identity = new Identity(
      {
        id: this.id,
        incarnation: 1,
        introducers: [],
        settings: DRILL,
        openStream: (stream) => openStream(1, stream),
        recovered: { entries: log, nextIndex: log.length },
      },
      name,
      tick(0),
    );
    this.identity.claim.logIdentity(this.#effects);
    this.identity.claim.sendClaim(this.#effects);
  }

  get isGranted(): boolean {
    return this.identity.claim.isGranted(this.now);
  }

  ask(): readonly Packet[] {
    this.identity.claim.sendClaim(this.#effects);
    return this.#take();
  }

  /** @param isUp whether another process is up that runs as the sender's node */
  receive({ from, message }: Packet, isUp = false): readonly Packet[] {
    if (message.kind === 'claim' || message.kind === 'claimed')
      this.identity.receive(from.id, message, isUp, this.now, this.#effects);
    return this.#take();
  }

  /** Stores one entry, as a granted process does, and reports the length of its log. */
  storeAndReport(): readonly Packet[] {
    this.identity.log.append({ kind: 'counter', counter: 7 }, this.#effects);
    this.sync();
    this.identity.claim.reportLogLength(this.#effects);
    return this.#take();
  }

  /** Makes all appended entries durable. */
  sync(): readonly Packet[] {
    const letters = this.#take();
    this.durable = this.log.length;
    this.identity.log.markDurable(this.durable - 1, this.#effects);
    return [...letters, ...this.#take()];
  }

  #take(): readonly Packet[] {
    const effects = this.#effects.take();
    for (const effect of effects) if (effect.kind === 'append') this.log.push(effect.entry);
    return sends(effects).map(({ to, message }) => ({ from: this, to, message }));
  }
}

/** The log of one of the owners of a ring, which was granted as incarnation 1 and has stored something. */
export function logOf(owners: readonly number[], id: number): readonly LogEntry[] {
  const names = owners.map((owner) => toProcessEntry(nodeId(owner), { incarnation: 1, nonce: owner }));
  const epoch: LogEntry = { kind: 'epoch', epoch: epochOf(1, owners), anew: false };
  return [
    epoch,
    ...names.filter((_, nth) => owners[nth] !== id),
    ...names.filter((_, nth) => owners[nth] === id),
    { kind: 'counter', counter: 1 },
  ];
}
