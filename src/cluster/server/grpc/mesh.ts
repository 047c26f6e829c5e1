import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { type MethodDefinition, type ServerDuplexStream, status } from '@grpc/grpc-js';
import type { NodeId } from '../../../base/model/ids.ts';
import { downgradeMessage, messageField } from '../../../store/format/message.ts';
import { NOT_ADMITTING, type Standing } from '../../../store/node/cluster/handshake.ts';
import type { MemoryState } from '../../../store/node/memory-policy.ts';
import type { Message } from '../../../store/node/message.ts';
import { ShortKeyWriter } from '../codec/short-key-writer.ts';
import type { Log } from '../log.ts';
import type { Tls } from '../tls.ts';
import type { Tokens } from '../tokens.ts';
import type { Tracing } from '../tracing/tracing.ts';
import type { Address, AddressBook } from './address-book.ts';
import { type Admission, refuseCall, WRONG_TOKEN } from './admission.ts';
import { Dialer, type DialFailure } from './dialer.ts';
import { DuplicateNodes, type IsKnownProcess } from './duplicate-nodes.ts';
import { type Frame, type Hello, VERSION_FIELDS } from './frame.ts';
import { derivePipeSecrets, Pipe, type PipeSecrets, SECRET_BYTES } from './pipe.ts';
import { type Arrivals, NO_ARRIVALS, PeerStream, type StreamListener } from './stream.ts';

const HOST_AND_PORT = /^[^\s/]+:\d{1,5}$/;

export interface MeshOptions {
  readonly self: Pick<Address, 'node' | 'address'>;
  /** Returns this node's incarnation, the number of its current boot. */
  readonly incarnation: () => number;
  /** A random number that identifies this process. */
  readonly nonce: number;
  readonly isKnownProcess: IsKnownProcess;
  readonly cluster: string;
  readonly tokens: Tokens;
  /** The streaming RPC between nodes, from `loadTalkMethod`. */
  readonly talkMethod: MethodDefinition<Frame, Frame>;
  /** Returns the TLS certificates for new connections, or undefined if TLS is off. */
  readonly tls: () => Tls | undefined;
  readonly addressBook: AddressBook;
  /** Maps the advertised address of a peer to the address to dial. */
  readonly route: (address: string) => string;
  /** Returns the replication factor if this node can admit joining nodes; undefined until then. */
  readonly replicasIfAdmitting: () => number | undefined;
  readonly standing: () => Standing & Pick<Hello, 'clockOffset' | 'hasCapacity'>;
  readonly receive: (from: NodeId, message: Message) => void;
  /** Judges a peer. Returns the reason to refuse it, or undefined to accept it. */
  readonly onHello: (hello: Hello) => string | undefined;
  /** Called when a connection to a dialed address ends before the handshake completes. */
  readonly onRefused: (address: string, failure: DialFailure) => void;
  readonly onAccepted: (address: string) => void;
  /** Called when the address book has changed. */
  readonly onAddressesChanged: () => void;
  /** Undefined if tracing is off. */
  readonly tracing: Tracing | undefined;
  readonly log: Log;
}

/**
 * A full mesh with one gRPC stream per pair of nodes. Every node dials all known addresses; if that yields two
 * streams to a peer, the one dialed by the lower node ID is kept. New addresses are flooded to all peers. Messages
 * to a disconnected peer are dropped.
 *
 * A stream may be paired with a pipe: a plain TCP or TLS connection that carries the messages with less overhead.
 * The dialing node opens it with a secret, which follows from the proofs of the token or is in the other's Hello.
 */
export class Mesh {
  readonly #options: MeshOptions;
  readonly #streams = new Map<NodeId, PeerStream>();
  /** Also those that are redundant, or still wait for the peer's Hello. Each with the token that opened it. */
  readonly #openStreams = new Map<PeerStream, string | undefined>();
  #announcedJson = '';
  /** One dialer per peer address. */
  readonly #dialers = new Map<string, Dialer>();
  /** Addresses that turned out to lead to this node. */
  readonly #ownAddresses = new Set<string>();
  /** Streams for which the peer may open a pipe, keyed by the dialer's secret in hex. */
  readonly #pipeOffers = new Map<string, PipeSecrets & { readonly stream: PeerStream }>();
  readonly #duplicates: DuplicateNodes;
  readonly #writer = new ShortKeyWriter();
  /** The last message and its encoding: the same message often goes to several nodes. */
  #lastMessage: Message | undefined;
  #lastBytes: Uint8Array = new Uint8Array(0);
  #isStopped = false;
  /** The memory state that was last announced to the peers. */
  #memoryState: MemoryState = 'free';
  /** Hook for incoming messages, set by `MemoryLimit`. Returns what to deliver, or undefined to drop it. */
  filterMessage: (message: Message) => Message | undefined = (message) => message;
  /** When a peer last disconnected, as `performance.now()`; -Infinity if none has. */
  lastDisconnectAt = Number.NEGATIVE_INFINITY;
  /** A different address that peers advertise for this node's ID, if any. */
  duplicateAddress: string | undefined;

