/** Generates a request above each documented limit, over HTTP and gRPC, and the largest that are allowed. */
import { LIMITS } from '../../../../src/cluster/server/limits.ts';
import { IS_SOAK } from '../../../soak.ts';
import type { Fields } from './mistakes.ts';

export interface LimitRequest {
  readonly name: string;
  readonly status: number;
  /** If gRPC does not reply with the equivalent of `status`. */
  readonly grpcStatus?: string;
  readonly http: readonly [method: string, path: string, body?: object];
  /** Undefined if gRPC has no such request. */
  readonly grpc?: readonly [service: 'Store' | 'Atomic', method: string, message: Fields];
}

const MAX_VALUE_BYTES = 1_048_576;

/** A string of this many bytes as JSON. */
const createValue = (bytes: number): string => 'v'.repeat(bytes - 2);
const createKeys = (count: number, bytes = 3): string[] =>
  Array.from({ length: count }, (_, index) => String(index).padEnd(bytes, 'k'));

function put(key: string, bytes: number, { ttlMs = 60_000, timeoutMs = 60_000 } = {}) {
  const value = createValue(bytes);
  return {
    http: ['PUT', `/kv/${key}?ttl_ms=${ttlMs}&timeout_ms=${timeoutMs}`, { value }],
    grpc: ['Store', 'Put', { key, value: JSON.stringify(value), ttlMs, timeoutMs }],
  } as const;
}

/** Checks that each key is absent, reads it, and writes it. */
function transact(keys: readonly string[], bytesPerValue: number) {
  const value = createValue(bytesPerValue);
  const [forHttp, forGrpc] = [keys.map((key) => `h${key}`), keys.map((key) => `g${key}`)];
  const body = {
    check: forHttp.map((key) => ({ key, rev: null })),
    read: forHttp,
    put: forHttp.map((key) => ({ key, value })),
  };
  const puts = forGrpc.map((key) => ({ key, value: JSON.stringify(value) }));
  return {
    http: ['POST', '/txn?timeout_ms=60000', body],
    grpc: [
      'Atomic',
      'Transact',
      { checks: forGrpc.map((key) => ({ key })), reads: forGrpc, puts, timeoutMs: 60_000 },
    ],
  } as const;
}

function acquire(bytes: number, ttlMs: number) {
  const value = createValue(bytes);
  return {
    http: ['POST', '/locks/h', { holder: 'me', value, ttl_ms: ttlMs }],
    grpc: ['Atomic', 'Acquire', { name: 'g', holder: 'me', value: JSON.stringify(value), ttlMs }],
  } as const;
}

export function* generateLimitRequests(): Iterable<LimitRequest> {
  const { keyBytes, keysPerTransaction, transactionBytes, lockValueBytes, leaseMs, ttlMs, timeoutMs } =
    LIMITS;
  yield { name: 'the largest write', status: 200, ...put('k'.repeat(keyBytes), MAX_VALUE_BYTES, { ttlMs }) };
  yield { name: 'a key', status: 414, ...put('k'.repeat(keyBytes + 1), 3) };
  yield { name: 'a value', status: 413, ...put('k', MAX_VALUE_BYTES + 1) };
  yield { name: 'ttl_ms', status: 400, ...put('k', 3, { ttlMs: ttlMs + 1 }) };
  yield { name: 'timeout_ms', status: 400, ...put('k', 3, { timeoutMs: timeoutMs + 1 }) };
  const limit = LIMITS.keysPerPage + 1;
  yield {
    name: 'a page',
    status: 400,
    http: ['GET', `/kv?limit=${limit}`],
    grpc: ['Store', 'List', { limit }],
  };
  const manyKeys = createKeys(LIMITS.keysPerRequest + 1).join('&key=');
  yield { name: 'the keys of a read', status: 400, http: ['GET', `/kv?key=${manyKeys}`] };
  yield { name: 'the URL', status: 431, http: ['GET', `/kv?prefix=${'k'.repeat(LIMITS.headBytes)}`] };

  const [longKeys, share] = [
    createKeys(keysPerTransaction, keyBytes - 1),
    transactionBytes / keysPerTransaction,
  ];
  yield { name: 'the values of a transaction', status: 413, ...transact(longKeys, share + 1) };
  yield {
    name: 'the keys of a transaction',
    status: 400,
    ...transact(createKeys(keysPerTransaction + 1), 3),
  };
  yield { name: 'the largest transaction', status: 200, ...transact(longKeys, share) };
  // These fit into the limit of a message, and take far more memory once they are decoded.
  for (const [field, protoField] of Object.entries(IS_SOAK ? { check: 'checks', put: 'puts' } : {}))
    yield {
      name: `as many empty ${protoField} as fit`,
      status: 400,
      grpcStatus: 'RESOURCE_EXHAUSTED',
      http: ['POST', '/txn', { [field]: Array(430_000).fill({}) }],
      grpc: ['Atomic', 'Transact', { [protoField]: Array(650_000).fill({}) }],
    };

  yield { name: 'the value of a lock', status: 413, ...acquire(lockValueBytes + 1, leaseMs) };
  yield { name: 'the lease of a lock', status: 400, ...acquire(3, leaseMs + 1) };
  yield { name: 'the largest lock', status: 200, ...acquire(lockValueBytes, leaseMs) };
}
