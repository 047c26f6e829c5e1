import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import type { RandomBelow } from '../small-history.ts';

export interface Load {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
}

type Request = Pick<ClientOperation, 'f' | 'key' | 'input'>;
type Result = Pick<ClientOperation, 'output'> | 'failed';

/** Lets clients call, take effect and return in a random order. `begin` returns the effect of a new request. */
function runClients(
  load: Load,
  draw: RandomBelow,
  begin: (client: number) => readonly [Request, () => Result],
): readonly ClientOperation[] {
  const open = new Map<number, { request: Request; call: number; apply: () => Result; result?: Result }>();
  const processes = Array.from({ length: load.clients }, (_, client) => client);
  const operations: ClientOperation[] = [];
  for (let event = 0; operations.length < load.operations; event++) {
    const client = draw(load.clients);
    const pending = open.get(client);
    if (pending === undefined) {
      if (operations.length + open.size === load.operations) continue;
      const [request, apply] = begin(client);
      open.set(client, { request, apply, call: event });
    } else if (pending.result === undefined) pending.result = pending.apply();
    else {
      const { request, call, result } = pending;
      const called = { ...request, process: processes[client] ?? 0, call, line: call + 1 };
      open.delete(client);
      if (draw(200) === 0) {
        operations.push({ ...called, outcome: 'unknown' });
        processes[client] = called.process + load.clients;
      } else
        operations.push({
          ...called,
          return: event,
          ...(result === 'failed' ? { outcome: result } : { ...result, outcome: 'ok' }),
        });
    }
  }
  return operations.sort((a, b) => a.call - b.call);
}

/** A database with snapshot isolation, whose snapshots are up to `maxLag` commits old. */
export function createSnapshotHistory(
  load: Load,
  maxLag: number,
  draw: RandomBelow,
): readonly ClientOperation[] {
  const commits: (readonly Json[])[] = [Array.from({ length: load.keys }, () => null)];
  let serial = 0;
  return runClients(load, draw, () => {
    const snapshot = commits[Math.max(0, commits.length - 1 - draw(maxLag + 1))] ?? [];
    const steps = Array.from(
      { length: 1 + draw(4) },
      () => [draw(2) === 0 ? 'r' : 'w', draw(load.keys), ++serial] as const,
    );
    const commit = (): Result => {
      const [view, latest] = [[...snapshot], [...(commits.at(-1) ?? [])]];
      if (steps.some(([verb, key]) => verb === 'w' && latest[key] !== snapshot[key])) return 'failed';
      const output = steps.map(([verb, key, value]) => {
        if (verb === 'w') [view[key], latest[key]] = [value, value];
        return [verb, key, view[key] ?? null];
      });
      commits.push(latest);
      return { output };
    };
    return [
      { f: 'txn', input: steps.map(([verb, key, value]) => [verb, key, verb === 'r' ? null : value]) },
      commit,
    ];
  });
}

/** A store like ZooKeeper: writes go through one log, and each client reads from a replica that lags. */
export function createReplicaHistory(
  load: Load,
  distinctValues: number,
  draw: RandomBelow,
): readonly ClientOperation[] {
  const log: (readonly Json[])[] = [Array.from({ length: load.keys }, () => null)];
  const positions = Array.from({ length: load.clients }, () => 0);
  let serial = 0;
  return runClients(load, draw, (client) => {
    const key = draw(load.keys);
    const read = (): Result => {
      const position = Math.min(log.length - 1, (positions[client] ?? 0) + draw(load.clients));
      positions[client] = position;
      return { output: log[position]?.[key] ?? null };
    };
    if (draw(3) > 0) return [{ f: 'read', key: `${key}` }, read];
    const input = Number.isFinite(distinctValues) ? draw(distinctValues) : ++serial;
    const write = (): Result => {
      positions[client] = log.push((log.at(-1) ?? []).with(key, input)) - 1;
      return {};
    };
    return [{ f: 'write', key: `${key}`, input }, write];
  });
}
