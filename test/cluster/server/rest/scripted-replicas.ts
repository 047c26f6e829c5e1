import { type Key, key } from '../../../../src/base/model/ids.ts';
import { UNAVAILABLE } from '../../../../src/base/model/operation.ts';
import { NO_ARRIVALS } from '../../../../src/cluster/server/grpc/stream.ts';
import { ReadBudget } from '../../../../src/cluster/server/runtime/read-budget.ts';
import { RequestQueue } from '../../../../src/cluster/server/runtime/request-queue.ts';
import type { Runtime } from '../../../../src/cluster/server/runtime/runtime.ts';

export const MIB = 1024 * 1024;

export const createKeys = (group: string, count: number): Key[] =>
  Array.from({ length: count }, (_, index) => key(`${group}/${index}`));

/**
 * A queue with a default timeout of 20 ms. Its replicas treat a key by its name: they ignore `silent`, lack
 * `deleted`, have 300 kB for `large`, and lengthen `growing` at each read.
 */
export function createQueue({ limitBytes = 8 * MIB } = {}) {
  const batches: Key[][] = [];
  const openBatches = new Set<unknown>();
  const readMany: Runtime['readMany'] = (reads, onReply) => {
    if (reads.length > 0) batches.push(reads.map(({ operation }) => operation.key));
    openBatches.add(reads);
    for (const read of reads) {
      const name = read.operation.key;
      const length = /large/.test(name) ? 300_000 : /growing/.test(name) ? 20_000 * batches.length : 1;
      if (/silent/.test(name)) continue;
      if (/deleted/.test(name)) onReply(read, { kind: 'failed', reason: 'not-found' });
      else if (length > (read.maxCharacters ?? length)) onReply(read, UNAVAILABLE, length);
      else onReply(read, { kind: 'ok', value: '1'.repeat(length) });
    }
    return () => openBatches.delete(reads);
  };
  const core = {
    id: 1,
    membership: { isMember: () => true, isSuspected: () => false },
    getReplicas: (name: Key) => (/silent/.test(name) ? [1, 4, 5] : [1, 2, 4]),
  };
  const runtime = { core, readMany, replicationFactor: 3, openRequestCount: 0 } as unknown as Runtime;
  const queue = new RequestQueue(() => runtime, 10, new ReadBudget(limitBytes, MIB));
  queue.peers = { getArrivals: () => NO_ARRIVALS };
  return { queue, runtime, batches, openBatches };
}
