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
import { MESSAGE_FORMAT } from './frame.ts';
import { Pipe, SECRET_BYTES } from './pipe.ts';
import type { StreamListener } from './stream.ts';
import { PeerStream } from './stream.ts';

export interface MeshOptions {
  readonly self: Pick<Address, 'node' | 'address'>;
  readonly incarnation: () => number;
  /** Random name of this process. */
  readonly name: number;
  /** Whether the node is remembered as the process of this name. */
  readonly isKnown: (node: NodeId, name: number) => boolean;
  readonly cluster: string;
  readonly token: string | undefined;
  readonly method: MethodDefinition<Frame, Frame>;
  /** The files for new connections; undefined without TLS. */
  readonly tls: () => Tls | undefined;
  readonly addressBook: AddressBook;
  /** The address to dial in place of another one. */
  readonly route: (address: string) => string;
  /** Replication factor; 0 if unknown. */
  readonly replicas: () => number;
  readonly ringIdentity: () => RingIdentity;
  readonly receive: (from: NodeId, message: Message) => void;
  /** Checks a peer of the same cluster. @returns why it is refused; undefined if it is accepted */
  readonly checkPeer: (peer: Hello) => string | undefined;
  /** Called if the node at a dialed address refuses this one. */
  readonly refused: (address: string, why: string) => void;
  /** Called when the address book has changed. */
  readonly addressesChanged: () => void;
  /** Undefined if tracing is off. */
  readonly tracing: Tracing | undefined;
  readonly log: Log;
}

/**
 * Streams to all other nodes, one for each pair. Every node dials all known addresses. Of two streams to the same peer, the one
 * that the node with the lower number dialed is kept. New addresses are flooded to all peers. A message without a stream to its
 * receiver is lost.
 */
export class Mesh {
  readonly #options: MeshOptions;
  readonly #streams = new Map<NodeId, PeerStream>();
  /** By address. */
  readonly #dialers = new Map<string, Dialer>();
  /** Addresses that turned out to lead to this node. */
  readonly #ownAddresses = new Set<string>();
  /** Streams beside which a peer may open a pipe, by the secret that it was sent. */
  readonly #pipeOffers = new Map<string, PeerStream>();
  /** Streams of processes that use the number of a node that is already connected. */
  readonly #duplicates = new Set<PeerStream>();
  readonly #writer = new Writer();
  /** The last message and its encoding: the same message often goes to several nodes. */
  #lastMessage: Message | undefined;
  #lastBytes: Uint8Array = new Uint8Array(0);
  #stopped = false;
  /** Whether this node has no memory left for more data, as its peers know. */
  #isFull = false;
  /**
   * Called with each message of a peer.
   * @returns the message to process; undefined to drop it, as a bad network would
   */
  filterMessage: (message: Message) => Message | undefined = (message) => message;
  /** When the last peer was lost, by the clock of `performance`; -Infinity if none was. */
  lostAt = Number.NEGATIVE_INFINITY;
  /** Another address that peers have for the number of this node. */
  otherAddress: string | undefined;

  constructor(options: MeshOptions) {
    this.#options = options;
    this.#ownAddresses.add(options.self.address);
  }

