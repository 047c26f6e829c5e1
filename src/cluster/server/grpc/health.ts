/** gRPC's standard health service. Like `GET /ready` and `GET /health`, it needs no token. */
import { fileURLToPath } from 'node:url';
import type {
  ServerUnaryCall,
  ServerWritableStream,
  ServiceDefinition,
  sendUnaryData,
  UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import type { LiveNode } from '../live-node.ts';
import { createGrpcError } from './store.ts';

const WATCH_INTERVAL_MS = 250;
/** The empty name stands for the whole server. */
const READINESS_SERVICES: readonly string[] = ['', 'orrery.v1.Store', 'orrery.v1.Atomic'];

type ServingStatus = 'SERVING' | 'NOT_SERVING' | 'SERVICE_UNKNOWN';

interface HealthRequest {
  readonly service: string;
}

/** `health.proto` must be next to this file, or to its bundle. */
export function loadHealthService(): ServiceDefinition {
  const path = fileURLToPath(new URL('./health.proto', import.meta.url));
  return loadSync(path, { enums: String, defaults: true })['grpc.health.v1.Health'] as ServiceDefinition;
}

export function createHealthHandlers(node: LiveNode): UntypedServiceImplementation {
  return {
    Check: ({ request }: ServerUnaryCall<HealthRequest, object>, callback: sendUnaryData<object>): void => {
      const status = getStatus(node, request);
      if (status !== 'SERVICE_UNKNOWN') return callback(null, { status });
      callback(createGrpcError(404, 'there is no such service: give no name for readiness, or liveness'));
    },
    Watch: (call: ServerWritableStream<HealthRequest, object>): void => {
      let sentStatus: ServingStatus | undefined;
      const sendIfChanged = (): void => {
        const status = getStatus(node, call.request);
        if (status !== sentStatus) call.write({ status });
        sentStatus = status;
      };
      const timer = setInterval(sendIfChanged, WATCH_INTERVAL_MS).unref();
      call.once('close', () => clearInterval(timer));
      sendIfChanged();
    },
  };
}

function getStatus(node: LiveNode, { service }: HealthRequest): ServingStatus {
  if (service !== 'liveness' && !READINESS_SERVICES.includes(service)) return 'SERVICE_UNKNOWN';
  const problem = service === 'liveness' ? node.failure : node.unreadyReason;
  return problem === undefined ? 'SERVING' : 'NOT_SERVING';
}
