import type { RandomStream } from '../../../base/lib/random.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { PurgeLedger } from '../repair/purge-ledger.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { VersionClock } from './version-clock.ts';

/** The dependencies shared by the protocols of all consistency levels. */
export interface RegisterOptions {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly settings: Settings;
  readonly view: RingView;
  readonly clock: VersionClock;
  readonly purgeLedger: Pick<PurgeLedger, 'history'>;
  /** Opens the random stream for backoff delays. Called lazily, when a ballot is first rejected. */
  readonly openRandom: () => RandomStream;
}
