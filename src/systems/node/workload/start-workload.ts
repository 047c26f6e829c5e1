import type Http from 'node:http';
import { must } from '../../../base/lib/assert.ts';
import type { Kernel } from '../../../sim/kernel/kernel.ts';
import type { KernelProcess } from '../../../sim/kernel/process.ts';
import type { RunningProgram } from '../../../sim/kernel/program.ts';
import { Handle } from '../../sandbox/globals/timers.ts';
import { ExternalRequests } from '../http/external-request.ts';
import { createModules } from '../modules/create-modules.ts';
import { ServiceProcess } from '../process/service-process.ts';
import type { ServiceBundle } from '../start-process.ts';
import { ADAPTER_HOOK, AdapterCalls } from './adapter-calls.ts';

/** Starts the process of a workload's host. It sends operations through the adapter or, without one, over HTTP. */
export function startWorkloadProcess(
  kernel: Kernel,
  kernelProcess: KernelProcess,
  adapter: ServiceBundle | undefined,
  locateError: (error: Error) => string,
): RunningProgram {
  const process = new ServiceProcess(kernel, kernelProcess, {
    serviceFolder: adapter?.serviceFolder,
    locateError,
  });
  // It must not exit between two operations.
  process.handles.add(new Handle());
  const { globals, requireBuiltin } = createModules(process);
  const requests = new ExternalRequests(process, () => (requireBuiltin('http') as typeof Http).request);
  let calls: AdapterCalls | undefined;
  /** The adapter is evaluated at the first operation, when the servers that it connects to are up. */
  const getCalls = ({ evaluate }: ServiceBundle): AdapterCalls => {
    if (calls !== undefined) return calls;
    const newCalls = new AdapterCalls(process);
    calls = newCalls;
    evaluate(globals, (name) =>
      name === ADAPTER_HOOK ? newCalls.setExports.bind(newCalls) : requireBuiltin(name),
    );
    return newCalls;
  };
  return {
    workload: {
      sendHttp: (operation, { host }, reply) =>
        startAbortable((signal) => requests.send(operation, reply, host, signal)),
      callAdapter: (call, { host, client }, reply) =>
        startAbortable((signal) => {
          const { service, port } = must(kernel.names.plans[host - 1]?.process, 'process of host', host);
          const context = { host: kernel.names.getName(host), client, service, port, signal };
          getCalls(must(adapter, 'an adapter')).call(call, context, reply);
        }),
    },
    signal: (name) => process.signal(name),
    pollEventually: () => process.assertions.pollEventually(),
    discard: () => process.onDiscard(),
  };
}

function startAbortable(start: (signal: AbortSignal) => void): () => void {
  const controller = new AbortController();
  start(controller.signal);
  return () => controller.abort(new DOMException('the operation has timed out', 'TimeoutError'));
}
