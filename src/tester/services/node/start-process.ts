/** The entry of this folder: starts simulated Node processes on a kernel. */

import type Http from 'node:http';
import type { Answer, ClientRequest } from '../../../scenario/protocol.ts';
import type { Globals } from '../../../systems/sandbox/globals/create-globals.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RunningProgram, Transport } from '../kernel/program.ts';
import { saveFiles } from './fs/save-files.ts';
import type { ServiceFolder } from './fs/service-folder.ts';
import { decodeHttpRequest, ExternalRequests } from './http/external-request.ts';
import { refuseProxy } from './http/ignored-proxy.ts';
import type { SourceLocator } from './load/source-locator.ts';
import { createModules } from './modules/create-modules.ts';
import type { SimulatedSocket } from './net/socket.ts';
import { OriginTracker } from './origins/origin-tracker.ts';
import { ServiceProcess } from './process/service-process.ts';

/** A Node service, bundled so that it can run in the simulator. */
export interface ServiceBundle {
  /**
   * Runs the service's code from scratch. Called once per process, so processes share no module state.
   * Returns a promise if the code has a top-level `await`.
   */
  readonly evaluate: (globals: Globals, require: (name: string) => unknown) => unknown;
  /** The folder with the service's code and data; undefined for a stand-in, which has no files. */
  readonly serviceFolder: ServiceFolder | undefined;
}

export function startNodeProcess(
  kernel: Kernel,
  kernelProcess: KernelProcess,
  { evaluate, serviceFolder }: ServiceBundle,
  locator: SourceLocator,
): RunningProgram {
  const process = new ServiceProcess(kernel, kernelProcess, {
    serviceFolder,
    locateError: (error) => locator.locateCaller(error),
    locateLine: (error) => locator.locateError(error),
  });
  const { env } = kernel.plan;
  if (env?.['NODE_USE_ENV_PROXY'] === '1' || env?.['NODE_OPTIONS']?.includes('--use-env-proxy'))
    refuseProxy(kernel, 'NODE_USE_ENV_PROXY', env);
  if (kernel.observer?.findsOrigins === true && serviceFolder !== undefined)
    process.origins = new OriginTracker({
      isRunning: () => process.isRunning,
      isDeferred: () => kernel.observer?.defersOrigins?.() === true,
      locate: (file, line, column) => locator.locateLine(file, line, column),
      nameConnection: (socket) => (socket as SimulatedSocket).connectionKey,
    });
  process.origins?.start();
  const { globals, requireBuiltin } = createModules(process);
  kernelProcess.post(() => {
    const result = evaluate(globals, requireBuiltin);
    if (!(result instanceof Promise)) return;
    process.isEvaluating = kernel.exitsWhenIdle;
    const end = (): void => {
      process.isEvaluating = false;
    };
    // A rejection passes on to the new promise, and so stays unhandled.
    void result.then(end, (error: unknown) => {
      end();
      process.topLevelError = error;
      throw error;
    });
  });
  return {
    inspector: { saveFiles: (folder, entries) => saveFiles(process, folder, entries) },
    signal: (name) => process.signal(name),
    pollEventually: () => process.assertions.pollEventually(),
    discard: () => {
      process.origins?.stop();
      process.onDiscard();
    },
  };
}

/** Starts a process without code of the user, which sends operations to the host's service as HTTP requests. */
export function startGateway(kernel: Kernel, kernelProcess: KernelProcess, routes: Transport) {
  const process = new ServiceProcess(kernel, kernelProcess, {
    serviceFolder: undefined,
    locateError: () => '',
  });
  const { requireBuiltin } = createModules(process);
  const requests = new ExternalRequests(process, () => (requireBuiltin('http') as typeof Http).request);
  return {
    send: (operation: ClientRequest, reply: (answer: Answer) => void): void =>
      kernelProcess.post(() => {
        const whole = decodeHttpRequest(operation);
        if (whole) requests.send(whole, reply);
        else routes.send(operation, { client: 1, host: kernel.host }, (answer) => reply(answer));
      }),
    discard: (): void => process.onDiscard(),
  };
}
