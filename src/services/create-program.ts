import type Http from 'node:http';
import type { Globals } from '../hosted/globals/create-globals.ts';
import { must } from '../lib/assert.ts';
import type { Handlers, NodeContext } from '../scenario/protocol.ts';
import type { NodeRuntime, ProtocolProgram } from '../scenario/protocol-program.ts';
import type { ServiceHost } from '../scenario/services.ts';
import { formatHostNames, getProgramKey } from '../scenario/services.ts';
import { CommandProcess } from './command/command-process.ts';
import type { ServerProgram, StartServer } from './command/server-program.ts';
import type { ServiceFolder } from './fs/service-folder.ts';
import { sendExternalRequest } from './http/external-request.ts';
import { createModules } from './modules/create-modules.ts';
import { formatHostsFile, getAddress } from './net/addresses.ts';
import { ServiceProcess } from './process/service-process.ts';
import type { Segment } from './tcp/segment.ts';
import { TcpStack } from './tcp/tcp-stack.ts';

/** A Node service, bundled so that it can run in the simulator. */
export interface ServiceBundle {
  /** Runs the service's code from scratch. Called once per process, so processes share no module state. */
  readonly evaluate: (globals: Globals, require: (name: string) => unknown) => void;
  /**
   * The folder with the service's code and data; undefined for a built-in server, which has no user files.
   */
  readonly serviceFolder: ServiceFolder | undefined;
}

/**
 * The entry point of this folder: creates the hooks through which the simulator starts, steps, signals and
 * discards hosts that run services. Each host runs one process of the service that the scenario assigns to
 * it.
 * @param bundles keyed by `getProgramKey`; an external program has a `StartServer` function instead of a
 * bundle
 * @param locateError returns where in the user's code an error was created, or an empty string
 */
export function createServicesProgram(
  bundles: ReadonlyMap<string, ServiceBundle | StartServer>,
  locateError: (error: Error) => string,
): Pick<ProtocolProgram, 'start' | 'runStep' | 'signal' | 'discard' | 'getHostName'> {
  /** The process of each running host. */
  const processes = new WeakMap<NodeRuntime, ServiceProcess>();
  /** The external program of each host that runs one. */
  const servers = new WeakMap<NodeRuntime, ServerProgram>();
  /** The host that is being stepped. `start` runs within a step, and is not passed its runtime. */
  let currentRuntime: NodeRuntime | undefined;
  const start = (node: NodeContext, hosts: readonly ServiceHost[]): Handlers => {
    const runtime = must(currentRuntime, 'an acting node');
    const programKey = getProgramKey(must(hosts[node.id - 1]?.process, 'process of host', node.id));
    const bundle = must(bundles.get(programKey), 'bundle of', programKey);
    const serviceFolder = typeof bundle === 'function' ? undefined : bundle.serviceFolder;
    const process = new ServiceProcess(node, runtime, { hosts, serviceFolder, locateError });
    processes.set(runtime, process);
    const stack = new TcpStack(process);
    const { globals, requireBuiltin } = createModules(process, stack);
    process.step(() => {
      if (typeof bundle === 'function') {
        const server = startServer(bundle, process);
        servers.set(runtime, server);
        new CommandProcess(process, stack, server).start();
      } else bundle.evaluate(globals, requireBuiltin);
    });
    return {
      received: (from, segment) => stack.receive(from, segment as Segment),
      requested: (request, operation) => {
        const http = requireBuiltin('http') as typeof Http;
        const service = { process, stack, request: http.request };
        sendExternalRequest(service, operation, (answer) => node.reply(request, answer));
      },
    };
  };
  return {
    start,
    getHostName: (host, hosts) => formatHostNames(hosts)[host - 1],
    runStep: (node, callback) => {
      const process = processes.get(node);
      currentRuntime = node;
      // In its first step, a host has no process yet.
      if (process === undefined) callback();
      else process.step(callback);
    },
    signal: (node, name) => {
      const process = processes.get(node);
      if (process === undefined || process.hasExited) return;
      process.note(`gets ${name}`);
      process.signal(name);
    },
    discard: (node, isRunOver) => {
      processes.get(node)?.onDiscard();
      const server = servers.get(node);
      server?.kill();
      if (isRunOver) server?.removeFiles();
    },
  };
}

/**
 * Starts an external program. Its real files should survive a crash only if the host keeps its simulated
 * disk, so a marker entry on that disk tracks whether to keep them.
 */
function startServer(startProgram: StartServer, process: ServiceProcess): ServerProgram {
  const { node, loop, plan, name } = process;
  const keepsFiles = node.saved.length > 0;
  if (!keepsFiles) node.save('has files', () => {});
  return startProgram({
    hostKey: loop.node.hostKey,
    keepsFiles,
    address: getAddress(node.id),
    hostsFile: formatHostsFile(process),
    environment: {
      HOSTNAME: name,
      ...plan.env,
      ...(plan.port === undefined ? {} : { PORT: `${plan.port}` }),
    },
    // Combine two 16-bit halves into a 32-bit seed.
    seed: node.random(0x1_0000) * 0x1_0000 + node.random(0x1_0000),
  });
}
