import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import type { MethodDefinition, ServerDuplexStream } from '@grpc/grpc-js';
import { status } from '@grpc/grpc-js';
import type { NodeId } from '../../core/ids.ts';
import type { Message } from '../../core/message.ts';
import { messageField } from '../../trace/message.ts';
import { Writer } from '../codec/writer.ts';
import type { Log } from '../log.ts';
import type { Tls } from '../tls.ts';
import type { Tracing } from '../tracing/tracing.ts';
import type { Address, AddressBook } from './address-book.ts';
import { Dialer } from './dialer.ts';
import type { Frame, Hello, RingIdentity } from './frame.ts';
import { MESSAGE_FORMAT, NOT_ADMITTING } from './frame.ts';
import { Pipe, SECRET_BYTES } from './pipe.ts';
import type { StreamListener } from './stream.ts';
import { PeerStream } from './stream.ts';

export interface MeshOptions {
  readonly self: Pick<Address, 'node' | 'address'>;
  /** Returns this node's incarnation, the number of its current boot. */
  readonly incarnation: () => number;
  /** A random number that identifies this process. */
  readonly nonce: number;
  /** Whether the cluster has accepted the process with this nonce as the given node. */
  readonly isKnownProcess: (node: NodeId, nonce: number) => boolean;
  readonly cluster: string;
  readonly token: string | undefined;
  readonly method: MethodDefinition<Frame, Frame>;
  /** Returns the TLS certificates for new connections, or undefined if TLS is off. */
  readonly tls: () => Tls | undefined;
  readonly addressBook: AddressBook;
  /** Maps the advertised address of a peer to the address to dial. */
  readonly route: (address: string) => string;
  /** Returns the replication factor, or `NOT_ADMITTING`. */
  readonly replicas: () => number;
  readonly ringIdentity: () => RingIdentity;
  readonly receive: (from: NodeId, message: Message) => void;
  /**
   * Validates a peer with the same cluster name. Returns the reason to refuse the peer, or undefined to
   * accept it.
   */
  readonly checkPeer: (peer: Hello) => string | undefined;
  /** Called when a connection to a dialed address ends before the handshake completes. */
  readonly onRefused: (address: string, reason: string) => void;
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
 * The accepting node sends a secret in its Hello, and the dialing node presents it to open the pipe.
 */
export class Mesh {
  readonly #options: MeshOptions;
  readonly #streams = new Map<NodeId, PeerStream>();
  /** One dialer per peer address. */
  readonly #dialers = new Map<string, Dialer>();
  /** Addresses that turned out to lead to this node. */
  readonly #ownAddresses = new Set<string>();
  /** Streams for which the peer may open a pipe, keyed by the pipe secret in hex. */
  readonly #pipeOffers = new Map<string, PeerStream>();
  /** Streams from duplicates: processes that use the ID of a node that is already connected. */
  readonly #duplicates = new Set<PeerStream>();
  readonly #writer = new Writer();
  /** The last message and its encoding: the same message often goes to several nodes. */
  #lastMessage: Message | undefined;
  #lastBytes: Uint8Array = new Uint8Array(0);
  #isStopped = false;
  /** The out-of-memory state that was last announced to the peers. */
  #isFull = false;
  /**
   * Hook for incoming messages, set by `MemoryLimit`. Returns the message to deliver, or undefined to drop
   * it.
   */
  filterMessage: (message: Message) => Message | undefined = (message) => message;
  /** When a peer last disconnected, as `performance.now()`; -Infinity if none has. */
  lastDisconnectAt = Number.NEGATIVE_INFINITY;
  /** A different address that peers advertise for this node's ID, if any. */
  duplicateAddress: string | undefined;

  constructor(options: MeshOptions) {
    this.#options = options;
    this.#ownAddresses.add(options.self.address);
  }

