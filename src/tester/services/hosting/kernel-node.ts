import { assert } from '../../../base/lib/assert.ts';
import type { NodeId, Tick } from '../../../base/lib/numbers.ts';
import type { BatchedRequest, ClientInput } from '../../../base/model/client-input.ts';
import { UNAVAILABLE } from '../../../base/model/operation.ts';
import type { RequestQueue } from '../../../sim/clients/request-queue.ts';
import type { ServingNode } from '../../../sim/clients/serving-node.ts';
import type { DiskState } from '../../../sim/trace/crash-form.ts';
import type { AnyLogEntry, AnyMessage } from '../../../sim/trace/kinds.ts';
import type { HostInput, NodeView } from '../../../sim/world/hosted-node.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import type { Kernel, PacketMessage } from '../kernel/kernel.ts';
import { replyOnce, type Transport } from '../kernel/program.ts';
import { ManagedService, type ServiceOptions } from './managed-service.ts';
import type { ServicesCode } from './services-code.ts';

interface KernelNodeOptions extends ServiceOptions {
  readonly hostCount: number;
  readonly requests: RequestQueue;
  /** Whether the process wakes only once for all packets of a tick, which saves round trips to its tracer. */
  readonly hasBatches: () => boolean;
}

/** One boot of a host that runs a service. It passes the world's packets, timers and requests to the kernel. */
export class KernelNode extends ManagedService implements ServingNode {
  readonly #options: KernelNodeOptions;
  /** On a workload's host: the hosts from which it has read in this step. */
  readonly #senders = new Set<number>();
  #isBatchOpen = false;
  #gateway: ReturnType<ServicesCode['startGateway']> | undefined;

  constructor(kernel: Kernel, options: KernelNodeOptions) {
    super(kernel, options);
    this.#options = options;
    if (options.host.runsWorkload) kernel.onRead = (from) => this.#senders.add(from);
  }

  /** On a workload's host: runs a task in its process. */
  useWorkload(now: Tick, task: (transport: Transport) => void): void {
    this.useKernel(now, () =>
      this.serviceProcess?.post(() => this.program?.transport && task(this.program.transport)),
    );
  }

  /** On a workload's host: the host whose bytes have caused what happens now, unless there are none or several. */
  get sender(): number | undefined {
    const [host, other] = this.#senders;
    return other === undefined ? host : undefined;
  }

  step(input: HostInput): void {
    this.beginStep(input.now);
    assert(input.kind !== 'snapshotted', 'a kernel makes no snapshots');
    if (input.kind === 'started') this.start();
    else if (input.kind === 'elapsed') this.kernel.fireTimer(input.timer);
    else this.kernel.disk.handleDurable(input.index);
    this.endStep();
  }

  receive(from: NodeId, message: AnyMessage, now: Tick): void {
    this.beginStep(now);
    this.kernel.receive(hostNumber(from, this.#options.hostCount), (message as PacketMessage).packet);
    // A workload's host needs a step for each packet, to know which host has replied.
    if (this.#options.host.runsWorkload || !this.#options.hasBatches()) return this.endStep();
    if (this.#isBatchOpen) return;
    this.#isBatchOpen = true;
    // This timer fires after the other packets of the tick, and its step then runs the process.
    this.kernel.startTimer(0, () => {
      this.#isBatchOpen = false;
    });
  }

  request(input: ClientInput, now: Tick): void {
    const { requests, host } = this.#options;
    this.beginStep(now);
    if (input.kind === 'requested') this.#sendOperation(input);
    else if (input.kind === 'requested-many')
      for (const request of input.requests) this.#sendOperation(request);
    else if (input.kind === 'requested-keys') requests.replyKeys(host, input.request, UNAVAILABLE);
    this.endStep();
  }

  losePower(now: Tick, unsynced?: DiskState): readonly AnyLogEntry[] {
    this.kernel.now = now;
    return this.kernel.disk.losePower(unsynced);
  }

  timerName(): string {
    return 'system';
  }

  view(): NodeView {
    return { members: [this.#options.host.nodeId], records: [] };
  }

  override discard(options: { readonly isRunOver: boolean }): void {
    super.discard(options);
    this.#gateway?.discard();
  }

  protected override beginStep(now: Tick): void {
    super.beginStep(now);
    if (this.#senders.size > 0) this.#senders.clear();
  }

  #sendOperation({ request, operation }: BatchedRequest): void {
    const { code, requests, host } = this.#options;
    if (this.serviceProcess?.hasEnded !== false) return requests.reply(host, request, UNAVAILABLE);
    this.#gateway ??= code.startGateway(this.kernel, this.kernel.spawn(this.endRun));
    this.#gateway.send(
      operation,
      replyOnce((answer) => requests.reply(host, request, answer)),
    );
  }
}
