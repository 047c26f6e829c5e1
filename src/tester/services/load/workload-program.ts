/** Prepares and starts the process of a workload's host, for requests by `http`, `tcp`, `command` or `grpc`. */

import type * as Http2 from 'node:http2';
import { resolve } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { mapTexts } from '../../../base/lib/json.ts';
import { LIMITS } from '../../../base/lib/limits.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { splitCommand } from '../../../systems/process/command-words.ts';
import { getMessage } from '../../../systems/sandbox/error-context.ts';
import { Handle } from '../../../systems/sandbox/globals/timers.ts';
import type { CommandPlan, WorkloadHostPlan } from '../../plan/services.ts';
import { type CommandApi, type GrpcApi, ROUTE_NAMES } from '../../plan/store-api.ts';
import type { ServicesCode } from '../hosting/services-code.ts';
import type { RunningProgram, Transport } from '../kernel/program.ts';
import { CommandProcess } from '../native/command-process.ts';
import type { StartServer } from '../native/server-program.ts';
import { loadCodecs } from '../node/codecs/load-codecs.ts';
import type { GrpcMethod } from '../node/codecs/protobuf.ts';
import type { ProtoDefinitions } from '../node/codecs/read-proto.ts';
import { createModules } from '../node/modules/create-modules.ts';
import { ServiceProcess } from '../node/process/service-process.ts';
import { listLines } from '../responses/response-kind.ts';
import { deliverByCommand, type StartClient } from '../transports/command.ts';
import { ConnectionPool, type SocketLink } from '../transports/connection-pool.ts';
import { deliverOverGrpc, type SessionLink } from '../transports/grpc.ts';
import { createHttpTransport } from '../transports/http.ts';
import { deliverByShell } from '../transports/shell.ts';
import { deliverOverTcp } from '../transports/tcp.ts';
import { createTemplateTransport, selectRoute } from '../transports/template-transport.ts';
import type { CommandRunners } from './command-runners.ts';

type StartProgram = ServicesCode['startProgram'];

/** Many clients take their ID from the clock, and a store would drop the writes of a second client with the same ID. */
const START_SPACING_NS = 1009;
const START_OFFSETS = 500;
/** Line editors then draw no colours and hints. The leak check of AddressSanitizer never ends under a tracer. */
const CLIENT_ENVIRONMENT = { TERM: 'dumb', ASAN_OPTIONS: 'detect_leaks=0' };

/** @throws UserError if the file cannot be read, or the requests do not fit it */
export function readWorkloadProto(
  { grpc, references }: WorkloadHostPlan,
  folder: string,
): ProtoDefinitions | undefined {
  if (grpc === undefined) return undefined;
  const includes = (grpc.include ?? []).map((path) => resolve(folder, path));
  const definitions = blame('grpc.proto', () =>
    loadCodecs().readProto(resolve(folder, grpc.proto), includes),
  );
  openMethods(grpc, definitions, references);
  return definitions;
}

function openMethods(
  api: GrpcApi,
  definitions: ProtoDefinitions,
  references: WorkloadHostPlan['references'],
): ReadonlyMap<string, GrpcMethod> {
  const methods = new Map<string, GrpcMethod>();
  for (const name of ROUTE_NAMES) {
    const route = api[name];
    if (route === undefined) continue;
    const method = blame(`grpc.${name}.method`, () => loadCodecs().openMethod(definitions, route.method));
    const sample = mapTexts(
      route.body,
      (text) =>
        references?.[text] ?? text.replace(/^\$?\{(?:index|port|length|client|sequence)\b[^{}]*\}$/, '1'),
    );
    blame(`grpc.${name}.body`, () => method.encode(sample));
    methods.set(route.method, method);
  }
  return methods;
}

function blame<Result>(field: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw badInput(`workload.${field}: ${getMessage(error)}`);
  }
}

/**
 * Returns undefined for an adapter.
 * @throws UserError if a program does not exist
 */
