import { must } from '../../../../base/lib/assert.ts';
import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { KernelProcess } from '../../kernel/process.ts';
import type { RunningProgram, Transport } from '../../kernel/program.ts';
import { createModules } from '../modules/create-modules.ts';
import { ServiceProcess } from '../process/service-process.ts';
import type { ServiceBundle } from '../start-process.ts';
import { ADAPTER_HOOK, AdapterCalls, fromOperation } from './adapter-calls.ts';

/** Starts the process of a workload's host that sends operations through an adapter. */
export function startWorkloadProcess(
  kernel: Kernel,
  kernelProcess: KernelProcess,
  adapter: ServiceBundle,
  locateError: (error: Error) => string,
): RunningProgram {
  const process = new ServiceProcess(kernel, kernelProcess, {
    serviceFolder: adapter.serviceFolder,
    locateError,
  });
  // It must not exit between two operations.
  process.handles.add(new Handle());
  return {
    transport: createAdapterTransport(process, kernel, adapter),
    signal: (name) => process.signal(name),
    pollEventually: () => process.assertions.pollEventually(),
    discard: () => process.onDiscard(),
  };
}

function createAdapterTransport(process: ServiceProcess, kernel: Kernel, adapter: ServiceBundle): Transport {
  const { globals, requireBuiltin } = createModules(process);
  const calls = new AdapterCalls(process);
  let isEvaluated = false;
  const call: Transport['call'] = (adapterCall, { host, client }, reply) =>
    startAbortable((signal) => {
      // The adapter is evaluated at the first operation, when the servers that it connects to are up.
      if (!isEvaluated) {
        isEvaluated = true;
        adapter.evaluate(globals, (name) =>
          name === ADAPTER_HOOK ? calls.setExports.bind(calls) : requireBuiltin(name),
        );
      }
      const { service, port } = must(kernel.names.plans[host - 1]?.process, 'process of host', host);
      calls.call(adapterCall, { host: kernel.names.getName(host), client, service, port, signal }, reply);
    });
  return { call, send: (operation, route, reply) => call(fromOperation(operation), route, reply) };
}

function startAbortable(start: (signal: AbortSignal) => void): () => void {
  const controller = new AbortController();
  start(controller.signal);
  return () => controller.abort(new DOMException('the operation has timed out', 'TimeoutError'));
}
