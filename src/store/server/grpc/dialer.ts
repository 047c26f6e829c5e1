import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import { Client, credentials, Metadata, type MethodDefinition } from '@grpc/grpc-js';
import { splitAddress } from '../address.ts';
import type { Tls } from '../tls.ts';
import type { Tokens } from '../tokens.ts';
import type { Frame, Hello } from './frame.ts';
import { Pipe } from './pipe.ts';
import { PeerStream, type StreamListener } from './stream.ts';

const MIN_RETRY_DELAY_MS = 50;
const MAX_RETRY_DELAY_MS = 3_000;

/**
 * The error of grpc-js when the other node refuses this one's certificate: it then offers only its client API
 * (see `Port`), and not the method for peers.
 */
const NO_PEER_API = /^The server does not implement the method /;
const CERTIFICATE_REFUSED =
  'it refuses the certificate of this node: check that --tls-cert has not expired, allows client authentication, and is signed by a valid CA in the --tls-ca of that node';

/** The grpc-js options for streams between nodes, on both the dialing and the accepting side. */
export const CHANNEL_OPTIONS = {
  'grpc.max_receive_message_length': 512 * 1024 * 1024,
  'grpc.max_send_message_length': -1, // No limit.
  // The default window allows only 64 KiB per round trip. grpc-js honors this option only on clients.
  'grpc-node.flow_control_window': 16 * 1024 * 1024,
  'grpc.keepalive_time_ms': 5_000,
  'grpc.keepalive_timeout_ms': 5_000,
  // Each client gets its own connection, so a new attempt does not inherit the backoff of an earlier one.
  'grpc.use_local_subchannel_pool': 1,
  // `Dialer` does its own retrying.
  'grpc.enable_retries': 0,
  // grpc-js falls back to https_proxy and http_proxy, which are meant for the internet and not for peers.
  'grpc.enable_http_proxy': process.env['grpc_proxy'] ? 1 : 0,
};

export interface DialerOptions {
  readonly talkMethod: MethodDefinition<Frame, Frame>;
  /** Returns the certificates for the next connection, or undefined if TLS is off. */
  readonly tls: () => Tls | undefined;
  readonly tokens: Tokens;
  readonly listener: StreamListener;
  /** Called with each new stream, before anything has been sent on it. */
  readonly onOpened: (stream: PeerStream, authorization: string | undefined) => void;
  /** Called when a connection ends before the handshake completes. */
  readonly onRefused: (reason: string) => void;
}

/**
 * Keeps a gRPC stream open to one peer address, reconnecting until `stop` is called. `Mesh` has one dialer
 * per address. Retries use exponential backoff with equal jitter (Brooker, "Exponential backoff and jitter",
 * 2015), so that nodes that disconnect together do not all reconnect at the same moment.
 */
export class Dialer {
  readonly address: string;
  readonly #options: DialerOptions;
  #failureCount = 0;
  #timer: NodeJS.Timeout | undefined;
  #stream: PeerStream | undefined;
  #client: Client | undefined;
  #isStopped = false;

  constructor(address: string, options: DialerOptions) {
    this.address = address;
    this.#options = options;
    this.#connect();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#stream?.end();
    this.#client?.close();
  }

  #connect(): void {
    const { talkMethod, tls, tokens, listener, onOpened } = this.#options;
    const client = createClient(this.address, tls());
    const { path, requestSerialize, responseDeserialize } = talkMethod;
    const metadata = new Metadata();
    const authorization = tokens.own === undefined ? undefined : `Bearer ${tokens.own}`;
    if (authorization !== undefined) metadata.set('authorization', authorization);
    const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata);
    const onHello: StreamListener['onHello'] = (stream, hello) => this.#handleHello(stream, hello);
    const onClosed: StreamListener['onClosed'] = (stream, reason) => {
      client.close();
      this.#handleClosed(stream, reason);
    };
    this.#client = client;
    this.#stream = new PeerStream(call, {
      isOutbound: true,
      abortCall: () => call.cancel(),
      listener: { ...listener, onHello, onClosed },
    });
    onOpened(this.#stream, authorization);
  }

  /**
   * Lets the listener judge the peer, and returns the reason if it refuses. Otherwise opens the pipe, a
   * faster plain socket for messages, if the peer has offered a secret for one.
   */
  #handleHello(stream: PeerStream, hello: Hello): string | undefined {
    const { listener, tls } = this.#options;
    const refusalReason = listener.onHello(stream, hello);
    if (refusalReason !== undefined) return refusalReason;
    const { pipeSecret } = hello;
    if (pipeSecret)
      stream.attachPipe(Pipe.open(this.address, pipeSecret, tls(), (frame) => stream.receiveMessages(frame)));
    return undefined;
  }

  #handleClosed(stream: PeerStream, reason: string | undefined): void {
    const { listener, tls, onRefused } = this.#options;
    listener.onClosed(stream, reason);
    const hadHandshake = stream.isAccepted || (stream.receivedHello !== undefined && reason === undefined);
    if (hadHandshake) this.#failureCount = 0;
    if (!this.#isStopped && !hadHandshake) {
      const isCertificateRefused = tls() !== undefined && NO_PEER_API.test(reason ?? '');
      onRefused(isCertificateRefused ? CERTIFICATE_REFUSED : (reason ?? 'it hung up'));
    }
    this.#scheduleRetry();
  }

  #scheduleRetry(): void {
    if (this.#isStopped) return;
    const maxDelayMs = Math.min(MAX_RETRY_DELAY_MS, MIN_RETRY_DELAY_MS * 2 ** this.#failureCount);
    this.#failureCount += 1;
    this.#timer = setTimeout(() => this.#connect(), maxDelayMs / 2 + (Math.random() * maxDelayMs) / 2);
  }
}

/**
 * Creates a gRPC client for `address`.
 *
 * TLS allows only host names in SNI (RFC 6066, §3), but grpc-js also sends IP addresses, which newer Node
 * versions reject. For an IP address, we send a placeholder name (RFC 2606) and verify the certificate
 * against the address.
 */
function createClient(address: string, tls: Tls | undefined): Client {
  if (tls === undefined) return new Client(address, credentials.createInsecure(), CHANNEL_OPTIONS);
  const { host } = splitAddress(address);
  const sslCredentials = credentials.createSsl(tls.ca ?? null, tls.key, tls.cert, {
    checkServerIdentity: (_, certificate) => checkServerIdentity(host, certificate),
  });
  const isHostName = isIP(host) === 0;
  const serverName = isHostName ? {} : { 'grpc.ssl_target_name_override': 'peer.invalid' };
  return new Client(address, sslCredentials, { ...CHANNEL_OPTIONS, ...serverName });
}
