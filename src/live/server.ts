import type { Server as HttpServer } from 'node:http';
import type { Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import { Server as GrpcServer, ServerCredentials } from '@grpc/grpc-js';
import { getAdvertisedAddress, isLoopback, splitAddress } from './address.ts';
import { handleNodePage } from './compat/node-pages.ts';
import type { Configuration } from './configuration.ts';
import { checkAccess } from './configuration.ts';
import { FaultInjection } from './fault-injection/fault-injection.ts';
import { CHANNEL_OPTIONS } from './grpc/dialer.ts';
import type { Frame } from './grpc/frame.ts';
import { loadTalkMethod } from './grpc/frame.ts';
import { createStoreHandlers, loadStoreService } from './grpc/store.ts';
import { HttpClient } from './http-client.ts';
import type { LiveNodeOptions } from './live-node.ts';
import { LiveNode } from './live-node.ts';
import type { Log } from './log.ts';
import { getMemoryLimit, MemoryLimit } from './memory-limit.ts';
import { Metrics } from './metrics.ts';
import { importOptional } from './optional-package.ts';
import { Port } from './port.ts';
import { AccessControl } from './rest/access-control.ts';
import { createFastPath } from './rest/fast-path.ts';
import { createHttpServer, IDLE_TIMEOUT_MS } from './rest/http-server.ts';
import { KvRoutes } from './rest/kv.ts';
import { NODE_ROUTES } from './rest/node-routes.ts';
import { RingChanges } from './rest/ring-changes.ts';
import { RouteTable } from './rest/route-table.ts';
import { createRouter } from './rest/router.ts';
import { DataFolder } from './storage/folder.ts';
import { TlsFiles } from './tls.ts';
import type { Tracing } from './tracing/tracing.ts';

/** Allowance for the fields of a gRPC request other than its value. */
const GRPC_ENVELOPE_BYTES = 8_192;

/** A handle to a running node, returned by `openServer`. */
export interface RunningServer {
  readonly address: string;
  readonly node: LiveNode;
  /** Undefined outside of torture tests. */
  readonly faultInjection: FaultInjection | undefined;
  /** Resolves with the error if the node fails fatally. */
  readonly failed: Promise<Error>;
  /** Resolves when the node has left the ring on request. */
  readonly left: Promise<void>;
  /** Shuts down gracefully: drains requests in flight and flushes the log. */
  readonly close: () => Promise<void>;
}

/**
 * Starts a node in this process; the entry point of the `serve` command. Opens the data folder, recovers the
 * log, listens on the port, and wires the HTTP and gRPC APIs to the node.
 * @throws ServeError if any step fails
 */
export async function openServer(configuration: Configuration, log: Log): Promise<RunningServer> {
  const { host, port: requestedPort } = splitAddress(configuration.listen);
  checkAccess(configuration, isLoopback(host));
  const tls = TlsFiles.open(configuration, log);
  const maxMemoryBytes = getMemoryLimit(configuration.maxMemory);
  const { drill, requestTimeoutMs, token } = configuration;
  const faultInjection = drill === undefined ? undefined : FaultInjection.parse(drill);
  const httpClient = new HttpClient({ token, tls });
  const folder = await DataFolder.open({ ...configuration, path: configuration.data });
  const tracing = await openTracing(configuration, folder);
  const http = createHttpServer(requestTimeoutMs);
  const peerServer = new GrpcServer(CHANNEL_OPTIONS);
  const clientServer = new GrpcServer({
    'grpc.max_receive_message_length': configuration.maxValueBytes + GRPC_ENVELOPE_BYTES,
  });
  const { port, handlers } = createPort({ http, peerServer, clientServer }, tls, requestTimeoutMs);
  // Set as soon as the node exists, because from then on it owns the folder.
  let nodeToClose: LiveNode | undefined;
  try {
    const recovery = await folder.engine.recover();
    const portNumber = await port.listen(host, requestedPort);
    const address = configuration.advertise ?? getAdvertisedAddress(host, portNumber, networkInterfaces());
    tls?.checkHost(splitAddress(address).host);
    const [failed, onFailure] = createDeferred<Error>();
    const [left, onLeft] = createDeferred<void>();
    const dependencies = { configuration, log, tls, httpClient, tracing };
    const node = new LiveNode({
      ...dependencies,
      folder,
      recovery,
      address,
      faultInjection,
      onFailure,
      onLeft,
    });
    nodeToClose = node;
    const memory = new MemoryLimit(node, maxMemoryBytes, log);
    peerServer.addService(
      { Talk: loadTalkMethod() },
      { Talk: (call: ServerDuplexStream<Frame, Frame>) => node.accept(call) },
    );
    const clientHandlers = createClientHandlers(node, { ...dependencies, memory });
    const storeHandlers = createStoreHandlers(clientHandlers);
    // Both serve the client API, because without a CA, `Port` hands clients to `peerServer` too.
    for (const server of [peerServer, clientServer]) server.addService(loadStoreService(), storeHandlers);
    handlers.http = createHttpHandler(http, clientHandlers);
    handlers.pipes = (socket) => node.mesh.acceptPipe(socket);
    node.start();
    const close = async (): Promise<void> => {
      port.close();
      http.close();
      memory.close();
      // The node drains its requests first, so the servers and connections that carry the replies close after
      // it.
      await node.close();
      peerServer.forceShutdown();
      clientServer.forceShutdown();
      await tracing?.close();
      port.destroyConnections();
    };
    return { address, node, faultInjection, failed, left, close };
  } catch (error) {
    await cleanUpFailedStart(port, folder, nodeToClose);
    throw error;
  }
}

interface Servers {
  readonly http: HttpServer;
  readonly peerServer: GrpcServer;
  readonly clientServer: GrpcServer;
}

/**
 * Creates the port, and returns it with its mutable `handlers`. The caller replaces the handlers once the
 * node exists; until then, HTTP connections get no replies and pipes are closed.
 */
function createPort(
  { http, peerServer, clientServer }: Servers,
  tls: TlsFiles | undefined,
  timeoutMs: number,
) {
  const handlers = {
    http: (socket: Socket): void => void http.emit('connection', socket),
    pipes: (socket: Socket): void => void socket.destroy(),
  };
  const port = new Port(
    {
      grpcPeers: createConnectionInjector(peerServer),
      grpcClients: createConnectionInjector(clientServer),
      // Look these up on every connection, because they are replaced later.
      http: (socket) => handlers.http(socket),
      pipes: (socket) => handlers.pipes(socket),
    },
    tls,
    timeoutMs,
  );
  return { port, handlers };
}

/**
 * Closes whatever a failed start left open. Otherwise the process would stay alive and keep accepting
 * connections.
 */
async function cleanUpFailedStart(port: Port, folder: DataFolder, node: LiveNode | undefined): Promise<void> {
  port.close();
  port.destroyConnections();
  const closing = node?.close() ?? folder.engine.close().finally(() => folder.release());
  // The caller reports the startup error, which matters more than an error in the cleanup.
  await closing.catch(() => {});
}

/** Returns a promise and its resolve function, like `Promise.withResolvers` in Node 22. */
function createDeferred<T>(): readonly [Promise<T>, (value: T) => void] {
  let resolveOuter: (value: T) => void = () => {};
  return [new Promise<T>((resolve) => (resolveOuter = resolve)), (value) => resolveOuter(value)];
}

const OPEN_TELEMETRY_PACKAGES = ['exporter-trace-otlp-http', 'resources', 'sdk-trace-base']
  .map((name) => `@opentelemetry/${name}`)
  .join(' ');

/**
 * Sets up tracing if `--otlp-endpoint` is set. The OpenTelemetry packages are optional, so they are loaded
 * lazily.
 */
async function openTracing(
  { otlpEndpoint }: Configuration,
  { node }: DataFolder,
): Promise<Tracing | undefined> {
  if (otlpEndpoint === undefined) return undefined;
  const { openTelemetry } = await importOptional(
    () => import('./tracing/open-telemetry.ts'),
    '--otlp-endpoint',
    OPEN_TELEMETRY_PACKAGES,
  );
  return openTelemetry(otlpEndpoint, node);
}

/** Returns a function that hands a socket to a gRPC server that has no port of its own. */
function createConnectionInjector(server: GrpcServer): (socket: Socket) => void {
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  return (socket) => injector.injectConnection(socket);
}

/** Creates the request handlers and their dependencies, shared by the HTTP and gRPC client APIs. */
function createClientHandlers(
  node: LiveNode,
  options: Pick<LiveNodeOptions, 'configuration' | 'log' | 'tls' | 'httpClient' | 'tracing'> & {
    readonly memory: MemoryLimit;
  },
) {
  const { configuration, log, tls, httpClient, tracing, memory } = options;
  const { requestQueue, watchers } = node;
  const metrics = new Metrics(node, memory, tls);
  const ringChanges = new RingChanges(node, httpClient);
  const accessControl = new AccessControl(configuration);
  const warningSources = tls === undefined ? [node, memory] : [node, memory, tls];
  const kv = new KvRoutes({ requestQueue, node: () => node.id, maxValueBytes: configuration.maxValueBytes });
  const keyContext = { kv, requestQueue, watchers };
  const context = { ...keyContext, node, configuration, metrics, httpClient, warningSources, ringChanges };
  return {
    ...keyContext,
    routes: new RouteTable(NODE_ROUTES),
    context,
    handleLegacy: configuration.compat
      ? (path: string, query: string) => handleNodePage(context, path, query)
      : undefined,
    accessControl,
    tracing,
    recordRequest: (method: string, status: number, seconds: number) =>
      metrics.recordRequest(method, status, seconds),
    reportError: (error: unknown) => log.error({ err: error }, 'internal error while handling a request'),
  };
}

/** Returns the handler for HTTP/1 connections: the fast path, which falls back to node:http. */
function createHttpHandler(
  http: HttpServer,
  options: ReturnType<typeof createClientHandlers>,
): (socket: Socket) => void {
  http.on('request', createRouter(options));
  // Tracing needs headers that the fast path does not parse.
  if (options.tracing !== undefined) return (socket) => void http.emit('connection', socket);
  return createFastPath({
    ...options,
    idleMs: IDLE_TIMEOUT_MS,
    handOff: (socket) => http.emit('connection', socket),
  });
}
