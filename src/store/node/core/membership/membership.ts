import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { CoreEffects } from '../effect.ts';
import { JOIN_TIMER } from '../timer.ts';
import type { DetectorOptions, FailureDetector, MembershipView } from './detector.ts';
import { IntroducerSchedule } from './introducer-schedule.ts';
import type { ClusterName } from './membership-message.ts';
import { type MembershipMessage, withClusterName } from './membership-message.ts';

/**
 * A node's entry point for cluster membership. It joins the cluster by asking the introducers (seed nodes)
 * until one replies, and runs the failure detector. Messages from other clusters never reach the
 * detector, and their join requests are refused.
 */
export class Membership {
  readonly #options: DetectorOptions;
  readonly #cluster: string;
  readonly #detector: FailureDetector;
  readonly #introducerSchedule: IntroducerSchedule;
  /** Whether another node has admitted this one. */
  #isAdmitted = false;

  constructor(options: DetectorOptions, detector: FailureDetector) {
    const { id, introducers, membersBeforeRestart, settings, random } = options;
    this.#options = options;
    this.#cluster = settings.cluster;
    this.#detector = detector;
    const contacts = new Set([...introducers, ...membersBeforeRestart.keys()]);
    contacts.delete(id);
    this.#introducerSchedule = new IntroducerSchedule([...contacts], settings, random);
  }

  get view(): MembershipView {
    return this.#detector.view;
  }

  start(now: Tick, effects: CoreEffects): void {
    const { introducers, id, membersBeforeRestart } = this.#options;
    for (const member of membersBeforeRestart.keys()) effects.note({ kind: 'member-joined', member });
    const isIntroducer = introducers.includes(id);
    if (isIntroducer) effects.note({ kind: 'group-started' });
    // A restarted node that remembers members can gossip to them without waiting for an introducer.
    this.#detector.start(isIntroducer || membersBeforeRestart.size > 0, now, effects);
    this.#requestAdmission(now, effects);
  }

  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: CoreEffects): void {
    // A refusal always comes from another cluster, so it must be handled before the check below.
    if (message.kind === 'refused') {
      if (!this.#isAdmitted)
        effects.note({ kind: 'join-refused', introducer: from, cluster: message.cluster ?? '' });
      return;
    }
    if (this.isFromOtherCluster(message)) {
      if (message.kind === 'join') this.refuse(from, effects);
      return;
    }
    this.#detector.receive(from, message, now, effects);
    if (message.kind === 'joined') this.onAdmitted(effects);
  }

  /** Called when the join timer fires. */
  retryJoin(now: Tick, effects: CoreEffects): void {
    if (!this.#isAdmitted) this.#requestAdmission(now, effects);
  }

  /** Asks a node for its member list. Used for ring owners that the failure detector does not know yet. */
  requestMembers(node: NodeId, now: Tick, effects: CoreEffects): void {
    this.#detector.requestMembers(node, now, effects);
  }

  /** Called when one of the detector's timers fires. `instance` identifies the timer. */
  onTimer(instance: number, now: Tick, effects: CoreEffects): void {
    this.#detector.onTimer(instance, now, effects);
  }

  protected isFromOtherCluster(message: ClusterName): boolean {
    return (message.cluster ?? '') !== this.#cluster;
  }

  protected refuse(node: NodeId, effects: CoreEffects): void {
    effects.send(node, withClusterName({ kind: 'refused' }, this.#cluster));
  }

  protected onAdmitted(effects: CoreEffects): void {
    if (this.#isAdmitted) return;
    this.#isAdmitted = true;
    effects.cancelTimer(JOIN_TIMER);
  }

  #requestAdmission(now: Tick, effects: CoreEffects): void {
    const attempt = this.#introducerSchedule.next();
    if (attempt === undefined) return;
    effects.note({ kind: 'join-requested', introducer: attempt.introducer });
    this.#detector.requestMembers(attempt.introducer, now, effects);
    effects.setTimer(JOIN_TIMER, attempt.waitTicks);
  }
}
