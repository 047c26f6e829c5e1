/** The `errno` values that Node reports on Linux. Source: errno(3), and uv.h for ENOTFOUND. */
const ERRNO = {
  ENOTFOUND: -3008,
  ENODATA: undefined,
  EPIPE: -32,
  EMSGSIZE: -90,
  EADDRINUSE: -98,
  EADDRNOTAVAIL: -99,
  ECONNRESET: -104,
  ETIMEDOUT: -110,
  ECONNREFUSED: -111,
} as const;

export type ErrorCode = keyof typeof ERRNO;

/** What Node adds to the message when `listen` fails. */
const EXPLANATIONS: Readonly<Partial<Record<ErrorCode, string>>> = {
  EADDRINUSE: ': address already in use',
  EADDRNOTAVAIL: ': address not available',
};

const MAX_PORT = 65_535;

/** Creates a network error in Node's format, such as `connect ECONNREFUSED 10.0.0.1:8080`. */
export function createSystemError(
  code: ErrorCode,
  syscall: string,
  details: { readonly address?: string; readonly port?: number; readonly hostname?: string } = {},
): Error {
  const { address, port, hostname } = details;
  const target = hostname ?? (port ? `${address}:${port}` : address);
  const explanation = syscall === 'listen' ? (EXPLANATIONS[code] ?? '') : '';
  const message = `${syscall} ${code}${explanation}${target === undefined ? '' : ` ${target}`}`;
  return Object.assign(new Error(message), { errno: ERRNO[code], code, syscall, ...details });
}

/** Creates an error that Node identifies by a code of its own, such as `ERR_SOCKET_CLOSED`. */
export function createNodeError(code: string, message: string): Error {
  return Object.assign(new Error(message), { code });
}

/** Returns a port as a number, or throws as Node does. */
export function parsePort(value: unknown, minimum: 0 | 1 = 0): number {
  const port = Number(value);
  if (Number.isInteger(port) && port >= minimum && port <= MAX_PORT) return port;
  const message = `Port should be ${minimum === 0 ? '>=' : '>'} 0 and < 65536. Received ${String(value)}.`;
  throw Object.assign(new RangeError(message), { code: 'ERR_SOCKET_BAD_PORT' });
}
