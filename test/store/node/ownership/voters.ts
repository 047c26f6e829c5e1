import { must } from '../../../../src/base/lib/assert.ts';
import { openStream } from '../../../../src/base/lib/random.ts';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import { WriteAheadLog } from '../../../../src/store/node/durability/write-ahead-log.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';
import {
  EpochConsensus,
  type EpochConsensusMessage,
} from '../../../../src/store/node/ownership/epoch-consensus.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { RecordedEffects } from '../recorded-effects.ts';

interface Packet {
  readonly from: number;
  readonly to: number;
  readonly message: EpochConsensusMessage;
}

/** One step of the test: a step of a voter, or the delivery or loss of a packet. */
export interface VoterStep {
  readonly kind: 'propose' | 'deliver' | 'repeat' | 'lose' | 'sync' | 'restart';
  readonly nth: number;
}

/** One owner: its consensus in this incarnation, and its disk. */
class Voter {
  readonly id: number;
  readonly effects = new RecordedEffects();
  readonly consensus: EpochConsensus;
  readonly #incarnation: number;
  readonly #disk: LogEntry[];
  readonly #written: LogEntry[] = [];
  readonly #log: WriteAheadLog;

  constructor(id: number, incarnation = 1, disk: LogEntry[] = []) {
    this.id = id;
    this.#incarnation = incarnation;
    this.#disk = disk;
    this.#log = new WriteAheadLog({ entries: [...disk], nextIndex: disk.length }, DRILL);
    this.consensus = new EpochConsensus({
      id: nodeId(id),
      incarnation,
      intervalTicks: ticks(1),
      log: this.#log,
      random: openStream(1, `n${id}`),
    });
  }

  /** The next incarnation, which finds only what was durable. */
  restarted(): Voter {
    return new Voter(this.id, this.#incarnation + 1, this.#disk);
  }

  sync(): void {
    this.#disk.push(...this.#written.splice(0));
    this.#log.markDurable(this.#disk.length - 1, this.effects);
  }

  /**
   * Removes and returns the messages that the voter sends now. Those that need a durable entry wait for `sync`.
   */
  takeSent(): readonly Packet[] {
    const packets: Packet[] = [];
    for (const effect of this.effects.take()) {
      if (effect.kind === 'append') this.#written.push(effect.entry);
      if (effect.kind === 'send' && isVote(effect.message))
        packets.push({ from: this.id, to: effect.to, message: effect.message });
    }
    return packets;
  }
}

/**
 * Owners that vote on the next epoch, each with a proposal of its own. The test controls their network and
 * disks.
 */
export class Voters {
  /** All epochs that some proposer took for decided, in order. */
  readonly decided: Epoch[] = [];
  readonly #voters: Voter[];
  readonly #proposalOf: (voter: number) => Epoch;
  #packets: Packet[] = [];

  constructor(count: number, proposalOf: (voter: number) => Epoch) {
    this.#voters = Array.from({ length: count }, (_, index) => new Voter(index + 1));
    this.#proposalOf = proposalOf;
  }

  playStep({ kind, nth }: VoterStep): void {
    if (kind === 'deliver' || kind === 'repeat' || kind === 'lose') {
      const packet = this.#packets[nth % Math.max(1, this.#packets.length)];
      if (packet === undefined) return;
      if (kind !== 'repeat') this.#packets = this.#packets.filter((one) => one !== packet);
      if (kind !== 'lose') this.#deliver(packet);
      return;
    }
    const place = nth % this.#voters.length;
    const voter = must(this.#voters[place], 'voter');
    if (kind === 'sync') voter.sync();
    else if (kind === 'restart') this.#voters[place] = voter.restarted();
    else {
      const ids = this.#voters.map(({ id }) => nodeId(id));
      voter.consensus.propose(this.#proposalOf(voter.id), ids, [], tick(1), voter.effects);
    }
    this.#packets.push(...voter.takeSent());
  }

  /** One node proposes; every message arrives once and in order, and every write is durable at once. */
  proposeUndisturbed(proposer: number): void {
    this.#packets = [];
    this.playStep({ kind: 'propose', nth: proposer });
    for (let packet = this.#packets.shift(); packet !== undefined; packet = this.#packets.shift()) {
      this.#deliver(packet);
      this.playStep({ kind: 'sync', nth: packet.to - 1 });
    }
  }

  #deliver({ from, to, message }: Packet): void {
    const voter = must(this.#voters[to - 1], 'voter');
    const decided = voter.consensus.receive(nodeId(from), message, voter.effects);
    if (decided !== undefined) this.decided.push(decided);
    this.#packets.push(...voter.takeSent());
  }
}

function isVote(message: Message): message is EpochConsensusMessage {
  return ['prepare-epoch', 'epoch-promised', 'accept-epoch', 'epoch-accepted'].includes(message.kind);
}
