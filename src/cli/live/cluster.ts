import { existsSync } from 'node:fs';
import { join } from 'node:path';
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
import { out } from '../output.ts';
import { badInput } from '../user-error.ts';
import type { Flags } from './configure.ts';
import { readClusterSettings, readNodeSettings } from './configure.ts';
import { formatFirstRequests } from './first-requests.ts';
import { createNodeLauncher } from './launch-node.ts';
import { formatNodeTable, printTableChanges } from './node-table.ts';
import { waitForPorts } from './ports.ts';
import { makeDataFolder, waitForStop } from './serve.ts';

/**
 * Runs a whole cluster on this machine until it is stopped by a signal.
 * @param flags of every node; `data` holds a folder for each of them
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
    const isReady = controller.start().then(() => true);
    if (await Promise.race([isReady, stopped.then(() => false)])) {
      const origin = `${tls === undefined ? 'http' : 'https'}://${host}:${port}`;
      const { workers } = controller.pool;
      const requests = formatFirstRequests(configuration, [
        workers[0]?.address ?? '',
        workers.at(-1)?.address ?? '',
      ]);
      const table = await printReady(controller, origin, existsSync(join(site, 'live.html')), requests);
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

/** Whether all nodes have started for the first time. */
let hasStarted = false;

/** @param event such as `is up`, which is printed for restarts only: the first table lists all nodes */
function printWorkerEvent(worker: Worker, event: string): void {
  if (hasStarted || event !== 'is up') out.line(`${formatTimeOfDay()}  n${worker.number} ${event}`);
}

/**
 * Prints the state of the cluster, and commands to try. @param hasPage whether the dashboard was built.
 * @returns the printed table of nodes
 */
async function printReady(
  controller: Controller,
  origin: string,
  hasPage: boolean,
  requests: readonly string[],
): Promise<readonly string[]> {
  hasStarted = true;
  const table = await formatNodeTable(controller.pool);
  for (const line of table) out.line(`  ${line}`);
  if (hasPage) out.line(`  see it  ${origin}/`);
  out.line(`  controller  ${origin}/status`);
  out.line('  try');
  for (const request of requests) out.line(`    ${request}`);
  out.line('ready; Ctrl-C stops it');
  return table;
}

/** The local time as `14:05:09`. */
function formatTimeOfDay(): string {
  return new Date().toTimeString().slice(0, 8);
}
