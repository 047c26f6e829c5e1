import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import type { SyncScope } from '../../kernel/disk/change.ts';
import type { PageCache } from '../../kernel/disk/page-cache.ts';
import { keepContext } from '../process/drain-jobs.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import type { RunAsync } from './call-variants.ts';
import type { FileChange } from './file-change.ts';
import { FileSystemError } from './file-error.ts';
import type { Inode } from './inode.ts';

/** The resource type under which Node reports `fs` calls to `async_hooks`. */
const RESOURCE_TYPE = 'FSREQCALLBACK';

/**
 * Imitates Node's thread pool, and so decides who waits for a sync: an asynchronous call waits alone, and a
 * synchronous call blocks its process.
 */
export class ThreadPool {
  readonly #process: ServiceProcess;
  readonly #cache: PageCache<FileChange>;
  /** Set while an asynchronous call runs. Makes it wait until the returned function is called. */
  #postponeResult: (() => () => void) | undefined;

  constructor(process: ServiceProcess, cache: PageCache<FileChange>) {
    this.#process = process;
    this.#cache = cache;
  }

  /** Runs a call after a random delay, so that concurrent calls can finish in either order. */
  readonly run: RunAsync = (call) => {
    const process = this.#process;
    process.traceWait();
    const start = keepContext(() => {
      if (!process.hasExited) this.#execute(call);
    }, RESOURCE_TYPE);
    const { kernel } = process;
    const spike = kernel.preemption?.drawSpike(kernel.now, kernel.dice);
    if (spike) kernel.record(spike);
    const delayMs = spike?.ms ?? kernel.disk.drawCallLatency(kernel.programDice);
    // A timer takes at least 1 ms.
    if (delayMs === 0) process.addImmediate(start);
    else process.startTimer(delayMs, start);
  };

  sync({ id }: Inode, scope: SyncScope): void {
    const error =
      this.#postponeResult === undefined
        ? this.#cache.syncAndBlock(id, scope, this.#process.kernelProcess)
        : this.#cache.sync(id, scope, this.#postponeResult());
    if (error !== undefined) throw new FileSystemError(error);
  }

  #execute(call: Parameters<RunAsync>[0]): void {
    // The call itself, and each sync that it starts.
    let pendingCount = 1;
    const finishOne = (): void => {
      pendingCount -= 1;
      if (pendingCount === 0) deliverResult();
    };
    this.#postponeResult = () => {
      pendingCount += 1;
      const handle = new Handle();
      this.#process.handles.add(handle);
      const task = keepContext(() => {
        this.#process.handles.delete(handle);
        finishOne();
      }, RESOURCE_TYPE);
      return () => this.#process.kernelProcess.post(task);
    };
    const deliverResult = call();
    this.#postponeResult = undefined;
    finishOne();
  }
}
