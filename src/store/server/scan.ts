import type { HttpClient } from './http-client.ts';

const SCAN_INTERVAL_MS = 3_000;

/**
 * Discovers nodes by polling `/health` at each address, every few seconds until stopped.
 * @param onFound called in every round with the host:port of each node that replies, whatever its cluster
 * @returns a function that stops the polling
 */
export function scanForNodes(
  addresses: readonly string[],
  httpClient: HttpClient,
  onFound: (address: string) => void,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;
  const scan = async (): Promise<void> => {
    await Promise.all(
      addresses.map(async (address) => {
        const health = await httpClient.get(address, '/health');
        // Any HTTP server may answer `/health`, but only a node reports its ID.
        if (!isStopped && health?.includes('"node_id"') === true) onFound(address);
      }),
    );
    if (!isStopped) timer = setTimeout(() => void scan(), SCAN_INTERVAL_MS);
  };
  void scan();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
