import { get, type IncomingMessage } from 'node:http';
import { get as httpsGet } from 'node:https';
import { text } from 'node:stream/consumers';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { err } from '../../../cli/output.ts';
import { getLocalAddress, splitAddress } from '../../server/address.ts';

/** Shorter than the Docker image's health check timeout, so that there is time to print the reason. */
const TIMEOUT_MS = 3_000;

/** `silent`: the request timed out. `closed`: nothing is listening, or it speaks another protocol. */
type Reply = { readonly status: number; readonly body: string } | 'silent' | 'closed';

/**
 * Implements the `health` command: probes the node on this machine. Tries HTTP first, and falls back to HTTPS
 * if the connection is closed, as a TLS port does with plain requests.
 * @param listen the node's `--listen` address, host:port
 * @returns 0 or 1, the only exit statuses that Docker health checks allow
 */
export async function checkHealth(listen: string, path: '/health' | '/ready'): Promise<ExitStatus> {
  const { host, port } = splitAddress(listen);
  const address = getLocalAddress(host, port);
  const httpReply = await probe('http', address, path);
  const reply = httpReply === 'closed' ? await probe('https', address, path) : httpReply;
  if (typeof reply === 'object' && reply.status === 200) return EXIT.ok;
  err.line(`${address}: ${describeReply(reply)}`);
  return EXIT.failed;
}

function probe(scheme: 'http' | 'https', address: string, path: string): Promise<Reply> {
  return new Promise((resolve) => {
    const handleResponse = (response: IncomingMessage): void =>
      void text(response).then(
        (body) => resolve({ status: response.statusCode ?? 0, body }),
        () => resolve('closed'),
      );
    const url = `${scheme}://${address}${path}`;
    const options = { timeout: TIMEOUT_MS, agent: false } as const;
    const clientRequest =
      scheme === 'http'
        ? get(url, options, handleResponse)
        : // The certificate is for the public hostname, not loopback, and nothing secret is sent.
          httpsGet(url, { ...options, rejectUnauthorized: false }, handleResponse);
    clientRequest.on('timeout', () => {
      resolve('silent');
      clientRequest.destroy();
    });
    clientRequest.on('error', () => resolve('closed'));
  });
}

function describeReply(reply: Reply): string {
  if (reply === 'silent') return `no reply within ${TIMEOUT_MS} ms`;
  if (reply === 'closed') return 'no node is there';
  try {
    return (JSON.parse(reply.body) as { readonly detail?: string }).detail ?? `status ${reply.status}`;
  } catch {
    return `status ${reply.status}: another program is there`;
  }
}
