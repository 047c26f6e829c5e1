import { setTimeout as sleep } from 'node:timers/promises';
import type { Budget } from '../../../base/os/budget.ts';
import { EXIT } from '../../../base/os/exit-status.ts';
import { UserError } from '../../../base/os/user-error.ts';
import { mergeCodeFacts } from '../../../runner/search/pool/code-facts.ts';
import type { Executor, TaskReply } from '../../../runner/search/pool/serve-tasks.ts';
import type { Broker } from '../../../runner/search/sweep/queue/broker.ts';
import {
  announce,
  BEAT_MS,
  listen,
  type ProcessReport,
  post,
  type QueuedSearch,
  withdraw,
} from './channel.ts';

/** Idle workers look for a search twice in this time. */
const GATHER_MS = 1500;

interface RemoteProcess {
  readonly name: string;
  readonly leaseMs: number;
  seenAt: number;
  /** Whether an executor has made it its own. */
  isTaken: boolean;
  task?:
    | { readonly number: number; confirmedAt: number; readonly end: (reply?: TaskReply) => void }
    | undefined;
}

/** The processes on other machines that serve one search. */
export class RemoteWorkers {
  readonly #broker: Broker;
  readonly #search: QueuedSearch;
  readonly #budget: Budget;
  readonly #onNote: (text: string) => void;
  readonly #processes = new Map<string, RemoteProcess>();
  readonly #closing = new AbortController();
  readonly #timer = setInterval(() => this.#beat(), BEAT_MS);
  #taskCount = 0;

  constructor(broker: Broker, search: QueuedSearch, budget: Budget, onNote: (text: string) => void) {
    this.#broker = broker;
    this.#search = search;
    this.#budget = budget;
    this.#onNote = onNote;
    listen<ProcessReport>(broker, search.id, this.#closing.signal, (report) => this.#receive(report)).catch(
      (error) => onNote(`${error}`),
    );
    this.#beat();
  }

  /** Returns an executor for each process that is there at the start. Later ones replace those that are lost. */
  async gather(): Promise<readonly Executor[]> {
    while (this.#processes.size === 0) await this.#waitForWorkers();
    await sleep(GATHER_MS);
    return Array.from({ length: this.#processes.size || 1 }, () => {
      let own: RemoteProcess | undefined;
      const run = async (task: unknown): Promise<unknown> => {
        for (;;) {
          own = this.#pick(own);
          const { result, error } = (own ? await this.#send(own, task) : await this.#waitForWorkers()) ?? {};
          if (error !== undefined) throw new UserError(error.status, `${own?.name}: ${error.message}`);
          if (result !== undefined) return result;
        }
      };
      return { run, close: () => {} };
    });
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#closing.abort();
    // Redis may be down, and the keys expire.
    await Promise.race([withdraw(this.#broker, this.#search.id), sleep(BEAT_MS, undefined, { ref: false })]);
  }

  async #waitForWorkers(): Promise<undefined> {
    await sleep(BEAT_MS);
    if (this.#closing.signal.aborted || (this.#budget.isSpent && this.#processes.size === 0))
      throw new UserError(EXIT.undecided, 'no worker serves the search; start one in a copy of the project');
  }

  #pick(own: RemoteProcess | undefined): RemoteProcess | undefined {
    const idle = [...this.#processes.values()].filter(({ task }) => task === undefined);
    return idle.find((process) => process === own) ?? idle.find(({ isTaken }) => !isTaken) ?? idle[0];
  }

  /** Resolves to undefined if the task or its process is lost. */
  #send(process: RemoteProcess, task: unknown): Promise<TaskReply | undefined> {
    const number = ++this.#taskCount;
    process.isTaken = true;
    post(this.#broker, `${this.#search.id}:${process.name}`, { number, task });
    return new Promise((resolve) => {
      const end = (reply?: TaskReply): void => {
        process.task = undefined;
        resolve(reply);
      };
      process.task = { number, confirmedAt: performance.now(), end };
    });
  }

  #receive({ process: name, leaseMs, number, reply, refusal, code }: ProcessReport): void {
    mergeCodeFacts(code);
    if (refusal !== undefined) return this.#onNote(`${name} takes no part: ${refusal}`);
    const process: RemoteProcess = this.#processes.get(name) ?? { name, leaseMs, seenAt: 0, isTaken: false };
    this.#processes.set(name, process);
    process.seenAt = performance.now();
    if (process.task === undefined || process.task.number !== number) return;
    process.task.confirmedAt = process.seenAt;
    if (reply !== undefined) process.task.end(reply);
  }

  #beat(): void {
    announce(this.#broker, this.#search).catch(() => {});
    for (const { name, leaseMs, seenAt, task } of this.#processes.values()) {
      if (performance.now() - (task?.confirmedAt ?? seenAt) <= leaseMs && !this.#budget.isStopped) continue;
      if (!this.#budget.isStopped) this.#onNote(`${name} is silent, so its work goes to others`);
      this.#processes.delete(name);
      task?.end(
        this.#budget.isStopped
          ? { error: { status: EXIT.undecided, message: 'the search was stopped' } }
          : undefined,
      );
    }
  }
}
