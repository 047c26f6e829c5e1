import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { DetectorOptions, MembershipListener } from '../core/membership/detector.ts';
import { HeartbeatDetector } from '../core/membership/heartbeat-detector.ts';
import { Membership } from '../core/membership/membership.ts';
import type { Effects } from '../effect.ts';
import type { Settings } from '../settings.ts';
import type { DetectorMessage } from './detector-message.ts';
import { SwimDetector } from './swim/swim-detector.ts';
import { WaveGossip } from './waves/wave-gossip.ts';

const DETECTORS = { heartbeat: HeartbeatDetector, waves: WaveGossip, swim: SwimDetector } as const;

/** The core's `Membership`, with the failure detector that the settings name. */
export class ClusterMembership extends Membership {
  /** Undefined if the detector is the core's own. */
  readonly #handedIn: WaveGossip | SwimDetector | undefined;

  constructor(options: DetectorOptions<Settings>, now: Tick, listener: MembershipListener) {
    const detector = new DETECTORS[options.settings.detector](options, now, listener);
    super(options, detector);
    this.#handedIn = detector instanceof HeartbeatDetector ? undefined : detector;
  }

  /** Like `receive`, for the messages that the core does not know. */
  receiveForDetector(from: NodeId, message: DetectorMessage, now: Tick, effects: Effects): void {
    if (this.isFromOtherCluster(message)) {
      if (message.kind === 'exchange') this.refuse(from, effects);
      return;
    }
    this.#handedIn?.receive(from, message, now, effects);
    if (message.kind === 'waves' || message.kind === 'exchanged') this.onAdmitted(effects);
  }
}