export function loadWorkloadProgram(
  plan: WorkloadHostPlan,
  commands: CommandRunners,
  definitions: ProtoDefinitions | undefined,
): StartProgram | undefined {
  const { tcp, cli, grpc } = plan;
  if (cli !== undefined) return loadClient(plan, cli, commands);
  if (tcp !== undefined) {
    for (const name of tcp.resp ? ROUTE_NAMES : [])
      blame(`tcp.${name}`, () => listLines(tcp[name]?.send ?? '').map(splitCommand));
    return (kernel, process) => {
      const connections = new ConnectionPool<SocketLink>(kernel, process);
      const deliver = deliverOverTcp(kernel, process, tcp, connections);
      return toProgram({ ...createTemplateTransport(kernel, selectRoute(tcp), deliver), connections });
    };
  }
  if (plan.adapter !== undefined) return undefined;
  if (grpc === undefined) return (kernel, process) => toProgram(createHttpTransport(kernel, process));
  const methods = openMethods(grpc, must(definitions, 'the proto file'), plan.references);
  return (kernel, kernelProcess) => {
    const process = new ServiceProcess(kernel, kernelProcess, {
      serviceFolder: undefined,
      locateError: () => '',
    });
    // It must not exit between two operations.
    process.handles.add(new Handle());
    const http2 = createModules(process).requireBuiltin('http2') as typeof Http2;
    const connections = new ConnectionPool<SessionLink>(kernel, kernelProcess);
    const deliver = deliverOverGrpc(kernel, http2, grpc, methods, connections);
    return toProgram({ ...createTemplateTransport(kernel, selectRoute(grpc), deliver), connections });
  };
}

function toProgram(transport: Transport, discard: RunningProgram['discard'] = () => {}): RunningProgram {
  return { transport, signal: () => {}, discard };
}

function loadClient(plan: WorkloadHostPlan, api: CommandApi, commands: CommandRunners): StartProgram {
  const { shell } = api;
  const runner = commands.get(toClientPlan(plan, api));
  for (const name of shell === undefined ? ROUTE_NAMES : [])
    blame(`command.${name}`, () => api[name] && runner.checkCommand(api[name].send));
  return (kernel, parent, hostKey) => {
    let [latest, startCount]: [CommandProcess | undefined, number] = [undefined, 0];
    const start: StartClient = (words, listener, hasTerminal = false) => {
      const process = kernel.spawn(parent.onError);
      process.hold(parent.hold(() => process.end()));
      const startServer: StartServer = (options) => {
        const environment = { ...CLIENT_ENVIRONMENT, ...options.environment };
        return runner.startClient(words, {
          ...options,
          environment,
          hasTerminal,
          outputBytes: LIMITS.response,
        });
      };
      startCount += 1;
      const program = new CommandProcess(kernel, process, startServer, hostKey, {
        ...listener,
        startOffsetNs: (startCount % START_OFFSETS) * START_SPACING_NS,
        onEnd: (end, lastLine) => {
          process.end();
          listener.onEnd(end, lastLine);
        },
      });
      latest = program;
      process.hold(() => program.discard({ isRunOver: false }));
      const kill = (): void => process.end();
      process.hold(() => running.delete(program));
      running.add(program);
      return { type: (text) => program.type(text), kill };
    };
    const running = new Set<CommandProcess>();
    const deliver =
      shell === undefined
        ? deliverByCommand(parent, start)
        : deliverByShell(kernel, parent, { ...api, shell }, start);
    return toProgram(createTemplateTransport(kernel, selectRoute(api), deliver), (options) => {
      for (const program of [...running, latest]) program?.discard(options);
    });
  };
}

/** The command by which the workload's host gets its files and its PATH. */
export function toClientPlan(
  { service, env, date }: WorkloadHostPlan,
  { shell, put, cwd, prepare }: CommandApi,
): CommandPlan {
  return {
    service,
    command: shell ?? put.send,
    ...(env && { env }),
    ...(date && { date }),
    ...(cwd && { cwd }),
    ...(prepare && { prepare }),
  };
}
