import { readFlights } from '../../live/flight/read-events.ts';
import { cluster } from './cluster.ts';
import { replayRecord } from './replay-record.ts';
import { serve } from './serve.ts';
import { restoreStopped, snapshotStopped } from './stopped-nodes.ts';

/** The functions of the bundle `live.cjs`, which `useLiveBundle` loads. */
export { cluster, readFlights, replayRecord, restoreStopped, serve, snapshotStopped };
