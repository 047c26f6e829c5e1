import { out } from '../../../cli/output.ts';
import type { WorkerPool } from '../../controller/worker-pool.ts';
import { formatIndentedTable, formatPercent, type RingResponse } from '../client/format-responses.ts';

const POLL_INTERVAL_MS = 1_000;

/**
 * Polls the cluster's nodes, and reprints their table whenever it changes.
 * @param initialTable the table that is already on screen
 * @returns a function that stops polling
 */
export function printTableChanges(pool: WorkerPool, initialTable: readonly string[]): () => void {
  let lastPrinted = initialTable;
  let hasStopped = false;
  let timer: NodeJS.Timeout | undefined;
  const poll = async (): Promise<void> => {
    const lines = await formatNodeTable(pool);
    if (hasStopped) return;
    if (lines.join('\n') !== lastPrinted.join('\n')) {
      out.lines(lines);
      lastPrinted = lines;
    }
    timer = setTimeout(() => void poll(), POLL_INTERVAL_MS);
  };
  timer = setTimeout(() => void poll(), POLL_INTERVAL_MS);
  return () => {
    hasStopped = true;
    clearTimeout(timer);
  };
}

/** Formats the table that `cluster` prints: each node's process state and share of the ring. */
export async function formatNodeTable(pool: WorkerPool): Promise<readonly string[]> {
  const answer = await pool.requestFromAny('/ring');
  const { members } = answer?.status === 200 ? (JSON.parse(answer.body) as RingResponse) : { members: [] };
  const header = ['node', 'id', 'address', 'pid', 'state', 'starts', 'ring', 'share'];
  const rows = pool.workers.map(({ number, nodeId, address, pid, state, startCount }) => {
    const member = members.find(({ node_id: id }) => id === nodeId);
    const share = member && formatPercent(member.share);
    return [`n${number}`, nodeId, address, pid, state, startCount, member?.state, share];
  });
  return formatIndentedTable([header, ...rows]);
}
