import type { NodeId } from '../../base/model/ids.ts';
import type { HttpClient } from './http-client.ts';

const SCAN_INTERVAL_MS = 3_000;

/** The nodes that a scan looks for. */
export type WantedNodes = 'any' | readonly NodeId[];

/**
 * Discovers nodes by polling `/health` at each address, every few seconds until stopped. It sends nothing while no
 * node is wanted.
 * @param onFound called in every round with the host:port of each wanted node that replies, whatever its cluster
 * @returns a function that stops the polling
 */
export function scanForNodes(
  addresses: readonly string[],
  httpClient: HttpClient,
  getWanted: () => WantedNodes,
  onFound: (address: string) => void,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;
  const probe = async (address: string): Promise<void> => {
    // Any HTTP server may answer `/health`, but only a node reports its ID.
    const id = (await httpClient.get(address, '/health'))?.match(/"node_id":(\d+)/)?.[1];
    if (isStopped || id === undefined) return;
    const wanted = getWanted();
    if (wanted === 'any' || wanted.includes(Number(id) as NodeId)) onFound(address);
  };
  const scan = async (): Promise<void> => {
    const wanted = getWanted();
    if (wanted === 'any' || wanted.length > 0) await Promise.all(addresses.map(probe));
    if (!isStopped) timer = setTimeout(() => void scan(), SCAN_INTERVAL_MS);
  };
  void scan();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
