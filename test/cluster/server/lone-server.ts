import type { ExecutionContext } from 'ava';
import { readConfiguration } from '../../../src/cluster/server/configuration.ts';
import type { Log } from '../../../src/cluster/server/log.ts';
import { openServer, type RunningServer } from '../../../src/cluster/server/server.ts';
import { until } from '../../until.ts';

const silent = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/**
 * Runs a cluster of one node in this process until the end of the test, by default in memory. Only for serial
 * tests: while many others start at once, the process blocks for seconds.
 */
export async function openLoneServer(
  t: ExecutionContext,
  overrides: Readonly<Record<string, unknown>> = {},
  log: Log = silent,
): Promise<Pick<RunningServer, 'address' | 'close' | 'node' | 'whenFailed' | 'faultInjection' | 'reload'>> {
  const longTimeouts = { operationTimeoutMs: 5_000, requestTimeoutMs: 60_000 };
  const settings = { listen: '127.0.0.1:0', replicas: 1, expectNodes: 1, ...longTimeouts, ...overrides };
  const server = await openServer(readConfiguration([{ formatName: (name) => name, values: settings }]), log);
  let closed: Promise<void> | undefined;
  const close = () => {
    closed ??= server.close();
    return closed;
  };
  t.teardown(close);
  void server.whenFailed.then((error) => t.log(error));
  const { address, node, whenFailed, faultInjection, reload } = server;
  return { address, close, node, whenFailed, faultInjection, reload };
}

/** Runs a cluster in this process in which every node is a replica of every key. */
export async function openReplicas(
  t: ExecutionContext,
  count: number,
  overrides: Readonly<Record<string, unknown>> = {},
) {
  const settings = { ...overrides, replicas: count, expectNodes: count };
  const first = await openLoneServer(t, settings);
  const servers = [first];
  while (servers.length < count)
    servers.push(await openLoneServer(t, { ...settings, join: [first.address] }));
  const isWhole = ({ node }: typeof first): boolean =>
    node.unreadyReason === undefined && node.epoch.owners.length === count && !node.epoch.target;
  await until('all owners', async () => servers.every(isWhole) || undefined);
  return [first, ...servers.slice(1)] as const;
}

/** A log that collects its entries from level info up, as lines such as `warn message {"field":1}`. */
export function createRecordingLog(): Log & { readonly lines: readonly string[] } {
  const lines: string[] = [];
  const record = (level: string) => (fields: object, message: string) =>
    void lines.push(`${level} ${message} ${JSON.stringify(fields)}`);
  return { ...silent, lines, info: record('info'), warn: record('warn'), error: record('error') };
}
