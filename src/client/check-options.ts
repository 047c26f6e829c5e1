import type { Level } from '../core/operation.ts';
import type { CacheOptions } from './cache.ts';
import { OptionsError } from './errors.ts';

export interface ClientOptions {
  /** `host:port` of some nodes. The client learns the others from them. */
  readonly nodes: readonly string[];
  /** The token of the cluster, if it has one. */
  readonly token?: string | undefined;
  /**
   * PEM text of the CA that signed the certificates of the nodes. If given, connections use TLS. A function is called for
   * each new connection, so that a renewed CA needs no new client.
   */
  readonly ca?: string | (() => string) | undefined;
  /** Consistency level of operations without one; by default that of the node. */
  readonly level?: Level | undefined;
  /** Deadline of an operation, over all attempts. Unit: milliseconds; default 5000. */
  readonly timeoutMs?: number | undefined;
  /** Maximum number of connections to each node; default 64. */
  readonly connections?: number | undefined;
  /** Returns the current trace, as W3C Trace Context; nodes that send traces continue it. */
  readonly traceparent?: (() => string | undefined) | undefined;
  /** Caches values that were read; by default there is no cache. */
  readonly cache?: CacheOptions | undefined;
}

const HOST_AND_PORT = /^(\[[\da-f:.]+\]|[^\s/:@?#[\]]+):\d{1,5}$/i;
const COHERENCES: readonly CacheOptions['coherence'][] = ['ttl', 'validate', 'invalidate', 'update'];
const LEVELS: readonly Level[] = ['one', 'quorum', 'linearizable', 'cas'];

/**
 * Rejects invalid options, which would otherwise look like unresponsive nodes or an unused cache.
 * @throws OptionsError
 */
export function checkOptions(options: ClientOptions): void {
  // Callers without types may omit anything.
  const { nodes, cache, level } = (options ?? {}) as Partial<ClientOptions>;
  if (!Array.isArray(nodes))
    throw new OptionsError(`nodes is ${String(nodes)}; allowed: addresses, such as ['127.0.0.1:5001']`);
  if (nodes.length === 0) throw new OptionsError('no node is named; allowed: some, such as 127.0.0.1:5001');
  const invalid = nodes.find((node) => !isAddress(node));
  if (invalid !== undefined)
    throw new OptionsError(`'${invalid}' is no node; allowed: host:port, such as 127.0.0.1:5001`);
  if (level !== undefined && !LEVELS.includes(level))
    throw new OptionsError(`level is '${level}'; allowed: ${LEVELS.join(', ')}`);
  if (cache !== undefined && !COHERENCES.includes(cache.coherence))
    throw new OptionsError(`coherence is '${cache.coherence}'; allowed: ${COHERENCES.join(', ')}`);
}

function isAddress(node: unknown): boolean {
  if (typeof node !== 'string') return false;
  const port = Number(node.slice(node.lastIndexOf(':') + 1));
  return HOST_AND_PORT.test(node) && port >= 1 && port <= 65_535;
}
