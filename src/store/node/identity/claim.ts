import { must } from '../../../base/lib/assert.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeOptions } from '../node-options.ts';
import type { Epoch, Owner } from '../ownership/epoch.ts';
import { createFirstEpoch, isSameCluster, presentAndFutureOwners } from '../ownership/epoch.ts';
import { isLossReport, isResolved, type RingChangeRequest } from '../ownership/ring-change-request.ts';
import type { ClaimVerdict, IdentityMessage, ProcessIdentity } from './identity-message.ts';
import { isSameProcess } from './identity-message.ts';
import { LengthReports } from './length-reports.ts';
import { toProcessEntry } from './process-entry.ts';
import type { Predecessor } from './process-table.ts';

type ClaimedMessage = Extract<IdentityMessage, { readonly kind: 'claimed' }>;

/**
 * A starting process's claim to the node ID on its disk. Claims keep two processes from running as the same
 * node after a data directory has been copied or restored from a backup.
 *
 * 1. The process logs its identity, and sends `claim` to the other ring owners.
 * 2. Each owner's `Registrar` replies `granted`, `taken` or `outdated`.
 * 3. On `outdated`, the process marks its disk as damaged and claims again as a later incarnation (boot).
 * 4. The claim is granted once a majority of the other owners agree.
 *
 * After `suspectAfterTicks` without a refusal, the process may count its own vote toward a majority of all
 * owners. Otherwise one dead machine plus one restart would halt a three-node ring.
 */
export class Claim {
  readonly #options: NodeOptions;
  readonly #log: WriteAheadLog;
  /** The first is the last process that has stored something on this disk. The others have only started. */
  readonly #predecessors: readonly Predecessor[];
  /** For the owners that remember one of those others, which one. */
  readonly #namedPredecessors = new Map<NodeId, Predecessor>();
  /** When each owner that had already replied was sent a new claim. */
  readonly #askedAgainAt = new Map<NodeId, Tick>();
  readonly #startedAt: Tick;
  readonly #reports: LengthReports;
  /** The identity that this process claims. */
  #process: ProcessIdentity;
  #isDiskOutdated = false;
  #epoch: Epoch | undefined;
  /** The latest forced removal of each owner. */
  readonly #losses = new Map<NodeId, RingChangeRequest>();
  /** The latest reply from each owner. */
  readonly #verdicts = new Map<NodeId, { readonly verdict: ClaimVerdict; readonly receivedAt: Tick }>();

