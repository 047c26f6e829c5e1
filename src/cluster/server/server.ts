import type { Server as HttpServer } from 'node:http';
import type { Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { Server as GrpcServer, ServerCredentials, type ServerDuplexStream } from '@grpc/grpc-js';
import type { NodeId } from '../../base/model/ids.ts';
import { findStuckWarning } from './absent-owners.ts';
import { getAdvertisedAddress, isLoopback, splitAddress } from './address.ts';
import { AdvertisedAddressCheck } from './advertised-address.ts';
import { AtomicService } from './atomic/atomic-service.ts';
import { createAtomicHandlers } from './atomic/grpc.ts';
import { BODY_LIMIT } from './atomic/routes.ts';
import { ClockMonitor } from './clock-monitor.ts';
import { handleLegacyNodeRoute } from './compat/legacy-node-routes.ts';
import { type Configuration, checkAccessSettings, checkCapacitySetting } from './configuration.ts';
import { FaultInjection } from './fault-injection/fault-injection.ts';
import { getMaxFlightBytes } from './flight/flight-recorder.ts';
import { admitDialer } from './grpc/admission.ts';
import { CHANNEL_OPTIONS } from './grpc/dialer.ts';
import { type Frame, loadTalkMethod } from './grpc/frame.ts';
import { createHealthHandlers, loadHealthService } from './grpc/health.ts';
import { getUnderlyingCall, limitRequests, setRequestLimit } from './grpc/request-limit.ts';
import { createStoreHandlers, loadStoreService } from './grpc/store.ts';
import { renewStreamMap } from './grpc/stream-map.ts';
import { findHeadroomWarning } from './headroom-advice.ts';
import { HttpClient } from './http-client.ts';
import { KeySpaces } from './key-spaces.ts';
import { LiveNode, type LiveNodeOptions } from './live-node.ts';
import type { Log } from './log.ts';
import { getMemoryLimit, MemoryLimit } from './memory-limit.ts';
import { Metrics } from './metrics.ts';
import { importOptional } from './optional-package.ts';
import { type ConnectionHandlers, Port } from './port.ts';
import type { Warnings } from './readiness.ts';
import { LogReplay } from './replay-log.ts';
import { AccessControl } from './rest/access-control.ts';
import { createHttpServer } from './rest/http-server.ts';
import { KvRoutes } from './rest/kv.ts';
import { NODE_ROUTES, type NodeContext } from './rest/node-routes.ts';
import { PeerRequests } from './rest/peer-requests.ts';
import { RingChanges } from './rest/ring-changes.ts';
import { RouteTable } from './rest/route-table.ts';
import { createRouter } from './rest/router.ts';
import { getDefaultLevel } from './settings.ts';
import { DataFolder } from './storage/folder.ts';
import { TlsFiles } from './tls.ts';
import { Tokens } from './tokens.ts';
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
  readonly whenFailed: Promise<Error>;
  /** Resolves when the node has left the ring on request. */
  readonly whenLeft: Promise<void>;
  /** Reads the files with tokens and certificates again. */
  readonly reload: () => void;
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
  checkAccessSettings(configuration, isLoopback(host));
  const tokens = new Tokens(configuration, log);
  const tls = TlsFiles.open(configuration, log);
  const maxMemoryBytes = getMemoryLimit(configuration.maxMemory, log);
  const { drill: faultOptionsJson } = configuration;
  const faultInjection = faultOptionsJson === undefined ? undefined : FaultInjection.parse(faultOptionsJson);
  const httpClient = new HttpClient({ tokens, tls });
  // Its packages may be missing, which must show before the folder is locked.
  const openTracing = await loadTracing(configuration, log);

  const folder = await DataFolder.open({ ...configuration, path: configuration.data });
  const tracing = openTracing?.(folder.nodeId);
  const services: Services = { configuration, log, tls, tokens, httpClient, tracing };
  const servers = createServers(services);
  const { port } = servers;
  // Set as soon as the node exists, because from then on it owns the folder.
  let nodeToClose: LiveNode | undefined;
  try {
    const wholeLog = new LogReplay(getMaxFlightBytes(configuration));
    const recovery = await folder.recover(wholeLog);
    const replay = wholeLog.finish(folder.facts);
    checkCapacitySetting(configuration, replay.state);
    const boundPort = await port.listen(host, requestedPort);
    const address = configuration.advertise ?? getAdvertisedAddress(host, boundPort, networkInterfaces());
    tls?.checkHost(splitAddress(address).host);

    const { promise: failure, resolve: onFailure } = Promise.withResolvers<Error>();
    const { promise: departure, resolve: onLeft } = Promise.withResolvers<void>();
    const options = { ...services, folder, recovery, address, faultInjection, maxMemoryBytes };
    const node = new LiveNode({ ...options, onFailure, onLeft }, replay);
    nodeToClose = node;
    const memoryLimit = new MemoryLimit(node, maxMemoryBytes, log);
    routePeers(servers, node, services);
    const context = createNodeContext(node, memoryLimit, services);
    routeClients(servers, context, services);
    node.start();

    const close = async (): Promise<void> => {
      port.close();
      servers.httpServer.close();
      memoryLimit.close();
      context.clockMonitor.close();
      tokens.close();
      // The node drains its requests first, while the connections that carry the replies are still open.
      await node.close();
      context.atomics.close();
      servers.peerServer.forceShutdown();
      servers.clientServer.forceShutdown();
      await tracing?.close();
      port.destroyConnections();
    };
    const reload = (): void => {
      tokens.reload();
      tls?.reload();
    };
    return { address, node, faultInjection, whenFailed: failure, whenLeft: departure, reload, close };
  } catch (error) {
    // Close whatever is open. Otherwise the process would stay alive and keep accepting connections.
    port.close();
    port.destroyConnections();
    const closing = nodeToClose?.close() ?? folder.engine.close().finally(() => folder.release());
    // The startup error matters more than an error in the cleanup.
    await closing.catch(() => {});
    throw error;
  }
}

