import type { NodeId, Tick, Timer } from '../../../../src/base/lib/numbers.ts';
import { Dice, openStream } from '../../../../src/base/lib/random.ts';
import type { NetworkOptions } from '../../../../src/scenario/scenario.ts';
import type { AnyNote } from '../../../../src/sim/trace/kinds.ts';
import { HostNames } from '../../../../src/tester/plan/addresses.ts';
import {
  Kernel,
  type KernelOptions,
  type PacketMessage,
} from '../../../../src/tester/services/kernel/kernel.ts';
import { ReadGates } from '../../../../src/tester/services/kernel/read-gates.ts';
import type { Packet } from '../../../../src/tester/services/kernel/segment.ts';
import { IGNORE_EVENTS, type TcpSocket } from '../../../../src/tester/services/kernel/tcp-socket.ts';
import { WallClock } from '../../../../src/tester/services/kernel/wall-clock.ts';

/** Three kernels, each with one process, on a network that the test controls. */
export class Hosts {
  now = 0;
  /** The delays after which a packet arrives: none if it is lost, several if it is duplicated. */
  delays: (packet: Packet) => readonly number[] = () => [1];
  readonly sent: { at: number; packet: Packet }[] = [];
  readonly notes: AnyNote[] = [];
  readonly kernels: readonly Kernel[];
  readonly processes;
  readonly #events = new Map<number, (() => void)[]>();

  constructor(seed = 1, options: Omit<NetworkOptions, 'latency'> = {}) {
    const plans = ['a', 'b', 'c'].map((service, index) => ({
      number: index + 1,
      process: { service, file: '' },
    }));
    const shared = {
      hostsByPort: new Map(),
      hostsByUdpPort: new Map(),
      hasRefusedCall: false,
      gates: new ReadGates(),
    };
    this.kernels = plans.map(({ number: host }) => {
      const timers = new Map<Timer, object>();
      const effects = {
        send: (to: number, { packet }: PacketMessage) => {
          this.sent.push({ at: this.now, packet });
          for (const delay of this.delays(packet))
            this.#later(delay, to, (kernel) => kernel.receive(host, packet));
        },
        setTimer: (timer: Timer, after: number) => {
          const token = {};
          timers.set(timer, token);
          this.#later(after, host, (kernel) => timers.get(timer) === token && kernel.fireTimer(timer));
        },
        cancelTimer: (timer: Timer) => timers.delete(timer),
        note: (note: AnyNote) => this.notes.push(note),
      };
      const dice = new Dice(openStream(seed, `kernel/${host}`));
      const getNodeId = (other: number) => other as NodeId;
      const fields = {
        host,
        names: new HostNames(plans),
        network: options,
        effects,
        wallClock: new WallClock(),
      };
      return new Kernel({ ...fields, dice, programDice: dice, getNodeId, shared } as object as KernelOptions);
    });
    this.processes = this.kernels.map((kernel) =>
      kernel.spawn((error) => {
        throw error;
      }),
    );
  }

  /** Runs `work` as one step of a host. */
  on<T>(host: number, work: (kernel: Kernel, process: ReturnType<Kernel['spawn']>) => T): T {
    const [kernel, process] = [this.kernels[host - 1], this.processes[host - 1]];
    if (kernel === undefined || process === undefined) throw new Error(`no host ${host}`);
    kernel.now = this.now as Tick;
    const result = work(kernel, process);
    kernel.settle();
    return result;
  }

  wait(ms: number): void {
    for (const end = this.now + ms; this.now < end; this.now += 1) {
      for (const event of this.#events.get(this.now) ?? []) event();
      this.#events.delete(this.now);
    }
  }

  /** Connects host 1 to port 80 of host 2, and returns both ends. */
  connect(): { client: Peer; server: Peer } {
    let server: Peer | undefined;
    this.on(2, ({ tcp }, process) =>
      tcp.listen(process, { port: 80 }, (socket) => {
        server = new Peer(socket);
      }),
    );
    const client = this.on(1, ({ tcp }, process) => new Peer(tcp.connect(process, { host: 2 }, 80)));
    this.wait(10);
    if (server === undefined) throw new Error('no connection was accepted');
    return { client, server };
  }

  #later(delay: number, host: number, work: (kernel: Kernel) => unknown): void {
    const events = this.#events.get(this.now + delay) ?? [];
    events.push(() => this.on(host, work));
    this.#events.set(this.now + delay, events);
  }
}

/** A socket, and what its process has got from it. */
export class Peer {
  readonly socket: TcpSocket;
  readonly reads: string[] = [];
  readonly events: string[] = [];
  isReading = true;

  constructor(socket: TcpSocket) {
    this.socket = socket;
    socket.handler = {
      ...IGNORE_EVENTS,
      onOpen: () => this.events.push('open'),
      onData: (bytes) => this.reads.push(bytes) > 0 && this.isReading,
      onEnd: () => this.events.push('end'),
      onError: (code) => this.events.push(code),
    };
  }

  write(bytes: string): void {
    this.socket.write(bytes, (error) => this.events.push(error ?? `wrote ${bytes.length}`));
  }
}
