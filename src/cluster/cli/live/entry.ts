import { readFlights } from '../../server/flight/read-events.ts';
import { runCluster } from './cluster.ts';
import { replayFlightFile } from './replay-flight-file.ts';
import { serve } from './serve.ts';
import { restoreToDataFolder, snapshotDataFolder } from './stopped-nodes.ts';

/** Entry point of `live.cjs`, the bundle with the code for real clusters. See `withLiveBundle`. */
export { readFlights, replayFlightFile, restoreToDataFolder, runCluster, serve, snapshotDataFolder };