/** What the node and its APIs both depend on. */
type Services = Pick<LiveNodeOptions, 'configuration' | 'log' | 'tls' | 'tokens' | 'httpClient' | 'tracing'>;

/** The node's one port, and the servers to which it hands connections. */
interface Servers {
  readonly port: Port;
  /** The one for pipes is replaced once the node exists. Until then, nothing is answered. */
  readonly handlers: { -readonly [Protocol in keyof ConnectionHandlers]: ConnectionHandlers[Protocol] };
  readonly httpServer: HttpServer;
  readonly peerServer: GrpcServer;
  readonly clientServer: GrpcServer;
}

function createServers({ configuration: { requestTimeoutMs, maxValueBytes }, tls, log }: Services): Servers {
  const httpServer = createHttpServer(requestTimeoutMs);
  const maxRequestBytes = Math.max(maxValueBytes, BODY_LIMIT.maxBytes) + GRPC_ENVELOPE_BYTES;
  const interceptors = [limitRequests(maxRequestBytes), renewStreamMap];
  // Nothing reads the statistics that channelz keeps of each call.
  const options = { 'grpc.enable_channelz': 0 };
  const peerServer = new GrpcServer({ ...CHANNEL_OPTIONS, ...options, interceptors });
  const clientServer = new GrpcServer({
    ...options,
    'grpc.max_receive_message_length': maxRequestBytes,
    interceptors: [renewStreamMap],
  });
  const handlers: Servers['handlers'] = {
    grpcPeers: createConnectionInjector(peerServer),
    grpcClients: createConnectionInjector(clientServer),
    http: (socket) => httpServer.emit('connection', socket),
    pipes: (socket) => socket.destroy(),
  };
  return {
    port: new Port(handlers, tls, requestTimeoutMs, log),
    handlers,
    httpServer,
    peerServer,
    clientServer,
  };
}

/** Hands the connections of other nodes to the mesh: streams of the RPC `Talk`, and their pipes. */
function routePeers(
  { peerServer, handlers, port }: Servers,
  { mesh, address }: LiveNode,
  { tokens, log }: Services,
): void {
  let hasWarned = false;
  const acceptStream = (call: ServerDuplexStream<Frame, Frame>) => {
    const underlyingCall = getUnderlyingCall(call);
    const { localAddress, localPort } = underlyingCall.getConnectionInfo();
    admitDialer(call, {
      tokens,
      addresses: { named: address, socket: `${localAddress}:${localPort}` },
      // Until then the dialer has the limits of a client.
      onAdmitted: (admission) => {
        setRequestLimit(underlyingCall, CHANNEL_OPTIONS['grpc.max_receive_message_length']);
        port.keepPeer(call.getPeer());
        mesh.accept(call, admission);
      },
      onTokenMissing: () => {
        const why = 'it has a token, and this node has none: to join its cluster, give the same --token';
        if (!hasWarned) log.warn({ from: call.getPeer(), why }, 'refusing a node');
        hasWarned = true;
      },
    });
  };
  peerServer.addService({ Talk: loadTalkMethod() }, { Talk: acceptStream });
  handlers.pipes = (socket) => mesh.acceptPipe(socket);
}