  constructor(options: MeshOptions) {
    this.#options = options;
    this.#duplicates = new DuplicateNodes(options.isKnownProcess);
    options.tokens.onReloaded(() => this.#abortRevokedStreams());
    this.#ownAddresses.add(options.self.address);
    options.addressBook.setOccupant(options.self);
  }

  /** Dials all known addresses. */
  start(): void {
    for (const { address } of this.#options.addressBook.all()) this.dial(address);
  }

  /** The IDs of the connected nodes, in ascending order. */
  connected(): readonly NodeId[] {
    return [...this.#streams.keys()].sort((a, b) => a - b);
  }

  listHellos(): readonly Hello[] {
    return [...this.#streams.values()].flatMap(({ receivedHello }) => receivedHello ?? []);
  }

  /** If this node's Hello has changed, sends it to all peers, and judges them again. */
  announce(): void {
    const hello = this.#createHello();
    if (JSON.stringify(hello) === this.#announcedJson) return;
    this.#announcedJson = JSON.stringify(hello);
    for (const stream of this.#openStreams.keys()) {
      stream.sendHello(hello);
      if (stream.receivedHello !== undefined) stream.updateHello(stream.receivedHello);
    }
  }

  send(to: NodeId, original: Message): void {
    const stream = this.#streams.get(to);
    if (stream === undefined) return;
    const message = stream.receivedHello?.revision === undefined ? downgradeMessage(original) : original;
    if (message === undefined) return;
    const { tracing } = this.#options;
    if (tracing !== undefined)
      for (const context of tracing.onSend(to, message)) stream.sendTraceContext(context);
    if (message !== this.#lastMessage) {
      this.#lastMessage = message;
      messageField.write(this.#writer, message);
      this.#lastBytes = this.#writer.take();
    }
    stream.send(this.#lastBytes);
  }

  /** Tells all peers, also later ones, how full this node is. */
  sendMemoryState(state: MemoryState): void {
    this.#memoryState = state;
    for (const stream of this.#streams.values()) stream.sendMemoryState(state);
  }

  getPeerMemoryState(peerId: NodeId): MemoryState {
    return this.#streams.get(peerId)?.peerMemoryState ?? 'free';
  }

  getArrivals(peerId: NodeId): Readonly<Arrivals> {
    return this.#streams.get(peerId)?.arrivals ?? NO_ARRIVALS;
  }

  /** Connects to an address, and reconnects whenever the stream is lost. */
  dial(address: string): void {
    if (this.#isStopped || this.#dialers.has(address) || this.#ownAddresses.has(address)) return;
    const { talkMethod, tls, tokens, route, onRefused, log } = this.#options;
    const dialer = new Dialer(address, {
      talkMethod,
      tls,
      tokens,
      route,
      onOpened: (stream, admission) => this.#greet(stream, admission),
      onRelayed: (advertised) => {
        if (!this.#dialers.has(advertised) && !this.#ownAddresses.has(advertised))
          log.info({ address, advertised }, 'a node answers through a relay; dialing its advertised address');
        this.dial(advertised);
      },
      onRefused: (failure) => onRefused(address, failure),
      listener: this.#createListener(address),
    });
    this.#dialers.set(address, dialer);
  }

  /** Accepts a stream that a peer has opened, once `admitDialer` has admitted it. */
  accept(call: ServerDuplexStream<Frame, Frame>, admission: Admission): void {
    const stream = new PeerStream(call, {
      isOutbound: false,
      abortCall: (reason) => refuseCall(call, status.FAILED_PRECONDITION, reason),
      listener: this.#createListener(undefined),
    });
    const { session } = admission;
    const secrets = session ? derivePipeSecrets(session) : { dialer: randomBytes(SECRET_BYTES) };
    const offer = secrets.dialer.toString('hex');
    this.#pipeOffers.set(offer, { ...secrets, stream });
    call.once('close', () => this.#pipeOffers.delete(offer));
    this.#greet(stream, admission, session ? undefined : secrets.dialer);
  }

  /** Their dialers connect again, which succeeds if both nodes have a valid token. */
  #abortRevokedStreams(): void {
    for (const [stream, token] of this.#openStreams)
      if (token !== undefined && !this.#options.tokens.isValid(token)) stream.abort(WRONG_TOKEN);
  }

  #greet(stream: PeerStream, { token }: Admission, pipeSecret?: Buffer): void {
    this.#openStreams.set(stream, token);
    stream.sendHello({ ...this.#createHello(), pipeSecret });
  }

  /** Accepts a pipe. Its first frame is the secret that identifies the stream it belongs to, and works once. */
  acceptPipe(socket: Socket): void {
    let stream: PeerStream | undefined;
    const pipe = new Pipe(socket, (frame) => {
      if (stream !== undefined) return stream.receiveMessages(frame);
      const offer = this.#pipeOffers.get(frame.toString('hex'));
      if (offer === undefined) return pipe.destroy();
      this.#pipeOffers.delete(frame.toString('hex'));
      stream = offer.stream;
      pipe.markAuthenticated();
      if (offer.listener !== undefined) pipe.sendSecret(offer.listener);
      stream.attachPipe(pipe);
    });
  }

  /** Closes all streams, which forces a new Hello exchange with every peer. */
  reconnect(): void {
    for (const stream of [...this.#streams.values()]) stream.end();
  }

  disconnect(peerId: NodeId): void {
    this.#streams.get(peerId)?.end();
  }

  stop(): void {
    this.#isStopped = true;
    for (const dialer of this.#dialers.values()) dialer.stop();
    for (const stream of this.#streams.values()) stream.end();
  }

  #createHello(): Hello {
    const { cluster, self, incarnation, replicasIfAdmitting, standing, nonce } = this.#options;
    return {
      ...VERSION_FIELDS,
      cluster,
      self: { ...self, incarnation: incarnation() },
      replicas: replicasIfAdmitting() ?? NOT_ADMITTING,
      ...standing(),
      nonce,
    };
  }

  /** @param dialedAddress undefined for a stream that a peer has opened */
  #createListener(dialedAddress: string | undefined): StreamListener {
    const { tracing, receive } = this.#options;
    return {
      onHello: (stream, hello) => this.#handleHello(stream, hello, dialedAddress),
      onHelloChanged: (hello) => this.#options.onHello(hello),
      onAddresses: (stream, addresses) => {
        this.#options.onAccepted(stream.receivedHello?.self.address ?? '');
        this.#learnAddresses(addresses);
        this.#endRedundantStream(stream);
      },
      onTraceContext: ({ peerId }, context) => {
        if (peerId !== undefined) tracing?.onTraceContext(peerId, context);
      },
      onMessage: (stream, message) => {
        const { peerId } = stream;
        if (peerId === undefined) return;
        if (this.#duplicates.has(stream)) return this.#duplicates.handleMessage(stream, message);
        tracing?.onReceive(peerId, message);
        const filteredMessage = this.filterMessage(message);
        if (filteredMessage !== undefined) receive(peerId, filteredMessage);
      },
      onClosed: (stream, reason) => this.#handleClosed(stream, reason, dialedAddress),
    };
  }

  /** Registers the sender of a Hello as a peer, or returns the reason to refuse it. */
  #handleHello(stream: PeerStream, hello: Hello, dialedAddress: string | undefined): string | undefined {
    const { self, addressBook, onHello } = this.#options;
    const peerId = hello.self.node;
    if (peerId === self.node) return onHello(hello) ?? this.#handleOwnNodeId(hello, dialedAddress);
    const reason = onHello(hello);
    if (reason !== undefined) return reason;
    const currentStream = this.#streams.get(peerId);
    if (currentStream !== undefined) this.#duplicates.arbitrate(stream, hello, currentStream);
    // The addresses tell a duplicate where the other process with its node ID is running.
    if (this.#duplicates.has(stream)) stream.sendAddresses(addressBook.listFor(hello.self.address));
    else this.#addPeer(stream, hello);
    return undefined;
  }

  /** Registers the stream, so that its messages are delivered as coming from the node in the Hello. */
  #addPeer(stream: PeerStream, hello: Hello): void {
    const { addressBook } = this.#options;
    const sender = hello.self;
    this.#chooseStream(stream, hello);
    addressBook.setOccupant(sender);
    this.#learnAddresses([sender]);
    stream.sendAddresses(addressBook.listFor(sender.address));
    if (this.#memoryState !== 'free') stream.sendMemoryState(this.#memoryState);
  }

  /** Handles a Hello with this node's ID: either this node has dialed itself, or the peer is a duplicate. */
  #handleOwnNodeId({ self: sender, nonce }: Hello, dialedAddress: string | undefined): string | undefined {
    if (nonce !== this.#options.nonce || dialedAddress === undefined)
      return `two nodes have the number ${sender.node}: one of them uses a copy of the other's data folder, or was given its number; start that one with an empty folder and without --node`;
    this.#ownAddresses.add(dialedAddress);
    this.#stopDialing(dialedAddress);
    return undefined;
  }

  /** Prefers the stream dialed by the lower node ID, and uses any other until that one exists. */
  #chooseStream(stream: PeerStream, { self: sender, nonce }: Hello): void {
    const currentStream = this.#streams.get(sender.node);
    const currentHello = currentStream?.receivedHello;
    const isSameProcess =
      currentHello?.self.incarnation === sender.incarnation && currentHello.nonce === nonce;
    const shouldBeOutbound = this.#options.self.node < sender.node;
    const isPreferred = stream.isOutbound === shouldBeOutbound;
    // A stream also replaces one of another process, and an earlier one in the same direction.
    if (!isSameProcess || isPreferred || currentStream?.isOutbound === stream.isOutbound)
      this.#streams.set(sender.node, stream);
  }

  /**
   * Closes the redundant stream that this node dialed, once the peer has sent addresses on the preferred stream.
   * From then on the peer uses only that stream; closing earlier would lose messages.
   */
  #endRedundantStream({ isOutbound, receivedHello }: PeerStream): void {
    if (!isOutbound && receivedHello !== undefined && receivedHello.self.node < this.#options.self.node)
      this.#stopDialing(receivedHello.self.address);
  }

  #stopDialing(address: string): void {
    this.#dialers.get(address)?.stop();
    this.#dialers.delete(address);
  }

  /** Records announced addresses, then dials the new ones and forwards them to all peers. */
  #learnAddresses(addresses: readonly Address[]): void {
    const { addressBook, self, onAddressesChanged } = this.#options;
    const newAddresses: Address[] = [];
    for (const announced of addresses) {
      const { node, incarnation, address } = announced;
      if (node === self.node && address !== self.address) this.duplicateAddress = address;
      // Addresses come from peers, so validate them.
      const isValid = node >= 1 && HOST_AND_PORT.test(address);
      if (node !== self.node && isValid && addressBook.add({ node, incarnation, address }))
        newAddresses.push(announced);
    }
    if (newAddresses.length === 0) return;
    for (const { address } of newAddresses) this.dial(address);
    const current = newAddresses.filter(({ node }) => addressBook.get(node) !== undefined);
    if (current.length > 0) for (const stream of this.#streams.values()) stream.sendAddresses(current);
    onAddressesChanged();
  }

  #handleClosed(stream: PeerStream, reason: string | undefined, dialedAddress: string | undefined): void {
    const { peerId } = stream;
    this.#openStreams.delete(stream);
    this.#duplicates.forget(stream);
    if (peerId !== undefined && this.#streams.get(peerId) === stream) {
      this.#streams.delete(peerId);
      this.lastDisconnectAt = performance.now();
    }
    if (this.#isStopped) return;
    const { log, addressBook } = this.#options;
    log.debug({ peer: peerId, address: dialedAddress, why: reason }, 'stream to a peer has ended');
    if (peerId === undefined || this.#streams.has(peerId)) return;
    const successor = this.#duplicates.takeSuccessor(peerId);
    if (successor?.receivedHello !== undefined) return this.#addPeer(successor, successor.receivedHello);
    // This node may have stopped dialing the peer in favor of the stream that has just ended.
    const peerAddress = addressBook.get(peerId)?.address;
    if (peerAddress !== undefined) this.dial(peerAddress);
  }
}
