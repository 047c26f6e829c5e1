import { Agent, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { status as grpcStatus, type ServiceError } from '@grpc/grpc-js';
import { StoreClient } from '../store-client.ts';
import type { GrpcContent } from './grpc-requests.ts';
import type { HttpContent } from './http-requests.ts';

export interface Response {
  /** 0 if there was no response. */
  readonly status: number;
  readonly body: string;
}

const HANG_MS = 30_000;
const agent = new Agent({ keepAlive: true });

/** Sends the path as it is written, which `fetch` does not. */
export function sendHttp(
  origin: string,
  { method, path, headers: given, body, token }: HttpContent,
): Promise<Response> {
  const headers = {
    // node:http announces no body of a DELETE by itself.
    ...(body !== undefined && { 'content-length': Buffer.byteLength(body) }),
    ...given,
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  };
  return new Promise((resolve) => {
    const onError = (error: Error): void => resolve({ status: 0, body: error.message });
    const sent = request(origin, { method, path, headers, agent }, (response) => {
      const status = response.statusCode ?? 0;
      if (response.headers['content-type'] !== 'text/event-stream')
        return void text(response).then((received) => resolve({ status, body: received }), onError);
      response.on('error', onError).once('data', (event) => {
        resolve({ status, body: String(event) });
        response.destroy();
      });
    });
    sent
      .on('error', onError)
      .setTimeout(HANG_MS, () => sent.destroy())
      .end(body);
  });
}

const HTTP_STATUSES: Readonly<Record<string, number>> = {
  OK: 200,
  INVALID_ARGUMENT: 400,
  UNAUTHENTICATED: 401,
  PERMISSION_DENIED: 403,
  NOT_FOUND: 404,
  ALREADY_EXISTS: 409,
  FAILED_PRECONDITION: 412,
  RESOURCE_EXHAUSTED: 413,
};

/** Makes gRPC calls, and reports their results with the statuses of HTTP. */
export class GrpcSender {
  readonly #address: string;
  readonly #clients = new Map<string, StoreClient>();

  constructor(address: string) {
    this.#address = address;
  }

  async send({ service, method, message, token }: GrpcContent): Promise<Response> {
    const options = { ...(service === 'Atomic' && { service }), ...(token !== undefined && { token }) };
    const client = this.#clients.get(`${service} ${token}`) ?? new StoreClient(this.#address, options);
    this.#clients.set(`${service} ${token}`, client);
    const reply = await new Promise<{ readonly status?: string }>((resolve) => {
      setTimeout(resolve, HANG_MS, { status: 'no response' }).unref();
      void (method === 'Watch' ? readFirstEvent(client, message) : client.call(method, message)).then(
        resolve,
      );
    });
    const status = HTTP_STATUSES[reply.status ?? 'OK'] ?? 500;
    // The connection may be broken, which must not fail the next call.
    if (status === 500) this.close();
    return { status, body: JSON.stringify(reply) };
  }

  close(): void {
    for (const client of this.#clients.values()) client.close();
    this.#clients.clear();
  }
}

async function readFirstEvent(client: StoreClient, message: object): Promise<object> {
  const call = client.watch(message);
  try {
    return (await call[Symbol.asyncIterator]().next()).value ?? { status: 'no event' };
  } catch (error) {
    const { code, details } = error as ServiceError;
    return { status: grpcStatus[code], why: details };
  } finally {
    call.cancel();
  }
}
