import { join } from 'node:path';
import { credentials, loadPackageDefinition, Metadata, type ServiceError, status } from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { repositoryRoot } from '../../tidy/repository.ts';

interface Call extends AsyncIterable<object> {
  cancel(): void;
}

type Stub = {
  readonly [method: string]: (
    request: object,
    metadata: Metadata,
    done?: (error: ServiceError | null, reply: object) => void,
  ) => Call;
} & { close(): void };

/** A gRPC client built from `store.proto` only. */
export class StoreClient {
  readonly #stub: Stub;
  readonly #metadata = new Metadata();

  constructor(
    address: string,
    options: {
      readonly ca?: Buffer;
      readonly token?: string;
      readonly maxBytes?: number;
      readonly service?: 'Atomic';
    } = {},
  ) {
    const file = join(repositoryRoot, 'src/cluster/server/grpc/store.proto');
    const { orrery } = loadPackageDefinition(loadSync(file)) as unknown as {
      readonly orrery: { readonly v1: Record<'Store' | 'Atomic', new (...args: readonly unknown[]) => Stub> };
    };
    // The certificate is for an address, which TLS does not allow as a server name.
    const trust =
      options.ca === undefined
        ? credentials.createInsecure()
        : credentials.createSsl(options.ca, null, null, { checkServerIdentity: () => undefined });
    const limit =
      options.maxBytes === undefined ? {} : { 'grpc.max_receive_message_length': options.maxBytes };
    this.#stub = new orrery.v1[options.service ?? 'Store'](address, trust, {
      'grpc.ssl_target_name_override': 'orrery.test',
      ...limit,
    });
    if (options.token !== undefined) this.#metadata.set('authorization', `Bearer ${options.token}`);
  }

  /** @returns the reply, or the name of the status with its details */
  call(method: string, request: object): Promise<object> {
    return new Promise((resolve) =>
      this.#stub[method]?.(request, this.#metadata, (error, reply) =>
        resolve(error === null ? reply : { status: status[error.code], why: error.details }),
      ),
    );
  }

  watch(request: object): Call {
    const call = this.#stub['Watch']?.(request, this.#metadata);
    if (call === undefined) throw new Error('no such method');
    return call;
  }

  close(): void {
    this.#stub.close();
  }
}