  /** Dials all known addresses. */
  start(): void {
    for (const { address } of this.#options.addressBook.all()) this.dial(address);
  }

  /** The IDs of the connected nodes, in ascending order. */
  connected(): readonly NodeId[] {
    return [...this.#streams.keys()].sort((a, b) => a - b);
  }

  send(to: NodeId, message: Message): void {
    const stream = this.#streams.get(to);
    if (stream === undefined) return;
    const { tracing } = this.#options;
    if (tracing !== undefined) for (const mark of tracing.onSend(to, message)) stream.sendTraceMark(mark);
    if (message !== this.#lastMessage) {
      // The claim is not sent, so it must not become `#lastMessage`.
      const isClaimToOlderPeer = message.kind === 'claim' && stream.peer?.nonce === undefined;
      if (isClaimToOlderPeer) return this.#grantClaim(to, message);
      this.#lastMessage = message;
      messageField.write(this.#writer, message);
      this.#lastBytes = this.#writer.take();
    }
    stream.send(this.#lastBytes);
  }

  /**
   * Tells all peers whether this node has run out of memory for new data. No-op if the state is unchanged.
   */
  sendMemoryState(isFull: boolean): void {
    if (isFull === this.#isFull) return;
    this.#isFull = isFull;
    for (const stream of this.#streams.values()) stream.sendMemoryState(isFull);
  }

  /** Whether the peer has reported that it is out of memory for new data. */
  isFull(peer: NodeId): boolean {
    return this.#streams.get(peer)?.isFull === true;
  }

  /** Connects to an address, and reconnects whenever the stream is lost. */
  dial(address: string): void {
    if (this.#isStopped || this.#dialers.has(address) || this.#ownAddresses.has(address)) return;
    const { method, tls, token, route, onRefused } = this.#options;
    this.#dialers.set(
      address,
      new Dialer(route(address), {
        method,
        tls,
        token,
        onOpened: (stream) => stream.sendHello(this.#createHello()),
        onRefused: (reason) => onRefused(address, reason),
        listener: this.#createListener(address),
      }),
    );
  }

  /** Accepts a stream that a peer has opened. */
  accept(call: ServerDuplexStream<Frame, Frame>): void {
    const { token } = this.#options;
    // grpc-js ends the call with the status of an emitted error.
    const refuse = (code: status, details: string) =>
      call.emit('error', Object.assign(new Error(details), { code, details }));
    if (token !== undefined && call.metadata.get('authorization')[0] !== `Bearer ${token}`)
      return void refuse(status.UNAUTHENTICATED, 'the cluster has another token: give the same --token');
    const listener = this.#createListener(undefined);
    const stream = new PeerStream(call, {
      isOutbound: false,
      abort: (reason) => refuse(status.FAILED_PRECONDITION, reason),
      listener,
    });
    const pipeSecret = randomBytes(SECRET_BYTES);
    this.#pipeOffers.set(pipeSecret.toString('hex'), stream);
    call.once('close', () => this.#pipeOffers.delete(pipeSecret.toString('hex')));
    stream.sendHello({ ...this.#createHello(), pipeSecret });
  }

  /** Accepts a pipe. Its first frame is the secret that identifies the stream it belongs to. */
  acceptPipe(socket: Socket): void {
    let stream: PeerStream | undefined;
    const pipe = new Pipe(socket, (frame) => {
      if (stream !== undefined) return stream.receiveMessages(frame);
      stream = this.#pipeOffers.get(frame.toString('hex'));
      if (stream === undefined) return pipe.destroy();
      pipe.acceptLargeFrames();
      stream.attachPipe(pipe);
    });
  }

  /** Closes all streams, which forces a new Hello exchange with every peer. */
  reconnect(): void {
    for (const stream of [...this.#streams.values()]) stream.end();
  }

  stop(): void {
    this.#isStopped = true;
    for (const dialer of this.#dialers.values()) dialer.stop();
    for (const stream of this.#streams.values()) stream.end();
  }

  get #self(): Address {
    const { self, incarnation } = this.#options;
    return { ...self, incarnation: incarnation() };
  }

  /**
   * Answers a claim (a starting process's request to run under its node ID) on behalf of an older peer. Such
   * peers send no nonce and do not understand claims, so an accepted connection counts as a grant.
   */
  #grantClaim(node: NodeId, { claimant }: Extract<Message, { kind: 'claim' }>): void {
    // Deferred: `send` runs inside a step of the node, which is not reentrant.
    setImmediate(() =>
      this.#options.receive(node, {
        kind: 'claimed',
        claimant,
        verdict: 'granted',
        newestIncarnation: claimant.incarnation,
      }),
    );
  }

  #createHello(): Hello {
    const { cluster, replicas, ringIdentity, nonce } = this.#options;
    return {
      format: MESSAGE_FORMAT,
      cluster,
      self: this.#self,
      replicas: replicas(),
      ...ringIdentity(),
      nonce,
    };
  }

  /** @param dialedAddress undefined for a stream that a peer has opened */
  #createListener(dialedAddress: string | undefined): StreamListener {
    const { tracing, receive } = this.#options;
    return {
      onHello: (stream, hello) => this.#handleHello(stream, hello, dialedAddress),
      onAddresses: (stream, addresses) => {
        this.#learnAddresses(addresses);
        this.#endRedundantStream(stream);
      },
      onTraceMark: ({ peer }, mark) => {
        if (peer !== undefined) tracing?.onMark(peer.self.node, mark);
      },
      onMessage: (stream, message) => {
        const { peer } = stream;
        if (peer === undefined) return;
        if (this.#duplicates.size > 0 && this.#duplicates.has(stream))
          return this.#refuseClaim(stream, message);
        tracing?.onReceive(peer.self.node, message);
        const filteredMessage = this.filterMessage(message);
        if (filteredMessage !== undefined) receive(peer.self.node, filteredMessage);
      },
      onClosed: (stream, reason) => this.#handleClosed(stream, reason, dialedAddress),
    };
  }

  /**
   * Validates the Hello of a peer, and registers the peer if it is accepted.
   * @returns the reason for a refusal, if any
   */
  #handleHello(stream: PeerStream, hello: Hello, dialedAddress: string | undefined): string | undefined {
    const { cluster, self, addressBook, checkPeer, isKnownProcess } = this.#options;
    if (hello.cluster !== cluster)
      return `it belongs to the cluster '${hello.cluster}', and this node to '${cluster}': give the same --cluster`;
    if (hello.self.node === self.node) return this.#handleOwnNodeId(hello, dialedAddress);
    const knownIncarnation = addressBook.get(hello.self.node)?.incarnation;
    // Older peers send no nonce, so only the incarnation number can reveal a stale process.
    const isStale =
      hello.nonce === undefined &&
      knownIncarnation !== undefined &&
      knownIncarnation > hello.self.incarnation;
    if (isStale) return `node ${hello.self.node} has restarted since: this is an earlier incarnation of it`;
    const reason = checkPeer(hello);
    if (reason !== undefined) return reason;
    // If two processes use one node ID, the connected one stays, unless the cluster knows the new one.
    const duplicate = this.#findDuplicate(hello);
    if (duplicate !== undefined && !isKnownProcess(hello.self.node, hello.nonce ?? 0)) {
      // Its stream stays open, so that its claim can be refused, or it can take over later.
      this.#duplicates.add(stream);
      // The address book tells the rejected process where the other process with its node ID is running.
      stream.sendAddresses(addressBook.all());
      return undefined;
    }
    if (duplicate !== undefined) this.#duplicates.add(duplicate);
    this.#addPeer(stream, hello);
    return undefined;
  }

  /** Registers the stream, so that its messages are delivered as coming from the node in the Hello. */
  #addPeer(stream: PeerStream, hello: Hello): void {
    const { addressBook, replicas } = this.#options;
    this.#chooseStream(stream, hello);
    // The peer has taken over its address from any other node that is listed there.
    for (const { node, address: peerAddress } of addressBook.all())
      if (peerAddress === hello.self.address && node !== hello.self.node) addressBook.forget(node);
    this.#learnAddresses([hello.self]);
    stream.sendAddresses(addressBook.all());
    if (this.#isFull) stream.sendMemoryState(true);
    const isPeerWaitingToJoin = hello.replicas === NOT_ADMITTING;
    const hasSentNotAdmitting = (stream.sentHello?.replicas ?? NOT_ADMITTING) === NOT_ADMITTING;
    // This node can admit the peer by now. Reconnect, to say so in a new Hello.
    if (isPeerWaitingToJoin && hasSentNotAdmitting && replicas() !== NOT_ADMITTING) stream.end();
  }

  /** Returns the current stream to the Hello's node ID, if that stream belongs to a different process. */
  #findDuplicate({ self, nonce }: Hello): PeerStream | undefined {
    const stream = this.#streams.get(self.node);
    const connectedNonce = stream?.peer?.nonce;
    if (nonce === undefined || connectedNonce === undefined) return undefined;
    return connectedNonce === nonce ? undefined : stream;
  }

  /** Called when a node has disconnected. Lets a waiting duplicate with the same ID take its place. */
  #admitDuplicate(node: NodeId): void {
    for (const stream of this.#duplicates) {
      if (stream.peer?.self.node !== node) continue;
      this.#duplicates.delete(stream);
      return this.#addPeer(stream, stream.peer);
    }
  }

  /**
   * Handles a message from a duplicate: answers a claim to the node ID with `taken`, and drops anything else.
   */
  #refuseClaim(stream: PeerStream, message: Message): void {
    if (message.kind !== 'claim') return;
    messageField.write(this.#writer, {
      kind: 'claimed',
      claimant: message.claimant,
      verdict: 'taken',
      newestIncarnation: 0,
    });
    stream.send(this.#writer.take());
  }

  /** Handles a Hello with the ID of this node: either this node has dialed itself, or the peer is a duplicate. */
  #handleOwnNodeId({ self: peer, nonce }: Hello, dialedAddress: string | undefined): string | undefined {
    const isThisProcess =
      nonce === undefined ? peer.incarnation === this.#self.incarnation : nonce === this.#options.nonce;
    if (isThisProcess && dialedAddress !== undefined) {
      this.#ownAddresses.add(dialedAddress);
      this.#stopDialing(dialedAddress);
      return undefined;
    }
    return `two nodes have the number ${peer.node}: one of them uses a copy of the other's data folder`;
  }

  /** Prefers the stream dialed by the lower node ID, and uses any other until that one exists. */
  #chooseStream(stream: PeerStream, { self: peer, nonce }: Hello): void {
    const current = this.#streams.get(peer.node);
    const isSameIncarnation =
      current?.peer?.self.incarnation === peer.incarnation && current.peer.nonce === nonce;
    const shouldBeOutbound = this.#options.self.node < peer.node;
    const isPreferred = stream.isOutbound === shouldBeOutbound;
    // A stream also replaces one of another process, and an earlier one in the same direction.
    if (!isSameIncarnation || isPreferred || current?.isOutbound === stream.isOutbound)
      this.#streams.set(peer.node, stream);
  }

  /**
   * Closes the redundant stream that this node dialed, once the peer has sent addresses on the preferred stream.
   * From then on the peer uses only that stream; closing earlier would lose messages.
   */
  #endRedundantStream({ isOutbound, peer }: PeerStream): void {
    if (!isOutbound && peer !== undefined && peer.self.node < this.#options.self.node)
      this.#stopDialing(peer.self.address);
  }

  #stopDialing(address: string): void {
    this.#dialers.get(address)?.stop();
    this.#dialers.delete(address);
  }

  /** Records announced addresses, then dials the new ones and forwards them to all peers. */
  #learnAddresses(addresses: readonly Address[]): void {
    const { addressBook, self, onAddressesChanged } = this.#options;
    const newAddresses = addresses.filter(({ node, incarnation, address }) => {
      if (node === self.node && address !== self.address) this.duplicateAddress = address;
      // Addresses come from peers, so validate them.
      const isValid = node >= 1 && isAddress(address);
      return node !== self.node && isValid && addressBook.add({ node, incarnation, address });
    });
    if (newAddresses.length === 0) return;
    for (const { address } of newAddresses) this.dial(address);
    for (const stream of this.#streams.values()) stream.sendAddresses(newAddresses);
    onAddressesChanged();
  }

  #handleClosed(stream: PeerStream, reason: string | undefined, dialedAddress: string | undefined): void {
    const peer = stream.peer?.self.node;
    this.#duplicates.delete(stream);
    if (peer !== undefined && this.#streams.get(peer) === stream) {
      this.#streams.delete(peer);
      this.lastDisconnectAt = performance.now();
    }
    if (this.#isStopped) return;
    if (peer !== undefined && !this.#streams.has(peer)) this.#admitDuplicate(peer);
    const { log, addressBook } = this.#options;
    log.debug({ peer, address: dialedAddress, why: reason }, 'stream to a peer has ended');
    // This node may have stopped dialing the peer in favor of the stream that has just ended.
    const peerAddress = peer === undefined ? undefined : addressBook.get(peer)?.address;
    if (peerAddress !== undefined && peer !== undefined && !this.#streams.has(peer)) this.dial(peerAddress);
  }
}

function isAddress(address: string): boolean {
  return /^[^\s/]+:\d{1,5}$/.test(address);
}
