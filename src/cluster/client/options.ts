import type { Level } from '../../base/model/operation.ts';
import type { CacheOptions } from './cache.ts';
import { OptionsError } from './errors.ts';

export interface ClientOptions {
  /** The `host:port` of one or more nodes. The client discovers the rest from them. */
  readonly nodes: readonly string[];
  /** The cluster's access token, if it requires one. */
  readonly token?: string | undefined;
  /**
   * The CA certificate that signed the nodes' certificates, in PEM format. Setting it turns on TLS. If it is
   * a function, it is called for each new connection, so the CA can be rotated without creating a new client.
   */
  readonly ca?: string | (() => string) | undefined;
  /** The default consistency level. If unset, the node's default applies. */
  readonly level?: Level | undefined;
  /** The total time allowed for an operation, including retries. Default: 5000. */
  readonly timeoutMs?: number | undefined;
  /** The maximum number of connections per node, besides one for each watch and each request for a lock. Default: 64. */
  readonly connections?: number | undefined;
  /**
   * Returns the current W3C `traceparent`. It is sent with each key request, so that nodes can continue the
   * trace.
   */
  readonly traceparent?: (() => string | undefined) | undefined;
  /** Turns on the client-side read cache, which is off by default. */
  readonly cache?: CacheOptions | undefined;
  /**
   * Gets the first warning of a node, such as that a missing key exists in the other key space. Default:
   * `process.emitWarning`.
   */
  readonly onWarning?: ((warning: string) => void) | undefined;
  /** Has no effect: an argument that cannot be used as it was given is always a `TypeError`. */
  readonly strict?: boolean | undefined;
}

const HOST_AND_PORT = /^(\[[\da-f:.]+\]|[^\s/:@?#[\]]+):\d{1,5}$/i;
const COHERENCE_MODES: readonly CacheOptions['coherence'][] = ['ttl', 'validate', 'invalidate', 'update'];
const LEVELS: readonly Level[] = ['one', 'quorum', 'linearizable', 'cas'];

/** Throws `OptionsError` up front. Otherwise a typo would look like unreachable nodes or an idle cache. */
export function checkOptions(options: ClientOptions): void {
  // JavaScript callers can pass anything.
  const { nodes, cache, level, onWarning } = (options ?? {}) as Partial<ClientOptions>;
  if (!Array.isArray(nodes))
    throw new OptionsError(`nodes is ${String(nodes)}; allowed: addresses, such as ['127.0.0.1:5001']`);
  if (nodes.length === 0) throw new OptionsError('nodes is empty; give at least one, such as 127.0.0.1:5001');
  const invalidNode = nodes.find((node) => !isAddress(node));
  if (invalidNode !== undefined)
    throw new OptionsError(`'${invalidNode}' is not an address; allowed: host:port, such as 127.0.0.1:5001`);
  if (level !== undefined && !LEVELS.includes(level))
    throw new OptionsError(`level is '${level}'; allowed: ${LEVELS.join(', ')}`);
  if (onWarning !== undefined && typeof onWarning !== 'function')
    throw new OptionsError(`onWarning is ${String(onWarning)}; allowed: a function`);
  if (cache !== undefined && !COHERENCE_MODES.includes(cache.coherence))
    throw new OptionsError(`coherence is '${cache.coherence}'; allowed: ${COHERENCE_MODES.join(', ')}`);
}

function isAddress(node: unknown): boolean {
  if (typeof node !== 'string') return false;
  const port = Number(node.slice(node.lastIndexOf(':') + 1));
  return HOST_AND_PORT.test(node) && port >= 1 && port <= 65_535;
}
