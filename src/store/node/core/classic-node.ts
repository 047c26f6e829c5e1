import { must, unreachable } from '../../../base/lib/assert.ts';
import type { Tick } from '../../../base/model/time.ts';
import { PackedRecords } from '../../../base/packed/packed-records.ts';
import { Coordinator } from './coordinator/coordinator.ts';
import { LogicalClock } from './coordinator/logical-clock.ts';
import type { CoreEffects } from './effect.ts';
import type { CoreInput } from './input.ts';
import { Loopback } from './loopback.ts';
import type { DetectorOptions } from './membership/detector.ts';
import { HeartbeatDetector } from './membership/heartbeat-detector.ts';
import { Membership } from './membership/membership.ts';
import { CoreNode } from './node.ts';
import { DurableRecords } from './replica/durable-records.ts';
import { RecordLog } from './replica/record-log.ts';
import { Records } from './replica/records.ts';
import { Replica } from './replica/replica.ts';
import { MemberRing } from './ring/member-ring.ts';
import { RingCache } from './ring/ring-cache.ts';
import { Stabilizer } from './stabilizer/stabilizer.ts';

/** The core alone, as a whole node. It runs the classic testcases exactly as `../node.ts` does. */
export class ClassicNode {
  readonly ring: MemberRing;
  readonly #core: CoreNode;
  readonly #effects: Loopback;
  readonly #log = new RecordLog(new DurableRecords(new PackedRecords()), 0);

  constructor(options: DetectorOptions, now: Tick) {
    const { id, incarnation, settings } = options;
    const effects = new Loopback(id);
    const detector = new HeartbeatDetector(options, now, (change, member) =>
      this.#core.onMemberChanged(change, member),
    );
    const ring = new MemberRing(detector.view, settings, new RingCache(settings.tokensPerNode));
    const records = new Records(this.#log);
    const clock = new LogicalClock(id, incarnation);
    const membership = new Membership(options, detector);
    const replica = new Replica(records, settings);
    const coordinator = new Coordinator(settings, ring, clock, effects);
    const stabilizer = new Stabilizer(id, settings, ring, records);
    this.#core = new CoreNode({
      membership,
      ring,
      replica,
      coordinator,
      stabilizer,
      records,
      clock,
      settings,
      effects,
    });
    this.ring = ring;
    this.#effects = effects;
  }

  /** Processes one input, including the messages that the node sends to itself along the way. */
  step(input: CoreInput, driverEffects: CoreEffects): void {
    const { self, messagesToSelf } = this.#effects;
    this.#effects.driverEffects = driverEffects;
    this.#apply(input);
    while (messagesToSelf.length > 0)
      this.#core.onMessage(self, must(messagesToSelf.shift(), 'own message'), input.now);
    this.#effects.driverEffects = undefined;
  }

  #apply(input: CoreInput): void {
    switch (input.kind) {
      case 'started':
        return this.#core.start(input.now);
      case 'requested':
        return this.#core.onRequest(input, input.now);
      case 'received':
        return this.#core.onMessage(input.from, input.message, input.now);
      case 'elapsed':
        return this.#core.onTimer(input.timer, input.now);
      case 'appended':
        return this.#log.markDurable(input.index, this.#effects);
      default:
        return unreachable(input);
    }
  }
}