  /** @param processNonce a random number that tells this process from others with a copy of the same disk */
  constructor(options: NodeOptions, processNonce: number, log: WriteAheadLog, now: Tick) {
    const { id, incarnation, founders = [], settings, ring } = options;
    this.#options = options;
    this.#log = log;
    this.#predecessors = log.state.processes.listPredecessors(id, log.durableLength);
    this.#startedAt = now;
    this.#reports = new LengthReports(id);
    this.#process = {
      // The boot count in `options` may be behind what the log records, so stay above the predecessor's.
      incarnation: Math.max(incarnation, (log.state.processes.latest.get(id)?.incarnation ?? 0) + 1),
      nonce: processNonce,
    };
    const isFounder = founders.some((founder) => founder.id === id);
    this.#epoch =
      log.state.epoch ?? (isFounder ? createFirstEpoch(founders, settings.cluster, ring) : undefined);
    for (const request of log.state.changeRequests.values()) this.addLoss(request);
  }

  /** The newest epoch that the process has heard of. */
  get epoch(): Epoch | undefined {
    return this.#epoch;
  }

  get incarnation(): number {
    return this.#process.incarnation;
  }

  /** Whether the disk turned out to be outdated, so that the node must recover from the other owners. */
  get isDiskOutdated(): boolean {
    return this.#isDiskOutdated;
  }

  /** Returns whether an owner has recently refused the claim because another process runs as this node. */
  isTaken(now: Tick): boolean {
    return this.#registrars.some((id) => this.#isRefusedBy(id, now));
  }

  /** Returns the owners that have granted the claim. */
  listGrantors(): readonly NodeId[] {
    return this.#registrars.filter((id) => this.#verdicts.get(id)?.verdict === 'granted');
  }

  /** Takes note of a forced removal, and ignores any other request. */
  addLoss(request: RingChangeRequest): void {
    if (isLossReport(request)) this.#losses.set(request.node, request);
  }

  /** Logs this process's identity, so that the next one on this disk can prove to be its successor. */
  logIdentity(effects: Effects): void {
    this.#log.append(toProcessEntry(this.#options.id, this.#process), effects);
  }

  /**
   * Sends the claim to every owner that has not granted it yet, once the identity is durable. Also gossips
   * the epoch number, in order to learn of newer owners.
   */
  sendClaim(effects: Effects): void {
    for (const to of this.#registrars) {
      effects.send(to, { kind: 'epoch', number: this.#epoch?.number ?? 0 });
      if (this.#verdicts.get(to)?.verdict === 'granted') continue;
      const predecessor = this.#namedPredecessors.get(to) ?? must(this.#predecessors[0], 'a predecessor');
      this.#sendClaimTo(to, predecessor, this.#isDiskOutdated, effects);
    }
  }

  /**
   * Called periodically after the grant. Reports the current log length, which lets the owners recognize an
   * older copy of this disk, and introduces this process to new owners.
   */
  reportLogLength(effects: Effects): void {
    // This process is now the last one to have used the disk, so it names itself as the predecessor.
    const self = { process: this.#process, logLength: this.#log.durableLength };
    for (const to of this.#reports.takeRecipients(this.#registrars, self.logLength))
      this.#sendClaimTo(to, self, /* isOutdated */ false, effects);
  }

  /** Called when another node claims its own ID. */
  onPeerClaim(from: NodeId, claimant: ProcessIdentity): void {
    this.#reports.onClaim(from, claimant);
  }

  /** Adopts `epoch` if it is newer and belongs to this cluster. */
  updateEpoch(epoch: Epoch): void {
    const isNewer = epoch.number > (this.#epoch?.number ?? 0);
    if (isNewer && isSameCluster(epoch, this.#options.settings.cluster, this.#epoch)) this.#epoch = epoch;
  }

  /**
   * Claims again if an owner has refused because it remembers an incarnation that has started on this disk after the
   * named predecessor. Returns whether that is so. The refusal then says nothing about the disk.
   */
  namePredecessor(
    from: NodeId,
    { claimant, verdict, newestIncarnation }: ClaimedMessage,
    now: Tick,
    effects: Effects,
  ): boolean {
    if (verdict !== 'outdated' || !isSameProcess(this.#process, claimant)) return false;
    const predecessor = this.#predecessors.find(
      ({ process }, index) => index > 0 && process?.incarnation === newestIncarnation,
    );
    if (predecessor === undefined) return false;
    if (this.#verdicts.get(from)?.verdict === 'granted') return true;
    // A late reply to the earlier claim: the `Registrar` never returns the incarnation that a claim names.
    if (this.#namedPredecessors.get(from) === predecessor) return true;
    this.#namedPredecessors.set(from, predecessor);
    this.#askedAgainAt.set(from, now);
    this.#sendClaimTo(from, predecessor, this.#isDiskOutdated, effects);
    return true;
  }

  /** Records an owner's reply. Returns whether it differs from that owner's previous verdict. */
  receive(from: NodeId, { claimant, verdict }: ClaimedMessage, now: Tick): boolean {
    if (!isSameProcess(this.#process, claimant)) return false;
    this.#losses.delete(from);
    const previousVerdict = this.#verdicts.get(from)?.verdict;
    this.#verdicts.set(from, { verdict, receivedAt: now });
    if (verdict === 'granted') this.#reports.onGranted(from);
    else if (verdict !== previousVerdict) this.#reports.onNewRefusal();
    return previousVerdict !== verdict;
  }

  /**
   * Called when an owner knows of a newer disk for this node. Marks the log as damaged, which triggers
   * recovery, and restarts the claim with a higher incarnation.
   */
  reclaimAsOutdated(newestIncarnation: number, now: Tick, effects: Effects): void {
    // A lost entry without a key means that any key may be affected.
    if (!this.#isDiskOutdated) this.#log.append({ kind: 'lost', key: undefined }, effects);
    this.#isDiskOutdated = true;
    const incarnation = Math.max(newestIncarnation, this.#process.incarnation) + 1;
    this.#process = { ...this.#process, incarnation };
    for (const id of this.#verdicts.keys()) this.#askedAgainAt.set(id, now);
    this.#verdicts.clear();
    this.logIdentity(effects);
  }

  /** Returns whether the current owners and, during a ring change, the target owners grant the claim. */
  isGranted(now: Tick): boolean {
    if (this.#epoch === undefined) return false;
    const { owners, target = owners } = this.#epoch;
    return this.#isGrantedBy(owners, now) && this.#isGrantedBy(target, now);
  }

  /** Whether a majority of the other owners have accepted a later process as this node. */
  get isSuperseded(): boolean {
    const otherOwners = this.#excludeSelf(this.#epoch?.owners ?? []);
    return 2 * this.#countVerdicts(otherOwners, 'outdated') > otherOwners.length;
  }

  /** Returns whether a majority of the other `owners` agree or, after a wait, a majority with this node. */
  #isGrantedBy(owners: readonly Owner[], now: Tick): boolean {
    const otherOwners = this.#excludeSelf(owners);
    const grantCount = this.#countVerdicts(otherOwners, 'granted');
    if (otherOwners.length === 0 || 2 * grantCount > otherOwners.length) return true;
    // 1 if this node is one of `owners`, and otherwise 0.
    const ownVotes = owners.length - otherOwners.length;
    const hasWaited = now - this.#startedAt >= this.#options.settings.suspectAfterTicks;
    const remainingCount = otherOwners.filter((id) => !this.#isLost(id)).length;
    const hasAllRemaining = grantCount === remainingCount && grantCount + ownVotes > 0;
    return (
      hasWaited &&
      (2 * (grantCount + ownVotes) > owners.length || hasAllRemaining) &&
      !otherOwners.some((id) => this.#isRefusedBy(id, now) || this.#awaitsSecondVerdict(id, now))
    );
  }

  #isLost(id: NodeId): boolean {
    const request = this.#losses.get(id);
    if (request === undefined || this.#epoch === undefined) return false;
    return this.#verdicts.get(id)?.verdict !== 'granted' && !isResolved(request, this.#epoch);
  }

  /**
   * An owner that has replied before is probably up, and may be granting a rival. The wait ends, since the owner may
   * die. It outlasts a withdrawal with its reconnection.
   */
  #awaitsSecondVerdict(id: NodeId, now: Tick): boolean {
    const askedAt = this.#askedAgainAt.get(id) ?? -Infinity;
    return !this.#verdicts.has(id) && now - askedAt < 2 * this.#options.settings.suspectAfterTicks;
  }

  /** A refusal expires after a while, because the other process may have died. */
  #isRefusedBy(id: NodeId, now: Tick): boolean {
    const reply = this.#verdicts.get(id);
    return reply?.verdict === 'taken' && now - reply.receivedAt < this.#options.settings.suspectAfterTicks;
  }

  #countVerdicts(nodes: readonly NodeId[], verdict: ClaimVerdict): number {
    return nodes.filter((id) => this.#verdicts.get(id)?.verdict === verdict).length;
  }

  #excludeSelf(owners: readonly Owner[]): readonly NodeId[] {
    return owners.map(({ id }) => id).filter((id) => id !== this.#options.id);
  }

  /** The nodes to ask: the other owners of the newest known epoch, or else the introducers. */
  get #registrars(): readonly NodeId[] {
    if (this.#epoch !== undefined) return this.#excludeSelf(presentAndFutureOwners(this.#epoch));
    return this.#options.introducers.filter((id) => id !== this.#options.id);
  }

  #sendClaimTo(
    to: NodeId,
    { process: predecessor, logLength }: Predecessor,
    isOutdated: boolean,
    effects: Effects,
  ): void {
    const claimant = this.#process;
    // A spread is slow, and the regular report needs none.
    const claim: IdentityMessage =
      predecessor === undefined
        ? { kind: 'claim', claimant, logLength }
        : { kind: 'claim', claimant, predecessor, logLength };
    const message: IdentityMessage = isOutdated ? { ...claim, relearns: true } : claim;
    this.#log.sendWhenDurable({ to, message }, effects);
  }
}
