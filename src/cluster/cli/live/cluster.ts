import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { formatCount } from '../../../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import { makeDataFolder } from '../../../base/os/make-folder.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { err, out } from '../../../cli/output.ts';
import { DEFAULT_REPLICAS } from '../../../store/node/cluster/cluster-entry.ts';
import { Controller } from '../../controller/controller.ts';
import type { Worker } from '../../controller/worker.ts';
import { isLoopback, splitAddress } from '../../server/address.ts';
import { type Configuration, checkAccessSettings } from '../../server/configuration.ts';
import { findContainerShare, getMemoryLimit } from '../../server/memory-limit.ts';
import { getMachineBytes } from '../../server/runtime/heap-size.ts';
import { ServeError } from '../../server/serve-error.ts';
import { TlsFiles } from '../../server/tls.ts';
import { Tokens } from '../../server/tokens.ts';
import { type ClusterSettings, type Flags, readClusterSettings, readNodeSettings } from './configure.ts';
import { formatFirstRequests } from './first-requests.ts';
import { createNodeLauncher } from './launch-node.ts';
import { formatNodeTable, printTableChanges } from './node-table.ts';
import { waitForPorts } from './ports.ts';
import { replayIncident } from './replay-incident.ts';
import { waitForStop } from './serve.ts';

/**
 * Implements the `cluster` command: starts a controller, which spawns and supervises one process per node,
 * and runs until a signal arrives.
 * @param flags the settings shared by all nodes; each node gets a subfolder of `data`
 * @throws UserError
 */
export async function runCluster(flags: Flags): Promise<ExitStatus> {
  const clusterSettings = readClusterSettings(flags, process.env);
  const { host, port } = clusterSettings;
  const configuration = readNodeSettings({ ...flags, listen: `${host}:${port}` }, process.env);
  const { storage, replicas = DEFAULT_REPLICAS } = configuration;
  const dataFolder = storage === 'memory' ? undefined : (configuration.data ?? join('out', 'cluster'));
  try {
    const plan = { ...clusterSettings, replicas, dataFolder };
    await runUntilStopped(await openController(plan, configuration), plan, configuration);
    out.line(dataFolder === undefined ? 'stopped' : `stopped; everything is kept in ${dataFolder}`);
    return EXIT.ok;
  } catch (error) {
    throw error instanceof ServeError ? badInput(error.message) : error;
  }
}

/** The controller's own settings. Those that it passes on to the nodes are in a `Configuration`. */
interface ClusterPlan extends ClusterSettings {
  readonly replicas: number;
  /** `undefined` if the nodes keep their data in memory. */
  readonly dataFolder: string | undefined;
}

/** The static files of the dashboard. */
const SITE_FOLDER = join(INSTALL_ROOT, 'dist', 'site');

function openController(
  { host, port, nodeCount, replicas, dataFolder }: ClusterPlan,
  configuration: Configuration,
): Promise<Controller> {
  const { compat, insecure, maxValueBytes, flight: flightPath } = configuration;
  checkAccessSettings(configuration, isLoopback(splitAddress(configuration.listen).host));
  const warn = (fields: object, message: string) =>
    err.line(`${message}: ${Object.values(fields).join(', ')}`);
  const tokens = new Tokens(configuration, { info: () => {}, warn });
  const tls = TlsFiles.open(configuration);
  if (dataFolder !== undefined) makeDataFolder(dataFolder);
  // The nodes share a container with each other and with the controller.
  const maxMemory =
    configuration.maxMemory === undefined
      ? findContainerShare(nodeCount + 1)
      : getMemoryLimit(configuration.maxMemory, { warn }, getMachineBytes(), nodeCount);
  return Controller.open({
    host,
    port,
    initialNodeCount: nodeCount,
    replicas,
    dataFolder,
    tokens,
    insecure,
    reportEvent: printWorkerEvent,
    reportError: (error) => err.line(`internal error while handling a request: ${inspect(error)}`),
    compat,
    tls,
    siteFolder: SITE_FOLDER,
    maxValueBytes,
    launch: createNodeLauncher({ ...configuration, maxMemory }, dataFolder),
    replayIncident: flightPath === undefined ? undefined : (incident) => replayIncident(flightPath, incident),
  });
}

/** Starts the nodes, prints their state until a signal arrives, and stops them. */
async function runUntilStopped(
  controller: Controller,
  plan: ClusterPlan,
  configuration: Configuration,
): Promise<void> {
  const { port, dataFolder } = plan;
  const stopped = waitForStop(() =>
    out.line('SIGHUP is ignored: changed token and TLS files are read within seconds'),
  );
  const { workers, replicas } = controller.pool;
  const ports = [port, ...workers.map(({ number }) => port + number)];
  await waitForPorts(splitAddress(configuration.listen).host, ports).catch(async (error: unknown) => {
    await controller.stop();
    throw error;
  });
  // An existing data folder decides the number of nodes, whatever --nodes says.
  const hint = workers.length === plan.nodeCount ? '' : ' (as many as before; add-node starts another)';
  const copyCount = Math.min(replicas, workers.length);
  const growth = copyCount < replicas ? ` (${replicas} once there are ${replicas} nodes)` : '';
  const copies = `${copyCount} ${copyCount === 1 ? 'copy' : 'copies'} of each key${growth}`;
  out.line(
    `starting ${formatCount(workers.length, 'node')}${hint}, ${copies}, ${dataFolder ?? 'in memory'} …`,
  );
  // A signal may arrive while the nodes are still starting.
  const hasStarted = await Promise.race([controller.start().then(() => true), stopped.then(() => false)]);
  if (hasStarted) {
    isStartupComplete = true;
    const table = await printReady(controller, plan, configuration);
    const stopPrinting = printTableChanges(controller.pool, table);
    await stopped;
    stopPrinting();
  }
  out.line('stopping …');
  await controller.stop();
}

/** Set once all nodes have come up for the first time. */
let isStartupComplete = false;

/** Logs a node's lifecycle event. Skips `is up` during startup, since the first table lists all nodes. */
function printWorkerEvent(worker: Worker, event: string): void {
  if (isStartupComplete || worker.state !== 'up')
    out.line(`${formatTimeOfDay()}  n${worker.number} ${event}`);
}

/** Prints the node table, the URLs and some example requests, and returns the table's lines. */
async function printReady(
  controller: Controller,
  plan: ClusterPlan,
  configuration: Configuration,
): Promise<readonly string[]> {
  const origin = `${configuration.tlsCert === undefined ? 'http' : 'https'}://${plan.host}:${plan.port}`;
  const hasDashboard = existsSync(join(SITE_FOLDER, 'live.html'));
  const { workers } = controller.pool;
  const exampleRequests = formatFirstRequests(configuration, [
    workers[0]?.address ?? '',
    workers.at(-1)?.address ?? '',
  ]);
  const table = await formatNodeTable(controller.pool);
  out.lines(table);
  if (hasDashboard) out.line(`  dashboard   ${origin}/`);
  out.line(`  controller  ${origin}/status`);
  out.line('  examples');
  out.lines(exampleRequests.map((request) => `    ${request}`));
  out.line('ready; Ctrl-C stops it');
  return table;
}

/** Formats the local time, such as `14:05:09`. */
function formatTimeOfDay(): string {
  return new Date().toTimeString().slice(0, 8);
}
