import type { Kernel } from '../kernel/kernel.ts';
import { FIRST_EPHEMERAL_PORT } from '../kernel/machine.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { UdpPeer, UdpSocket } from '../kernel/udp-stack.ts';
import type { CommandListener } from './command-listener.ts';
import type { ProgramInput } from './server-program.ts';

const DNS_PORT = 53;

/** The UDP ports of an external program on its host's kernel. The tracer shares each among the sockets bound to it. */
export class ProgramUdpPorts {
  readonly #kernel: Kernel;
  readonly #process: KernelProcess;
  readonly #deliver: (input: ProgramInput) => void;
  readonly #listener: CommandListener | undefined;
  readonly #sockets = new Map<number, { readonly socket: UdpSocket | undefined; readonly address: string }>();

  constructor(
    kernel: Kernel,
    process: KernelProcess,
    deliver: (input: ProgramInput) => void,
    listener?: CommandListener,
  ) {
    this.#listener = listener;
    this.#kernel = kernel;
    this.#process = process;
    this.#deliver = deliver;
  }

  /** Binds a port, or changes the address that it is bound to. */
  bind(port: number, address: string): void {
    if (this.#sockets.get(port)?.address === address) return;
    this.unbind(port);
    const deliver = (kind: ProgramInput['kind'], peer: UdpPeer, data: string): void => {
      const bytes = Buffer.from(`${peer.address}\n${data}`, 'latin1');
      this.#deliver({ kind, connection: port, number: peer.port, bytes });
    };
    const socket = this.#kernel.udp.bind(
      this.#process,
      // Each tracer counts its ephemeral ports from the first, so the clients of a host would get each other's datagrams.
      { address, port: this.#listener?.onRead && port >= FIRST_EPHEMERAL_PORT ? 0 : port },
      {
        onMessage: (data, sender, host) => {
          if (host !== this.#kernel.host) this.#listener?.onRead?.(host);
          deliver('datagram', sender, data);
        },
        onUnreachable: (peer) => deliver('unreachable', peer, ''),
      },
    );
    this.#sockets.set(port, { socket, address });
  }

  unbind(port: number): void {
    this.#sockets.get(port)?.socket?.close();
    this.#sockets.delete(port);
  }

  /** @param record a line with the receiver's address, followed by the data */
  send(fromPort: number, toPort: number, record: string): void {
    if (toPort !== DNS_PORT) this.#listener?.onWrite?.(`udp ${fromPort}`, record);
    const lineEnd = record.indexOf('\n');
    const route = this.#kernel.findRoute(record.slice(0, lineEnd));
    if (route !== undefined)
      return this.#sockets.get(fromPort)?.socket?.send(record.slice(lineEnd + 1), route, toPort);
    // If no host has the address, the datagram is lost. A resolver is told, so that unknown names fail at once.
    if (toPort !== DNS_PORT) return;
    const bytes = Buffer.from(record.slice(0, lineEnd + 1), 'latin1');
    this.#deliver({ kind: 'unreachable', connection: fromPort, number: toPort, bytes });
  }
}
