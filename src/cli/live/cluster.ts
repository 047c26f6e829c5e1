import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { isLoopback, splitAddress } from '../../live/address.ts';
import { DEFAULT_REPLICAS } from '../../live/cluster-joiner.ts';
import { checkAccess } from '../../live/configuration.ts';
import { Controller } from '../../live/controller/controller.ts';
import type { Worker } from '../../live/controller/worker.ts';
import { ServeError } from '../../live/serve-error.ts';
import { TlsFiles } from '../../live/tls.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { homeFolder } from '../home.ts';
import { replayIncident } from '../incident/replay-incident.ts';
import { err, out } from '../output.ts';
import { badInput } from '../user-error.ts';
import type { Flags } from './configure.ts';
import { readClusterSettings, readNodeSettings } from './configure.ts';
import { formatFirstRequests } from './first-requests.ts';
import { createNodeLauncher } from './launch-node.ts';
import { formatNodeTable, printTableChanges } from './node-table.ts';
import { waitForPorts } from './ports.ts';
import { makeDataFolder, waitForStop } from './serve.ts';

/**
 * Implements the `cluster` command: starts a controller, which spawns and supervises one process per node,
 * and runs until a signal arrives.
 * @param flags the settings shared by all nodes; each node gets a subfolder of `data`
 * @throws UserError
 */
export async function cluster(flags: Flags): Promise<ExitStatus> {
  const { nodes, host, port } = readClusterSettings(flags, process.env);
  const configuration = readNodeSettings({ ...flags, listen: `${host}:${port}` }, process.env);
  const { storage, token, readToken, replicas = Math.min(DEFAULT_REPLICAS, nodes) } = configuration;
  const data = storage === 'memory' ? undefined : (configuration.data ?? join('out', 'cluster'));
  const site = join(homeFolder(), 'dist', 'site');
  try {
    checkAccess(configuration, isLoopback(splitAddress(configuration.listen).host));
    const tls = TlsFiles.open(configuration);
    if (data !== undefined) makeDataFolder(data);
    const controller = await Controller.open({
      host,
      port,
      nodes,
      replicas,
      data,
      token,
      readToken,
      report: printWorkerEvent,
      reportError: (error) => err.line(`internal error while handling a request: ${inspect(error)}`),
      compat: configuration.compat,
      tls,
      site,
      maxValueBytes: configuration.maxValueBytes,
      launch: createNodeLauncher(configuration, data),
      replayIncident:
        configuration.flight === undefined ? undefined : replayIncident.bind(undefined, configuration.flight),
    });
    const stopped = waitForStop();
    const { length: workerCount } = controller.pool.workers;
    await waitForPorts(splitAddress(configuration.listen).host, [
      port,
      ...controller.pool.workers.map(({ number }) => port + number),
    ]).catch(async (error: unknown) => {
      await controller.stop();
      throw error;
    });
    const hint = workerCount === nodes ? '' : ' (as many as before; add-node starts another)';
    out.line(
      `starting ${workerCount} nodes${hint}, ${replicas} copies of each key, ${data ?? 'in memory'} …`,
    );
    const started = controller.start().then(() => true);
    if (await Promise.race([started, stopped.then(() => false)])) {
      const origin = `${tls === undefined ? 'http' : 'https'}://${host}:${port}`;
      const { workers } = controller.pool;
      const exampleRequests = formatFirstRequests(configuration, [
        workers[0]?.address ?? '',
        workers.at(-1)?.address ?? '',
      ]);
      const hasDashboard = existsSync(join(site, 'live.html'));
      const table = await printReady(controller, origin, hasDashboard, exampleRequests);
      const stopPrinting = printTableChanges(controller.pool, table);
      await stopped;
      stopPrinting();
    }
    out.line('stopping …');
    await controller.stop();
    out.line(data === undefined ? 'stopped' : `stopped; everything is kept in ${data}`);
    return EXIT.holds;
  } catch (error) {
    throw error instanceof ServeError ? badInput(error.message) : error;
  }
}

/** Set once all nodes have come up for the first time. */
let isStartupComplete = false;

/**
 * Logs a node's lifecycle event. Skips `is up` during startup, since the first table lists all nodes anyway.
 */
function printWorkerEvent(worker: Worker, event: string): void {
  if (isStartupComplete || event !== 'is up') out.line(`${formatTimeOfDay()}  n${worker.number} ${event}`);
}

/** Prints the node table, the URLs and some example requests, and returns the table's lines. */
async function printReady(
  controller: Controller,
  origin: string,
  hasDashboard: boolean,
  exampleRequests: readonly string[],
): Promise<readonly string[]> {
  isStartupComplete = true;
  const table = await formatNodeTable(controller.pool);
  for (const line of table) out.line(`  ${line}`);
  if (hasDashboard) out.line(`  see it  ${origin}/`);
  out.line(`  controller  ${origin}/status`);
  out.line('  try');
  for (const request of exampleRequests) out.line(`    ${request}`);
  out.line('ready; Ctrl-C stops it');
  return table;
}

/** Formats the local time, such as `14:05:09`. */
function formatTimeOfDay(): string {
  return new Date().toTimeString().slice(0, 8);
}
