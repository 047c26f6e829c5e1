import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { Tick } from '../time.ts';
import { timer } from '../timer.ts';
import type { DetectorOptions, FailureDetector, MembershipListener, MembershipView } from './detector.ts';
import { HeartbeatDetector } from './heartbeat-detector.ts';
import { IntroducerSchedule } from './introducer-schedule.ts';
import type { MembershipMessage } from './membership-message.ts';
import { withClusterName } from './membership-message.ts';
import { SwimDetector } from './swim/swim-detector.ts';
import { WaveGossip } from './waves/wave-gossip.ts';

const JOIN = timer('join');
/** Messages by which a node learns that it was admitted. */
const ADMISSIONS: ReadonlySet<MembershipMessage['kind']> = new Set(['joined', 'exchanged', 'waves']);

const DETECTORS = { heartbeat: HeartbeatDetector, waves: WaveGossip, swim: SwimDetector } as const;

/**
 * Admission to the group. A node asks its introducers until one replies, and from then on its failure detector
 * decides which members are alive. Messages from other clusters do not reach the detector; a node that asks the
 * wrong cluster for admission is refused.
 */
export class Membership {
  readonly #options: DetectorOptions;
  readonly #detector: FailureDetector;
  readonly #introducers: IntroducerSchedule;
  /** Whether another node has admitted this one. */
  #isAdmitted = false;

  constructor(options: DetectorOptions, now: Tick, listener: MembershipListener) {
    const { id, introducers, remembered, settings, random } = options;
    this.#options = options;
    this.#detector = new DETECTORS[settings.detector](options, now, listener);
    const contacts = new Set([...introducers, ...remembered.keys()]);
    contacts.delete(id);
    this.#introducers = new IntroducerSchedule([...contacts], settings, random);
  }

  get view(): MembershipView {
    return this.#detector.view;
  }

  start(now: Tick, effects: Effects): void {
    const { introducers, id, remembered } = this.#options;
    for (const member of remembered.keys()) effects.note({ kind: 'member-joined', member });
    const startsGroup = introducers.includes(id);
    if (startsGroup) effects.note({ kind: 'group-started' });
    // A node that remembers members needs no introducer, because it can contact them itself.
    this.#detector.start(startsGroup || remembered.size > 0, now, effects);
    this.#requestAdmission(now, effects);
  }

  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: Effects): void {
    const { cluster } = this.#options.settings;
    const senderCluster = message.cluster ?? '';
    if (message.kind === 'refused') {
      if (!this.#isAdmitted) effects.note({ kind: 'join-refused', introducer: from, cluster: senderCluster });
      return;
    }
    if (senderCluster !== cluster) {
      const isRequest = message.kind === 'join' || message.kind === 'exchange';
      if (isRequest) effects.send(from, withClusterName({ kind: 'refused' }, cluster));
      return;
    }
    this.#detector.receive(from, message, now, effects);
    if (this.#isAdmitted || !ADMISSIONS.has(message.kind)) return;
    this.#isAdmitted = true;
    effects.cancelTimer(JOIN);
  }

  retryJoin(now: Tick, effects: Effects): void {
    if (!this.#isAdmitted) this.#requestAdmission(now, effects);
  }

  /** Asks a node for its member list. This node has learned of it from an epoch of the ring, not as an introducer. */
  requestMembers(node: NodeId, now: Tick, effects: Effects): void {
    this.#detector.requestMembers(node, now, effects);
  }

  /** @param instance which of the detector's timers has elapsed */
  elapsed(instance: number, now: Tick, effects: Effects): void {
    this.#detector.elapsed(instance, now, effects);
  }

  #requestAdmission(now: Tick, effects: Effects): void {
    const attempt = this.#introducers.next();
    if (attempt === undefined) return;
    effects.note({ kind: 'join-requested', introducer: attempt.introducer });
    this.#detector.requestMembers(attempt.introducer, now, effects);
    effects.setTimer(JOIN, attempt.wait);
  }
}
