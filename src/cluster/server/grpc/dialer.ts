import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import {
  Client,
  type ClientDuplexStream,
  credentials,
  type Metadata,
  type MethodDefinition,
} from '@grpc/grpc-js';
import { splitAddress } from '../address.ts';
import type { Tls } from '../tls.ts';
import type { Tokens } from '../tokens.ts';
import { type Admission, admitListener, type DialOutcome } from './admission.ts';
import type { Frame, Hello } from './frame.ts';
import { derivePipeSecrets, Pipe } from './pipe.ts';
import { formatCloseReason, PeerStream, type StreamListener } from './stream.ts';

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

export interface DialFailure {
  readonly reason: string;
  /** Set if a node runs at the address that accepts no proof, but may dial this node. */
  readonly mayDialBack?: boolean;
}

export interface DialerOptions {
  readonly talkMethod: MethodDefinition<Frame, Frame>;
  /** Returns the certificates for the next connection, or undefined if TLS is off. */
  readonly tls: () => Tls | undefined;
  readonly tokens: Tokens;
  /** Maps the address of a peer to the address to connect to. */
  readonly route: (address: string) => string;
  readonly listener: StreamListener;
  /** Called with each new stream, once the peer is admitted. */
  readonly onOpened: (stream: PeerStream, admission: Admission) => void;
  /** Called when a node has answered through a relay, with the address that it advertises. */
  readonly onRelayed: (advertised: string) => void;
  /** Called when a connection ends before the handshake completes. */
  readonly onRefused: (failure: DialFailure) => void;
}

/**
 * Keeps a gRPC stream open to one peer address, reconnecting until `stop` is called. `Mesh` has one dialer
 * per address. Retries use exponential backoff with equal jitter (Brooker, "Exponential backoff and jitter",
 * 2015), so that nodes that disconnect together do not all reconnect at the same moment.
 */
export class Dialer {
  readonly #address: string;
  readonly #options: DialerOptions;
  #failureCount = 0;
  #timer: NodeJS.Timeout | undefined;
  #stream: PeerStream | undefined;
  /** Set until the peer is admitted. */
  #pendingCall: ClientDuplexStream<Frame, Frame> | undefined;
  #client: Client | undefined;
  #isStopped = false;

  constructor(address: string, options: DialerOptions) {
    this.#address = address;
    this.#options = options;
    this.#connect();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#pendingCall?.cancel();
    this.#stream?.end();
    this.#client?.close();
  }

  #connect(): void {
    const { talkMethod, tls, tokens, route } = this.#options;
    const client = createClient(route(this.#address), tls());
    this.#client = client;
    const { path, requestSerialize, responseDeserialize } = talkMethod;
    const openCall = (metadata: Metadata) => {
      this.#pendingCall = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata);
      return this.#pendingCall;
    };
    admitListener(openCall, this.#address, tokens, (call, outcome) => {
      this.#pendingCall = undefined;
      if (this.#isStopped) return;
      if (outcome.kind === 'admitted') return this.#openStream(client, call, outcome.admission);
      call.cancel();
      client.close();
      this.#report(outcome);
      this.#scheduleRetry();
    });
  }

  #openStream(client: Client, call: ClientDuplexStream<Frame, Frame>, admission: Admission): void {
    const { listener, onOpened } = this.#options;
    const onHello: StreamListener['onHello'] = (stream, hello) => this.#handleHello(stream, hello, admission);
    const onClosed: StreamListener['onClosed'] = (stream, reason) => {
      client.close();
      this.#handleClosed(stream, reason);
    };
    this.#stream = new PeerStream(call, {
      isOutbound: true,
      abortCall: () => call.cancel(),
      listener: { ...listener, onHello, onClosed },
    });
    onOpened(this.#stream, admission);
  }

  /**
   * Lets the listener judge the peer, and returns the reason if it refuses. Otherwise opens the pipe, a
   * faster plain socket for messages, if there are secrets for one.
   */
  #handleHello(stream: PeerStream, hello: Hello, { session }: Admission): string | undefined {
    const { listener, tls, route } = this.#options;
    const refusalReason = listener.onHello(stream, hello);
    if (refusalReason !== undefined) return refusalReason;
    const secrets = session ? derivePipeSecrets(session) : hello.pipeSecret && { dialer: hello.pipeSecret };
    if (secrets)
      stream.attachPipe(
        Pipe.open(route(this.#address), secrets, tls(), (frame) => stream.receiveMessages(frame)),
      );
    return undefined;
  }

  #handleClosed(stream: PeerStream, reason: string | undefined): void {
    this.#options.listener.onClosed(stream, reason);
    const hadHandshake = stream.isAccepted || (stream.receivedHello !== undefined && reason === undefined);
    if (hadHandshake) this.#failureCount = 0;
    if (!this.#isStopped && !hadHandshake) this.#report({ kind: 'refused', reason: reason ?? 'it hung up' });
    this.#scheduleRetry();
  }

  #report(outcome: Exclude<DialOutcome, { kind: 'admitted' }>): void {
    const { tls, onRelayed, onRefused } = this.#options;
    if (outcome.kind === 'relayed') return onRelayed(outcome.advertised);
    const reason = outcome.kind === 'failed' ? formatCloseReason(outcome.error) : outcome.reason;
    const isCertificateRefused = tls() !== undefined && NO_PEER_API.test(reason);
    onRefused({
      reason: isCertificateRefused ? CERTIFICATE_REFUSED : reason,
      mayDialBack: outcome.kind === 'older-release',
    });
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
