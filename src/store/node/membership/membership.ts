import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Effects } from '../effect.ts';
import { TIMERS } from '../timer.ts';
import type { DetectorOptions, FailureDetector, MembershipListener, MembershipView } from './detector.ts';
import { HeartbeatDetector } from './heartbeat-detector.ts';
import { IntroducerSchedule } from './introducer-schedule.ts';
import { type MembershipMessage, withClusterName } from './membership-message.ts';
import { SwimDetector } from './swim/swim-detector.ts';
import { WaveGossip } from './waves/wave-gossip.ts';

/** The kinds of messages that tell a node that it has been admitted. */
const ADMISSION_KINDS: ReadonlySet<MembershipMessage['kind']> = new Set(['joined', 'exchanged', 'waves']);

const DETECTORS = { heartbeat: HeartbeatDetector, waves: WaveGossip, swim: SwimDetector } as const;

/**
 * A node's entry point for cluster membership. It joins the cluster by asking the introducers (seed nodes)
 * until one replies, and runs the configured failure detector. Messages from other clusters never reach the
 * detector, and their join requests are refused.
 */
export class Membership {
  readonly #options: DetectorOptions;
  readonly #detector: FailureDetector;
  readonly #introducerSchedule: IntroducerSchedule;
  /** Whether another node has admitted this one. */
  #isAdmitted = false;

  constructor(options: DetectorOptions, now: Tick, listener: MembershipListener) {
    const { id, introducers, membersBeforeRestart, settings, random } = options;
    this.#options = options;
    this.#detector = new DETECTORS[settings.detector](options, now, listener);
    const contacts = new Set([...introducers, ...membersBeforeRestart.keys()]);
    contacts.delete(id);
    this.#introducerSchedule = new IntroducerSchedule([...contacts], settings, random);
  }

  get view(): MembershipView {
    return this.#detector.view;
  }

  start(now: Tick, effects: Effects): void {
    const { introducers, id, membersBeforeRestart } = this.#options;
    for (const member of membersBeforeRestart.keys()) effects.note({ kind: 'member-joined', member });
    const isIntroducer = introducers.includes(id);
    if (isIntroducer) effects.note({ kind: 'group-started' });
    // A restarted node that remembers members can gossip to them without waiting for an introducer.
    this.#detector.start(isIntroducer || membersBeforeRestart.size > 0, now, effects);
    this.#requestAdmission(now, effects);
  }

  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: Effects): void {
    const { cluster } = this.#options.settings;
    const senderCluster = message.cluster ?? '';
    // A refusal always comes from another cluster, so it must be handled before the check below.
    if (message.kind === 'refused') {
      if (!this.#isAdmitted) effects.note({ kind: 'join-refused', introducer: from, cluster: senderCluster });
      return;
    }
    if (senderCluster !== cluster) {
      const isJoinRequest = message.kind === 'join' || message.kind === 'exchange';
      if (isJoinRequest) effects.send(from, withClusterName({ kind: 'refused' }, cluster));
      return;
    }
    this.#detector.receive(from, message, now, effects);
    if (this.#isAdmitted || !ADMISSION_KINDS.has(message.kind)) return;
    this.#isAdmitted = true;
    effects.cancelTimer(TIMERS.join);
  }

  /** Called when the join timer fires. */
  retryJoin(now: Tick, effects: Effects): void {
    if (!this.#isAdmitted) this.#requestAdmission(now, effects);
  }

  /** Asks a node for its member list. Used for ring owners that the failure detector does not know yet. */
  requestMembers(node: NodeId, now: Tick, effects: Effects): void {
    this.#detector.requestMembers(node, now, effects);
  }

  /** Called when one of the detector's timers fires. `instance` identifies the timer. */
  onTimer(instance: number, now: Tick, effects: Effects): void {
    this.#detector.onTimer(instance, now, effects);
  }

  #requestAdmission(now: Tick, effects: Effects): void {
    const attempt = this.#introducerSchedule.next();
    if (attempt === undefined) return;
    effects.note({ kind: 'join-requested', introducer: attempt.introducer });
    this.#detector.requestMembers(attempt.introducer, now, effects);
    effects.setTimer(TIMERS.join, attempt.waitTicks);
  }
}