  /** Dials all known addresses. */
  start(): void {
    for (const { address } of this.#options.addressBook.all()) this.dial(address);
  }

  /** Nodes with a stream, ascending. */
  connected(): readonly NodeId[] {
    return [...this.#streams.keys()].sort((a, b) => a - b);
  }

  send(to: NodeId, message: Message): void {
    const stream = this.#streams.get(to);
    if (stream === undefined) return;
    const { tracing } = this.#options;
    if (tracing !== undefined) for (const mark of tracing.sending(to, message)) stream.sendTraceMark(mark);
    if (message !== this.#lastMessage) {
      if (message.kind === 'claim' && stream.peer?.name === undefined) return this.#grantClaim(to, message);
      this.#lastMessage = message;
      messageField.write(this.#writer, message);
      this.#lastBytes = this.#writer.take();
    }
    stream.send(this.#lastBytes);
  }

  /** Notifies all peers whether this node has no memory left for more data. */
  sendMemoryState(isFull: boolean): void {
    if (isFull === this.#isFull) return;
    this.#isFull = isFull;
    for (const stream of this.#streams.values()) stream.sendMemoryState(isFull);
  }

  /** Whether a peer has no memory left for more data. */
  isFull(peer: NodeId): boolean {
    return this.#streams.get(peer)?.isFull === true;
  }

  /** Connects to an address, and reconnects whenever the stream is lost. */
  dial(address: string): void {
    if (this.#stopped || this.#dialers.has(address) || this.#ownAddresses.has(address)) return;
    const { method, tls, token, route, refused } = this.#options;
    this.#dialers.set(
      address,
      new Dialer(route(address), {
        method,
        tls,
        token,
        opened: (stream) => stream.sendHello(this.#createHello()),
        refused: (why) => refused(address, why),
        listener: this.#createListener(address),
      }),
    );
  }

  /** Accepts a stream that a peer has opened. */
  accept(call: ServerDuplexStream<Frame, Frame>): void {
    const { token } = this.#options;
    // The library ends the call with the status of an emitted error.
    const refuse = (code: status, details: string) =>
      call.emit('error', Object.assign(new Error(details), { code, details }));
    if (token !== undefined && call.metadata.get('authorization')[0] !== `Bearer ${token}`)
      return void refuse(status.UNAUTHENTICATED, 'the cluster has another token: give the same --token');
    const listener = this.#createListener(undefined);
    const stream = new PeerStream(call, false, (why) => refuse(status.FAILED_PRECONDITION, why), listener);
    const pass = randomBytes(SECRET_BYTES);
    this.#pipeOffers.set(pass.toString('hex'), stream);
    call.once('close', () => this.#pipeOffers.delete(pass.toString('hex')));
    stream.sendHello({ ...this.#createHello(), pass });
  }

  /** Accepts a pipe. Its first frame is the secret that names its stream. */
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

  /** Ends all streams, so that all peers exchange their Hello anew. */
  reconnect(): void {
    for (const stream of [...this.#streams.values()]) stream.end();
  }

  stop(): void {
    this.#stopped = true;
    for (const dialer of this.#dialers.values()) dialer.stop();
    for (const stream of this.#streams.values()) stream.end();
  }

  get #self(): Address {
    const { self, incarnation } = this.#options;
    return { ...self, incarnation: incarnation() };
  }

  /**
   * Peers of versions without process names cannot judge claims, so accepting the connection counts as a grant.
   */
  #grantClaim(node: NodeId, { own }: Extract<Message, { kind: 'claim' }>): void {
    setImmediate(() =>
      this.#options.receive(node, { kind: 'claimed', own, verdict: 'granted', newest: own.incarnation }),
    );
  }

  #createHello(): Hello {
    const { cluster, replicas, ringIdentity, name } = this.#options;
    return {
      format: MESSAGE_FORMAT,
      cluster,
      self: this.#self,
      replicas: replicas(),
      ...ringIdentity(),
      name,
    };
  }

  /** @param address the dialed address; undefined for a stream that a peer has opened */
  #createListener(address: string | undefined): StreamListener {
    const { tracing, receive } = this.#options;
    return {
      onHello: (stream, hello) => this.#checkHello(stream, hello, address),
      onAddresses: (stream, addresses) => {
        this.#learnAddresses(addresses);
        this.#endRedundantStream(stream);
      },
      onTraceMark: ({ peer }, mark) => {
        if (peer !== undefined) tracing?.marked(peer.self.node, mark);
      },
      onMessage: (stream, message) => {
        const { peer } = stream;
        if (peer === undefined) return;
        if (this.#duplicates.size > 0 && this.#duplicates.has(stream))
          return this.#refuseClaim(stream, message);
        tracing?.received(peer.self.node, message);
        const filteredMessage = this.filterMessage(message);
        if (filteredMessage !== undefined) receive(peer.self.node, filteredMessage);
      },
      onClosed: (stream, why) => this.#handleClosed(stream, why, address),
    };
  }

  #checkHello(stream: PeerStream, hello: Hello, address: string | undefined): string | undefined {
    const { cluster, self, addressBook, checkPeer, isKnown } = this.#options;
    if (hello.cluster !== cluster)
      return `it belongs to the cluster '${hello.cluster}', and this node to '${cluster}': give the same --cluster`;
    if (hello.self.node === self.node) return this.#checkOwnNumber(hello, address);
    const knownAddress = addressBook.get(hello.self.node);
    if (
      hello.name === undefined &&
      knownAddress !== undefined &&
      knownAddress.incarnation > hello.self.incarnation
    )
      return `node ${hello.self.node} has restarted since: this is an earlier incarnation of it`;
    const why = checkPeer(hello);
    if (why !== undefined) return why;
    const duplicate = this.#findDuplicate(hello);
    if (duplicate !== undefined && !isKnown(hello.self.node, hello.name ?? 0)) {
      this.#duplicates.add(stream);
      // The process learns from them where its duplicate is.
      stream.sendAddresses(addressBook.all());
      return undefined;
    }
    if (duplicate !== undefined) this.#duplicates.add(duplicate);
    this.#addPeer(stream, hello);
    return undefined;
  }

  /** From now on, messages of the stream count as messages of its node. */
  #addPeer(stream: PeerStream, hello: Hello): void {
    const { addressBook, replicas } = this.#options;
    this.#chooseStream(stream, hello);
    for (const { node, address: peerAddress } of addressBook.all())
      if (peerAddress === hello.self.address && node !== hello.self.node) addressBook.forget(node);
    this.#learnAddresses([hello.self]);
    stream.sendAddresses(addressBook.all());
    if (this.#isFull) stream.sendMemoryState(true);
    // The peer waits to join, and was told earlier that this node cannot admit it. Now it can: reconnect to
    // tell it.
    if (hello.replicas + (stream.sentHello?.replicas ?? 0) === 0 && replicas() > 0) stream.end();
  }

  /** The stream of another process that uses the same node number. */
  #findDuplicate({ self, name }: Hello): PeerStream | undefined {
    const stream = this.#streams.get(self.node);
    const connectedName = stream?.peer?.name;
    return name === undefined || connectedName === undefined || connectedName === name ? undefined : stream;
  }

  /** After a node has disconnected, another process with its number may take its place. */
  #admitDuplicate(node: NodeId): void {
    for (const stream of this.#duplicates) {
      if (stream.peer?.self.node !== node) continue;
      this.#duplicates.delete(stream);
      return this.#addPeer(stream, stream.peer);
    }
  }

  /** Replies to claims of a process whose node number is taken, and ignores all its other messages. */
  #refuseClaim(stream: PeerStream, message: Message): void {
    if (message.kind !== 'claim') return;
    messageField.write(this.#writer, { kind: 'claimed', own: message.own, verdict: 'taken', newest: 0 });
    stream.send(this.#writer.take());
  }

  #checkOwnNumber({ self: other, name }: Hello, address: string | undefined): string | undefined {
    const isThisProcess =
      name === undefined ? other.incarnation === this.#self.incarnation : name === this.#options.name;
    if (isThisProcess && address !== undefined) {
      this.#ownAddresses.add(address);
      this.#stopDialing(address);
      return undefined;
    }
    return `two nodes have the number ${other.node}: one of them uses a copy of the other's data folder`;
  }

  /** Keeps the stream that the node with the lower number dialed; until there is one, any other. */
  #chooseStream(stream: PeerStream, { self: peer, name }: Hello): void {
    const current = this.#streams.get(peer.node);
    const isSameIncarnation =
      current?.peer?.self.incarnation === peer.incarnation && current.peer.name === name;
    const isDialedByLower = stream.dialed === this.#options.self.node < peer.node;
    if (!isSameIncarnation || isDialedByLower || current?.dialed === stream.dialed)
      this.#streams.set(peer.node, stream);
  }

  /**
   * Ends the redundant stream that this node dialed, once the peer has sent addresses on the common one: from
   * then on the peer sends everything there. Earlier, messages of the peer would be lost.
   */
  #endRedundantStream({ dialed, peer }: PeerStream): void {
    if (!dialed && peer !== undefined && peer.self.node < this.#options.self.node)
      this.#stopDialing(peer.self.address);
  }

  #stopDialing(address: string): void {
    this.#dialers.get(address)?.stop();
    this.#dialers.delete(address);
  }

  #learnAddresses(addresses: readonly Address[]): void {
    const { addressBook, self, addressesChanged } = this.#options;
    const newAddresses = addresses.filter(({ node, incarnation, address }) => {
      if (node === self.node && address !== self.address) this.otherAddress = address;
      if (node === self.node || !isAddress(address) || !(node >= 1)) return false;
      return addressBook.add({ node, incarnation, address });
    });
    if (newAddresses.length === 0) return;
    for (const { address } of newAddresses) this.dial(address);
    for (const stream of this.#streams.values()) stream.sendAddresses(newAddresses);
    addressesChanged();
  }

  #handleClosed(stream: PeerStream, why: string | undefined, address: string | undefined): void {
    const peer = stream.peer?.self.node;
    this.#duplicates.delete(stream);
    if (peer !== undefined && this.#streams.get(peer) === stream) {
      this.#streams.delete(peer);
      this.lostAt = performance.now();
    }
    if (this.#stopped) return;
    if (peer !== undefined && !this.#streams.has(peer)) this.#admitDuplicate(peer);
    const { log, addressBook } = this.#options;
    log.debug({ peer, address, why }, 'stream to a peer has ended');
    const peerAddress = peer === undefined ? undefined : addressBook.get(peer)?.address;
    if (peerAddress !== undefined && peer !== undefined && !this.#streams.has(peer)) this.dial(peerAddress);
  }
}

function isAddress(address: string): boolean {
  return /^[^\s/]+:\d{1,5}$/.test(address);
}
