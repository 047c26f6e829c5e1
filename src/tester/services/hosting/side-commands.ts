import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RunningProgram } from '../kernel/program.ts';
import type { Probe } from './services-code.ts';

/** The commands that run beside the service of a host, in one boot. */
export class SideCommands {
  readonly #kernel: Kernel;
  readonly #start: (child: KernelProcess, probe: Probe) => RunningProgram;
  readonly #programs: RunningProgram[];

  /** @param earlier a program of the last boot */
  constructor(
    kernel: Kernel,
    start: (child: KernelProcess, probe: Probe) => RunningProgram,
    earlier?: RunningProgram,
  ) {
    this.#kernel = kernel;
    this.#start = start;
    this.#programs = earlier === undefined ? [] : [earlier];
  }

  /** It stands for the host's files while an operator holds the server. */
  get latest(): RunningProgram | undefined {
    return this.#programs.at(-1);
  }

  /** Returns what kills the command. It starts in the kernel's next step. */
  add({ onEnd, ...probe }: Probe, onError: (error: unknown) => void): () => void {
    const child = this.#kernel.spawn(onError);
    const end = (failure: string | undefined): void => {
      child.end();
      onEnd(failure);
    };
    child.post(() => this.#programs.push(this.#start(child, { ...probe, onEnd: end })));
    return () => child.end();
  }

  killAll(): void {
    for (const program of this.#programs) program.discard({ isRunOver: false });
  }
}
