import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { NodeOptions } from '../node-options.ts';
import type { Epoch, Owner } from '../ownership/epoch.ts';
import { createFirstEpoch, isSameCluster, presentAndFutureOwners } from '../ownership/epoch.ts';
import type { Tick } from '../time.ts';
import type { ClaimVerdict, IdentityMessage, ProcessIdentity } from './identity-message.ts';
import { isSameProcess } from './identity-message.ts';
import { toProcessEntry } from './process-entry.ts';

type ClaimedMessage = Extract<IdentityMessage, { readonly kind: 'claimed' }>;

/**
 * The claim of this process to be the node that its disk names. The other owners of the ring decide: each of
 * them grants one process, and a majority is needed, so two processes cannot both be granted while the owners
 * are up. An owner that was silent for long is not needed; otherwise one dead machine and one restart would
 * stop a ring of three.
 */
export class Claim {
  readonly #options: NodeOptions;
  readonly #log: WriteAheadLog;
  /** The process that used this disk last; undefined if the disk names none. */
  readonly #predecessor: ProcessIdentity | undefined;
  /** Length of the log when this process started. */
  readonly #initialLogLength: number;
  readonly #startedAt: Tick;
  /** This process, as it claims to run as the node. */
  #process: ProcessIdentity;
  #relearns = false;
  #epoch: Epoch | undefined;
  readonly #verdicts = new Map<NodeId, { readonly verdict: ClaimVerdict; readonly receivedAt: Tick }>();

  constructor(options: NodeOptions, processNonce: number, log: WriteAheadLog, now: Tick) {
    const { id, incarnation, founders = [], settings } = options;
    this.#options = options;
    this.#log = log;
    this.#predecessor = log.state.processes.get(id);
    this.#initialLogLength = log.durableLength;
    this.#startedAt = now;
    this.#process = {
      incarnation: Math.max(incarnation, (this.#predecessor?.incarnation ?? 0) + 1),
      nonce: processNonce,
    };
    const isFounder = founders.some((founder) => founder.id === id);
    this.#epoch = log.state.epoch ?? (isFounder ? createFirstEpoch(founders, settings.cluster) : undefined);
  }

  /** The newest epoch that the process has heard of. */
  get epoch(): Epoch | undefined {
    return this.#epoch;
  }

  get incarnation(): number {
    return this.#process.incarnation;
  }

  /** Whether the disk is older than what other nodes remember, so that the process must relearn what it lacks. */
  get relearns(): boolean {
    return this.#relearns;
  }

  /** Whether an owner has refused the claim lately, because another process runs as this node. */
  isTaken(now: Tick): boolean {
    return this.#registrars.some((id) => this.#isRefusedBy(id, now));
  }

  /**
   * Writes the identity of this process to its disk, so that the next process on that disk can prove that it is
   * the successor.
   */
  start(effects: Effects): void {
    this.#log.append(toProcessEntry(this.#options.id, this.#process), effects);
  }

  /**
   * Claims the node at every owner that has not granted it yet, after the process identity is durable. Also asks
   * for the ring, which names the owners.
   */
  sendClaim(effects: Effects): void {
    const state = {
      predecessor: this.#predecessor,
      relearns: this.#relearns,
      logLength: this.#initialLogLength,
    };
    for (const to of this.#registrars) {
      effects.send(to, { kind: 'epoch', number: this.#epoch?.number ?? 0 });
      if (this.#verdicts.get(to)?.verdict !== 'granted') this.#send(to, state, effects);
    }
  }

  /**
   * Once granted: tells the owners how long the log is now. Owners that have joined since also learn which
   * process the node is.
   */
  reportLogLength(effects: Effects): void {
    const { durableLength: logLength } = this.#log;
    for (const to of this.#registrars)
      this.#send(to, { predecessor: this.#process, relearns: false, logLength }, effects);
  }

  /** Takes over a newer epoch of this cluster. */
  updateEpoch(epoch: Epoch): void {
    const isNewer = epoch.number > (this.#epoch?.number ?? 0);
    if (isNewer && isSameCluster(epoch, this.#options.settings.cluster, this.#epoch)) this.#epoch = epoch;
  }

  /** @returns whether the owner has changed its verdict about this process */
  receive(from: NodeId, { claimant, verdict }: ClaimedMessage, now: Tick): boolean {
    if (!isSameProcess(this.#process, claimant)) return false;
    const previous = this.#verdicts.get(from)?.verdict;
    this.#verdicts.set(from, { verdict, receivedAt: now });
    return previous !== verdict;
  }

  /**
   * An owner remembers a newer disk of this node. The process continues as a later incarnation, and relearns what it
   * should hold.
   */
  relearn(newestIncarnation: number, effects: Effects): void {
    if (!this.#relearns) this.#log.append({ kind: 'lost', key: undefined }, effects);
    this.#relearns = true;
    this.#process = {
      ...this.#process,
      incarnation: Math.max(newestIncarnation, this.#process.incarnation) + 1,
    };
    this.#verdicts.clear();
    this.start(effects);
  }

  isGranted(now: Tick): boolean {
    if (this.#epoch === undefined) return false;
    const { owners, target = owners } = this.#epoch;
    return this.#isGrantedBy(owners, now) && this.#isGrantedBy(target, now);
  }

  /** Whether a majority of the other owners knows a later process of this node. */
  get isSuperseded(): boolean {
    const others = this.#excludeSelf(this.#epoch?.owners ?? []);
    return 2 * this.#count(others, 'outdated') > others.length;
  }

  #isGrantedBy(owners: readonly Owner[], now: Tick): boolean {
    const others = this.#excludeSelf(owners);
    const granted = this.#count(others, 'granted');
    if (others.length === 0 || 2 * granted > others.length) return true;
    const ownVotes = owners.length - others.length;
    const hasWaited = now - this.#startedAt >= this.#options.settings.suspectAfterTicks;
    return (
      hasWaited &&
      2 * (granted + ownVotes) > owners.length &&
      !others.some((id) => this.#isRefusedBy(id, now))
    );
  }

  /** A refusal counts only for a time, since the other process may be down by now. */
  #isRefusedBy(id: NodeId, now: Tick): boolean {
    const reply = this.#verdicts.get(id);
    return reply?.verdict === 'taken' && now - reply.receivedAt < this.#options.settings.suspectAfterTicks;
  }

  #count(among: readonly NodeId[], verdict: ClaimVerdict): number {
    return among.filter((id) => this.#verdicts.get(id)?.verdict === verdict).length;
  }

  #excludeSelf(owners: readonly Owner[]): readonly NodeId[] {
    return owners.map(({ id }) => id).filter((id) => id !== this.#options.id);
  }

  /** The nodes to ask: the other owners of the newest known epoch, or the introducers if no epoch is known. */
  get #registrars(): readonly NodeId[] {
    if (this.#epoch !== undefined) return this.#excludeSelf(presentAndFutureOwners(this.#epoch));
    return this.#options.introducers.filter((id) => id !== this.#options.id);
  }

  #send(
    to: NodeId,
    state: {
      readonly predecessor: ProcessIdentity | undefined;
      readonly relearns: boolean;
      readonly logLength: number;
    },
    effects: Effects,
  ): void {
    const { predecessor, relearns, logLength } = state;
    const message: IdentityMessage = {
      kind: 'claim',
      claimant: this.#process,
      ...(predecessor === undefined ? {} : { predecessor }),
      ...(relearns ? { relearns } : {}),
      logLength,
    };
    this.#log.acknowledge({ to, message }, effects);
  }
}
