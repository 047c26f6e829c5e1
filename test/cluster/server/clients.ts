import { once } from 'node:events';
import { Agent, createServer, type RequestListener, request } from 'node:http';
import { Agent as SecureAgent } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { ExecutionContext } from 'ava';
import { RefusedError } from '../../../src/cluster/client/errors.ts';

/** For `.catch`, in a test that looks at the status and body of a response whether or not the client throws it. */
export function toRefusal(error: unknown): RefusedError {
  if (error instanceof RefusedError) return error;
  throw error;
}

export interface HttpReply {
  /** 0 if the connection broke. */
  readonly status: number;
  readonly body: string;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

const PAUSE_MS = 30;

const AGENT_OPTIONS = { keepAlive: true, maxSockets: 64 };
const plainAgent = new Agent(AGENT_OPTIONS);

/** For `https` URLs whose certificate is signed by `ca`. */
export const createSecureAgent = (ca: Buffer): Agent => new SecureAgent({ ...AGENT_OPTIONS, ca });

/** Sends one request. It never rejects: a broken connection results in status 0. */
export function send(
  method: string,
  url: string,
  body?: string | undefined,
  headers: Readonly<Record<string, string>> = {},
  agent: Agent = plainAgent,
): Promise<HttpReply> {
  return new Promise((resolve) => {
    const broken = () => resolve({ status: 0, body: '', headers: {} });
    const sent = request(url, { method, headers, agent }, (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('error', broken);
      response.on('end', () =>
        resolve({
          status: response.statusCode ?? 0,
          body: Buffer.concat(parts).toString(),
          headers: response.headers,
        }),
      );
    });
    sent.on('error', broken);
    sent.setTimeout(30_000, () => sent.destroy());
    sent.end(body);
  });
}

/** Runs an HTTP server on loopback until the end of the test. @returns its host:port */
export async function listen(t: ExecutionContext, handle: RequestListener): Promise<string> {
  const server = createServer(handle).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => {
    server.closeAllConnections();
    server.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Writes keys to one node after the other until it is stopped, and remembers acknowledged values. */
export class Load {
  readonly acknowledged = new Map<string, number>();
  /** Failed requests to nodes that were up all the time. */
  readonly failures: string[] = [];
  /** The time until which failures of each node do not count. */
  readonly #excusedUntil = new Map<string, number>();
  #running = true;
  readonly #ended: Promise<unknown>;
  requests = 0;

  constructor(nodes: readonly string[], clients: number, name: string) {
    this.#ended = Promise.all(
      Array.from({ length: clients }, (_, client) => this.#write(nodes, client, `${name}-${client}`)),
    );
  }

  /** Ignores failed requests to a node, from before it is killed until `endExcuse`. */
  excuse(node: string): void {
    this.#excusedUntil.set(node, Number.POSITIVE_INFINITY);
  }

  endExcuse(node: string): void {
    this.#excusedUntil.set(node, performance.now());
  }

  async stop(): Promise<void> {
    this.#running = false;
    await this.#ended;
  }

  async #write(nodes: readonly string[], client: number, name: string): Promise<void> {
    for (let turn = 0; this.#running; turn += 1) {
      const node = nodes[(client + turn) % nodes.length] ?? '';
      const key = `${name}-${turn % 50}`;
      const startedAt = performance.now();
      const { status, body } = await send('PUT', `http://${node}/kv/${key}`, JSON.stringify({ value: turn }));
      this.requests += 1;
      // Leaves processor time to the nodes, which run on the same machine.
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      if (status === 200) this.acknowledged.set(key, turn);
      // An unknown write may have happened, so the key can no longer be checked.
      else {
        this.acknowledged.delete(key);
        if (startedAt > (this.#excusedUntil.get(node) ?? 0))
          this.failures.push(`${key} at ${node}: ${status} ${body}`);
      }
    }
  }
}
