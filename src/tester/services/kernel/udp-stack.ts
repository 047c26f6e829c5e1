import { LOOPBACK_ADDRESS } from '../../plan/addresses.ts';
import { type EphemeralPorts, FIRST_EPHEMERAL_PORT, type Machine } from './machine.ts';
import type { KernelProcess } from './process.ts';
import type { Datagram } from './segment.ts';
import { isReachable, type Route } from './tcp-stack.ts';

/** The largest payload of a datagram over IPv4. A larger one fails with EMSGSIZE. */
export const MAX_DATAGRAM_BYTES = 65_507;
/** Source: Linux, rmem_default. Each datagram counts with the memory that the kernel needs for it. */
const RECEIVE_BUFFER_BYTES = 212_992;
const DATAGRAM_OVERHEAD_BYTES = 768;
const DNS_PORT = 53;

export interface UdpPeer {
  readonly address: string;
  readonly port: number;
}

/** Receives the events of a UDP socket, each in a task of its process. */
export interface UdpHandler {
  onMessage(bytes: string, from: UdpPeer, host: number): void;
  /** Nobody listens where a datagram went. Linux tells only a socket that is connected to that peer. */
  onUnreachable(peer: UdpPeer): void;
}

export interface UdpSocket {
  readonly port: number;
  /** Sends at most `MAX_DATAGRAM_BYTES`, which may be lost, duplicated or overtaken. */
  send(bytes: string, route: Route, port: number): void;
  close(): void;
}

interface Binding {
  readonly process: KernelProcess;
  readonly address: string;
  readonly handler: UdpHandler;
  /** The hosts from which datagrams have come over loopback, by their ports. Replies go back there. */
  readonly senders: Map<number, number>;
  queuedBytes: number;
}

/** The UDP layer of one host. */
export class UdpStack {
  readonly #machine: Machine;
  readonly #ports: EphemeralPorts;
  readonly #bindings = new Map<number, Binding>();
  readonly #hostsByPort: Map<number, Set<number>>;
  readonly #answerQuery: (query: string) => string | undefined;

  /** @param answerQuery the name server on loopback, unless a program has taken its port */
  constructor(
    machine: Machine,
    ports: EphemeralPorts,
    hostsByPort: Map<number, Set<number>>,
    answerQuery: (query: string) => string | undefined,
  ) {
    this.#answerQuery = answerQuery;
    this.#machine = machine;
    this.#ports = ports;
    this.#hostsByPort = hostsByPort;
  }

  /** The bound ports that are not ephemeral. */
  get serverPorts(): readonly number[] {
    return [...this.#bindings.keys()].filter(
      (port) =>
        port < FIRST_EPHEMERAL_PORT ||
        port === this.#machine.names.plans[this.#machine.host - 1]?.process?.port,
    );
  }

  /** Binds a socket, to an ephemeral port for 0. Returns undefined if the port is in use. */
  bind(process: KernelProcess, local: UdpPeer, handler: UdpHandler): UdpSocket | undefined {
    const fromPort = local.port === 0 ? this.#ports.take((port) => this.#bindings.has(port)) : local.port;
    if (fromPort === undefined || this.#bindings.has(fromPort)) return undefined;
    const binding: Binding = { process, address: local.address, handler, senders: new Map(), queuedBytes: 0 };
    this.#bindings.set(fromPort, binding);
    this.#hostsByPort.set(fromPort, (this.#hostsByPort.get(fromPort) ?? new Set()).add(this.#machine.host));
    const close = (): void => {
      if (process.isHalted) return;
      forget();
      if (this.#bindings.get(fromPort) === binding) this.#bindings.delete(fromPort);
    };
    const forget = process.hold(close);
    const send = (data: string, { host, loopback }: Route, port: number): void => {
      if (process.isHalted) return;
      const to = loopback ? (binding.senders.get(port) ?? this.#findOnlyHost(port) ?? host) : host;
      process.inTurn(() => this.#machine.send(to, { kind: 'datagram', fromPort, port, data, loopback }));
    };
    return { port: fromPort, send, close };
  }

  /** As for TCP, loopback leads to the only host with the port, unless addresses are real. */
  #findOnlyHost(port: number): number | undefined {
    const [host, another] = this.#hostsByPort.get(port) ?? [];
    return another !== undefined || port === DNS_PORT || this.#machine.network.addresses === 'real'
      ? undefined
      : host;
  }

  receive(from: number, { kind, fromPort, port, data = '', loopback }: Datagram): void {
    const binding = this.#bindings.get(port);
    if (
      binding === undefined ||
      (kind === 'datagram' && !isReachable(this.#machine, binding.address, loopback))
    ) {
      if (kind !== 'datagram') return;
      const answer = loopback && port === DNS_PORT ? this.#answerQuery(data) : undefined;
      const reply = answer === undefined ? ({ kind: 'unreachable' } as const) : { kind, data: answer };
      this.#machine.send(from, { ...reply, fromPort: port, port: fromPort, loopback });
      return;
    }
    // A process that does not read loses what does not fit.
    if (binding.queuedBytes >= RECEIVE_BUFFER_BYTES) return;
    const size = data.length + DATAGRAM_OVERHEAD_BYTES;
    const peer = {
      address: loopback ? LOOPBACK_ADDRESS : this.#machine.names.getAddress(from),
      port: fromPort,
    };
    if (loopback && kind === 'datagram') binding.senders.set(fromPort, from);
    binding.queuedBytes += size;
    binding.process.post(() => {
      binding.queuedBytes -= size;
      if (this.#bindings.get(port) !== binding) return;
      if (kind === 'datagram') binding.handler.onMessage(data, peer, from);
      else binding.handler.onUnreachable(peer);
    });
  }
}
