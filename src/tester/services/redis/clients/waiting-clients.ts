import { Blocked } from '../commands/blocked.ts';
import type { CommandRequest } from '../commands/command.ts';
import { type Database, getType } from '../data/database.ts';
import { NULL_ARRAY, type Reply } from '../protocol/reply.ts';
import type { Client } from './client.ts';
import { KeyIndex } from './key-index.ts';

/** The longest delay that `setTimeout` supports. A longer one would fire immediately. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

type Waiter = {
  readonly client: Client;
  readonly db: Database;
  readonly request: CommandRequest;
  readonly blocked: Blocked;
  timer: ReturnType<typeof setTimeout> | undefined;
};

/**
 * Tracks the Redis clients that are blocked in a command such as BLPOP, and retries the command when one of
 * its keys changes. The client that has waited longest is served first.
 */
export class WaitingClients {
  readonly #run: (client: Client, request: CommandRequest) => Reply | Blocked;
  readonly #waiters = new Map<Client, Waiter>();
  readonly #waitersByKey = new KeyIndex<Waiter>();
  /** Keys with waiters that have changed since the last `serve`. */
  #changedKeys: { readonly db: Database; readonly key: string }[] = [];
  /** Clients that were just unblocked, and may have more requests buffered. */
  #unblockedClients: Client[] = [];
  #isServing = false;

  constructor(run: (client: Client, request: CommandRequest) => Reply | Blocked) {
    this.#run = run;
  }

  add(client: Client, request: CommandRequest, blocked: Blocked): void {
    const waiter: Waiter = { client, db: client.db, request, blocked, timer: undefined };
    if (blocked.timeoutMs > 0) {
      const timeout = Math.min(blocked.timeoutMs, MAX_TIMEOUT_MS);
      waiter.timer = setTimeout(() => {
        this.#finish(waiter, NULL_ARRAY);
        this.serve();
      }, timeout);
    }
    client.isWaiting = true;
    this.#waiters.set(client, waiter);
    for (const key of blocked.keys) this.#waitersByKey.add(waiter.db, key, waiter);
  }

  /** Records a changed key, so that the next `serve` retries the commands that are blocked on it. */
  keyChanged(db: Database, key: string): void {
    if (this.#waitersByKey.get(db, key).size > 0) this.#changedKeys.push({ db, key });
  }

  /** Retries blocked commands whose keys have changed. Called after each command, but never within EXEC. */
  serve(): void {
    // An unblocked client's next command may unblock others. Loop instead of recursing, to bound the stack.
    if (this.#isServing) return;
    this.#isServing = true;
    while (this.#changedKeys.length > 0 || this.#unblockedClients.length > 0) {
      const changedKeys = this.#changedKeys;
      this.#changedKeys = [];
      for (const { db, key } of changedKeys) this.#serveKey(db, key);
      const unblockedClients = this.#unblockedClients;
      this.#unblockedClients = [];
      for (const client of unblockedClients) client.connection.processRequests();
    }
    this.#isServing = false;
  }

  remove(client: Client): void {
    const waiter = this.#waiters.get(client);
    if (waiter === undefined) return;
    clearTimeout(waiter.timer);
    client.isWaiting = false;
    this.#waiters.delete(client);
    for (const key of waiter.blocked.keys) this.#waitersByKey.delete(waiter.db, key, waiter);
  }

  #serveKey(db: Database, key: string): void {
    for (const waiter of [...this.#waitersByKey.get(db, key)]) {
      const value = db.get(key);
      // Earlier waiters have emptied the key.
      if (value === undefined) return;
      if (getType(value) !== waiter.blocked.type) continue;
      const reply = this.#run(waiter.client, waiter.request);
      if (!(reply instanceof Blocked)) this.#finish(waiter, reply);
    }
  }

  #finish(waiter: Waiter, reply: Reply): void {
    this.remove(waiter.client);
    waiter.client.send(reply);
    this.#unblockedClients.push(waiter.client);
  }
}
