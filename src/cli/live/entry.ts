import { readFlights } from '../../live/flight/read-events.ts';
import { cluster } from './cluster.ts';
import { replayRecord } from './replay-record.ts';
import { serve } from './serve.ts';
import { restoreStopped, snapshotStopped } from './stopped-nodes.ts';

/**
 * Entry point of `live.cjs`, the separate bundle with the code for real clusters. Loaded by `useLiveBundle`.
 */
export { cluster, readFlights, replayRecord, restoreStopped, serve, snapshotStopped };
