/** The `errno` values that Node reports on Linux. Source: errno(3), and uv.h for ENOTFOUND. */
const ERRNO = {
  ENOTFOUND: -3008,
  EPIPE: -32,
  EADDRINUSE: -98,
  ECONNRESET: -104,
  ETIMEDOUT: -110,
  ECONNREFUSED: -111,
} as const;

export type ErrorCode = keyof typeof ERRNO;

/** Creates a network error in Node's format, such as `connect ECONNREFUSED 10.0.0.1:8080`. */
export function createSystemError(
  code: ErrorCode,
  syscall: string,
  details: { readonly address?: string; readonly port?: number; readonly hostname?: string } = {},
): Error {
  const { address, port, hostname } = details;
  const target = hostname ?? (address === undefined ? undefined : `${address}:${port}`);
  const explanation = code === 'EADDRINUSE' ? ': address already in use' : '';
  const message = `${syscall} ${code}${explanation}${target === undefined ? '' : ` ${target}`}`;
  return Object.assign(new Error(message), { errno: ERRNO[code], code, syscall, ...details });
}
