import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { MethodDefinition } from '@grpc/grpc-js';
import { Client, credentials, Metadata } from '@grpc/grpc-js';
import { splitAddress } from '../address.ts';
import type { Tls } from '../tls.ts';
import type { Frame } from './frame.ts';
import { Pipe } from './pipe.ts';
import type { StreamListener } from './stream.ts';
import { PeerStream } from './stream.ts';

const MIN_RETRY_DELAY_MS = 50;
const MAX_RETRY_DELAY_MS = 3_000;
/** Number of failures after which the delay no longer grows. */
const MAX_DOUBLINGS = 6;

export const CHANNEL_OPTIONS = {
  'grpc.max_receive_message_length': 512 * 1024 * 1024,
  'grpc.max_send_message_length': -1,
  // With the default window of 64 KiB, a stream sends at most that much in one round trip. Only clients of the library can
  // change it.
  'grpc-node.flow_control_window': 16 * 1024 * 1024,
  'grpc.keepalive_time_ms': 5_000,
  'grpc.keepalive_timeout_ms': 5_000,
  'grpc.use_local_subchannel_pool': 1,
  'grpc.enable_retries': 0,
};

/**
 * Connects to one address, again and again until `stop`. The delay between attempts is random, between a half and the whole of a
 * bound that doubles with each failure (equal jitter; Brooker, "Exponential backoff and jitter", 2015), so that nodes that lost
 * each other at once do not all reconnect at once.
 */
export class Dialer {
  readonly address: string;
  readonly #method: MethodDefinition<Frame, Frame>;
  readonly #tls: () => Tls | undefined;
  readonly #token: string | undefined;
  readonly #listener: StreamListener;
  readonly #onOpened: (stream: PeerStream) => void;
  readonly #onRefused: (why: string) => void;
  #failures = 0;
  #timer: NodeJS.Timeout | undefined;
  #stream: PeerStream | undefined;
  #client: Client | undefined;
  #stopped = false;

  constructor(
    address: string,
    options: {
      readonly method: MethodDefinition<Frame, Frame>;
      /** The files for the next connection; undefined without TLS. */
      readonly tls: () => Tls | undefined;
      readonly token: string | undefined;
      readonly listener: StreamListener;
      /** Called with a stream on which nothing was sent yet. */
      readonly opened: (stream: PeerStream) => void;
      /** Called if a connection ends before both sides have exchanged their Hello. */
      readonly refused: (why: string) => void;
    },
  ) {
    this.address = address;
    this.#method = options.method;
    this.#tls = options.tls;
    this.#token = options.token;
    this.#listener = options.listener;
    this.#onOpened = options.opened;
    this.#onRefused = options.refused;
    this.#connect();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#stream?.end();
    this.#client?.close();
  }

  #connect(): void {
    const client = createClient(this.address, this.#tls());
    const { path, requestSerialize, responseDeserialize } = this.#method;
    const metadata = new Metadata();
    if (this.#token !== undefined) metadata.set('authorization', `Bearer ${this.#token}`);
    const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata);
    this.#client = client;
    this.#stream = new PeerStream(call, true, () => call.cancel(), {
      ...this.#listener,
      onHello: (stream, hello) => {
        const why = this.#listener.onHello(stream, hello);
        if (why === undefined) this.#failures = 0;
        if (why === undefined && hello.pass)
          stream.attachPipe(
            Pipe.open(this.address, hello.pass, this.#tls(), (frame) => stream.receiveMessages(frame)),
          );
        return why;
      },
      onClosed: (stream, why) => {
        client.close();
        this.#listener.onClosed(stream, why);
        if (!this.#stopped && stream.peer === undefined) this.#onRefused(why ?? 'it hung up');
        this.#scheduleRetry();
      },
    });
    this.#onOpened(this.#stream);
  }

  #scheduleRetry(): void {
    if (this.#stopped) return;
    const maxDelayMs = Math.min(
      MAX_RETRY_DELAY_MS,
      MIN_RETRY_DELAY_MS * 2 ** Math.min(this.#failures, MAX_DOUBLINGS),
    );
    this.#failures += 1;
    this.#timer = setTimeout(() => this.#connect(), maxDelayMs / 2 + (Math.random() * maxDelayMs) / 2);
  }
}

/**
 * Only names may be sent in a handshake (RFC 6066, §3), but the library sends an IP address, too, which newer versions of
 * Node refuse. Such a peer gets a name that means nothing (RFC 2606), and its certificate is checked against the address.
 */
function createClient(address: string, tls: Tls | undefined): Client {
  if (tls === undefined) return new Client(address, credentials.createInsecure(), CHANNEL_OPTIONS);
  const { host } = splitAddress(address);
  const secure = credentials.createSsl(tls.ca ?? null, tls.key, tls.cert, {
    checkServerIdentity: (_, certificate) => checkServerIdentity(host, certificate),
  });
  const serverName = isIP(host) === 0 ? {} : { 'grpc.ssl_target_name_override': 'peer.invalid' };
  return new Client(address, secure, { ...CHANNEL_OPTIONS, ...serverName });
}