/** Serves the client API over gRPC and HTTP. */
function routeClients(
  servers: Servers,
  context: NodeContext,
  { configuration, log, tokens, tracing }: Services,
): void {
  const { httpServer, peerServer, clientServer } = servers;
  const { kv, requestQueue, watchers, metrics } = context;
  const accessControl = new AccessControl(tokens, configuration);
  const reportError = (error: unknown) =>
    log.error({ err: error }, 'internal error while handling a request');
  const recordRequest = metrics.recordRequest.bind(metrics);
  const storeHandlers = createStoreHandlers({
    kv,
    requestQueue,
    watchers,
    accessControl,
    tracing,
    reportError,
    recordRequest,
  });
  // Both serve the client API, because without a CA, `Port` hands clients to `peerServer` too.
  for (const server of [peerServer, clientServer]) server.addService(loadStoreService(), storeHandlers);

  const atomicHandlers = createAtomicHandlers({
    ...context,
    accessControl,
    tracing,
    reportError,
    recordRequest,
  });
  const atomicService = loadStoreService('Atomic');
  for (const server of [peerServer, clientServer]) server.addService(atomicService, atomicHandlers);
  const healthService = loadHealthService();
  for (const server of [peerServer, clientServer])
    server.addService(healthService, createHealthHandlers(context.node));

  const peerRequests = new PeerRequests(tokens, context.node.address);
  const httpOptions = { accessControl, peerRequests, reportError, recordRequest };
  const handleLegacy = configuration.compat ? handleLegacyNodeRoute.bind(undefined, context) : undefined;
  const routes = new RouteTable(NODE_ROUTES);
  httpServer.on('request', createRouter({ ...httpOptions, routes, context, handleLegacy, tracing }));
}

function createNodeContext(
  node: LiveNode,
  memoryLimit: MemoryLimit,
  services: Services,
): NodeContext & { readonly clockMonitor: ClockMonitor } {
  const { configuration, tls, httpClient } = services;
  const { requestQueue, watchers } = node;
  const atomics = new AtomicService(node, configuration, services.log);
  const keySpaces = new KeySpaces(node);
  const clockMonitor = new ClockMonitor(node, configuration, services.log);
  const addressCheck = new AdvertisedAddressCheck(node, httpClient, services.log);
  if (configuration.advertise !== undefined) addressCheck.start();
  const getWarnings = (): Warnings => ({
    clock: clockMonitor.warning,
    'log-growth': node.diskDelays.warning,
    'other-cluster': node.joiner.warning,
    'cannot-vote': node.ringMembership.warning,
    address: addressCheck.warning,
    'memory-limit': memoryLimit.warning,
    'no-room': findHeadroomWarning(node),
    certificate: tls?.warning,
    'missing-owners': findStuckWarning(node),
  });
  return {
    node,
    configuration,
    httpClient,
    requestQueue,
    watchers,
    keySpaces,
    kv: new KvRoutes({
      requestQueue,
      keySpaces,
      getNodeId: () => node.id,
      maxValueBytes: configuration.maxValueBytes,
      defaultLevel: getDefaultLevel(configuration),
    }),
    atomics,
    clockMonitor,
    metrics: new Metrics(node, memoryLimit, atomics, getWarnings, tls),
    ringChanges: new RingChanges(node, httpClient, services.log),
    getWarnings,
  };
}

/** Loads the optional packages for tracing if `--otlp-endpoint` is set. Returns the function that starts it. */
async function loadTracing(
  { otlpEndpoint }: Configuration,
  log: Log,
): Promise<((node: NodeId) => Tracing) | undefined> {
  if (otlpEndpoint === undefined) return undefined;
  const { openTelemetry } = await importOptional(
    () => import('./tracing/open-telemetry.ts'),
    '--otlp-endpoint',
    ['@opentelemetry/exporter-trace-otlp-http', '@opentelemetry/resources', '@opentelemetry/sdk-trace'],
  );
  return (node) => openTelemetry(otlpEndpoint, node, log);
}

/** Returns a function that hands a socket to a gRPC server that has no port of its own. */
function createConnectionInjector(server: GrpcServer): (socket: Socket) => void {
  const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
  return (socket) => injector.injectConnection(socket);
}
