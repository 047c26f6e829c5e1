import type Http from 'node:http';
import { must } from '../../base/lib/assert.ts';
import type { Segment } from '../../sim/kernel/segment.ts';
import { TcpStack } from '../../sim/kernel/tcp-stack.ts';
import type { Handlers, NodeContext } from '../../sim/scenario/protocol.ts';
import type { NodeRuntime, ProtocolProgram } from '../../sim/scenario/protocol-program.ts';
import { getProgramKey, nameServiceHosts, type ServiceHost } from '../../sim/scenario/services.ts';
import { CommandProcess } from '../native/command-process.ts';
import type { ServerOptions, ServerProgram, StartServer } from '../native/server-program.ts';
import type { Globals } from '../sandbox/globals/create-globals.ts';
import type { ServiceFolder } from './fs/service-folder.ts';
import { sendExternalRequest } from './http/external-request.ts';
import { createModules } from './modules/create-modules.ts';
import { formatHostsFile, getAddress } from './net/addresses.ts';
import { ServiceProcess } from './process/service-process.ts';

/** A Node service, bundled so that it can run in the simulator. */
export interface ServiceBundle {
  /** Runs the service's code from scratch. Called once per process, so processes share no module state. */
  readonly evaluate: (globals: Globals, require: (name: string) => unknown) => void;
  /** The folder with the service's code and data; undefined for a built-in server, which has no files. */
  readonly serviceFolder: ServiceFolder | undefined;
}

/**
 * The entry point of this folder: creates the hooks through which the simulator starts, steps, signals and
 * discards hosts that run services. Each host runs one process of the service that the scenario assigns to
 * it.
 * @param codeByKey by `getProgramKey`: the bundle of a Node service, or the function that starts an external
 * one
 * @param locateError returns where in the user's code an error was created, or an empty string
 */
export function createServicesProgram(
  codeByKey: ReadonlyMap<string, ServiceBundle | StartServer>,
  locateError: (error: Error) => string,
): Pick<ProtocolProgram, 'start' | 'runStep' | 'signal' | 'discard' | 'getHostName'> {
  /** The process of each running host. */
  const processes = new WeakMap<NodeRuntime, ServiceProcess>();
  /** The real process behind each host that runs an external service. */
  const externalServers = new WeakMap<NodeRuntime, ServerProgram>();
  /** The host that is being stepped. `start` runs within a step, and is not passed its runtime. */
  let currentRuntime: NodeRuntime | undefined;
  const start = (context: NodeContext, hosts: readonly ServiceHost[]): Handlers => {
    const runtime = must(currentRuntime, 'runtime of the host being stepped');
    const key = getProgramKey(must(hosts[context.id - 1]?.process, 'process of host', context.id));
    const code = must(codeByKey.get(key), 'code of', key);
    const isExternal = typeof code === 'function';
    const serviceFolder = isExternal ? undefined : code.serviceFolder;
    const process = new ServiceProcess(context, runtime, { hosts, serviceFolder, locateError });
    processes.set(runtime, process);
    const stack = new TcpStack(process);
    const { globals, requireBuiltin } = createModules(process, stack);
    process.step(() => {
      if (!isExternal) return code.evaluate(globals, requireBuiltin);
      const server = code(prepareServer(process));
      externalServers.set(runtime, server);
      new CommandProcess(process, stack, server).start();
    });
    return {
      received: (from, segment) => stack.receive(from, segment as Segment),
      requested: (request, operation) => {
        const { request: startRequest } = requireBuiltin('http') as typeof Http;
        sendExternalRequest({ process, stack, startRequest }, operation, (answer) =>
          context.reply(request, answer),
        );
      },
    };
  };
  return {
    start,
    getHostName: (host, hosts) => nameServiceHosts(hosts)[host - 1],
    runStep: (runtime, callback) => {
      const process = processes.get(runtime);
      currentRuntime = runtime;
      // In its first step, a host has no process yet.
      if (process === undefined) callback();
      else process.step(callback);
    },
    signal: (runtime, name) => {
      const process = processes.get(runtime);
      if (process === undefined || process.hasExited) return;
      process.note(`gets ${name}`);
      process.signal(name);
    },
    discard: (runtime, isRunOver) => {
      processes.get(runtime)?.onDiscard();
      const server = externalServers.get(runtime);
      server?.kill();
      if (isRunOver) server?.removeFiles();
    },
  };
}

/**
 * Returns the options for starting an external service. Its real files should survive a crash only if the host
 * keeps its simulated disk, so this saves a marker entry on that disk.
 */
function prepareServer(process: ServiceProcess): ServerOptions {
  const { node, runtime, name } = process;
  const { env, port } = process.plan;
  const keepsFiles = node.saved.length > 0;
  if (!keepsFiles) node.save('has files', () => {});
  return {
    hostKey: runtime.hostKey,
    keepsFiles,
    address: getAddress(node.id),
    hostsFile: formatHostsFile(process),
    environment: { HOSTNAME: name, ...env, ...(port === undefined ? {} : { PORT: `${port}` }) },
    // Combine two 16-bit halves into a 32-bit seed.
    seed: process.randomBelow(0x1_0000) * 0x1_0000 + process.randomBelow(0x1_0000),
  };
}
