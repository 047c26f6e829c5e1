import { randomInt } from 'node:crypto';
import { Connection } from './connection.ts';
import { Histogram } from './histogram.ts';
import { KEYS, type Load, type LoadResult } from './load.ts';
import { type Outcome, PROTOCOLS } from './protocols.ts';

/** A prime, so that consecutive requests go through all keys in a scattered order. */
const KEY_STRIDE = 7_919;
const VALUE = 'v'.repeat(100);
/** Interval at which an open loop sends the requests that are due. Unit: milliseconds. */
const SEND_INTERVAL_MS = 1;

process.on('message', (load: Load) => {
  new LoadGenerator(load, (measured) => process.send?.(measured)).start();
});
process.on('disconnect', () => process.exit());

/** Generates one load: a closed loop, or an open one whose latencies count from when a request was due. */
class LoadGenerator {
  readonly #load: Load;
  readonly #onEnded: (measured: LoadResult) => void;
  readonly #getRequest: () => string;
  readonly #connections: Connection[] = [];
  readonly #idle: Connection[] = [];
  readonly #succeeded = new Histogram();
  readonly #refused = new Histogram();
  readonly #outcomes: Record<Outcome, number> = { ok: 0, refused: 0, failed: 0 };
  readonly #cpu = process.cpuUsage();
  #answered = 0;
  #sentCount = 0;
  /** Start and end of the measurement, which follows the warm-up. */
  #from = Number.POSITIVE_INFINITY;
  #until = Number.POSITIVE_INFINITY;
  /** When the next request of an open loop is due. */
  #due = 0;
  #killedAt: number | undefined;
  #firstSuccessAt: number | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(load: Load, onEnded: (measured: LoadResult) => void) {
    this.#load = load;
    this.#onEnded = onEnded;
    const protocol = PROTOCOLS[load.protocol];
    const format = load.verb === 'put' ? (key: string) => protocol.put(key, VALUE) : protocol[load.verb];
    const { keyCount } = load;
    if (keyCount === undefined) {
      const requests = Array.from({ length: KEYS }, (_, index) => format(`key-${index}`));
      this.#getRequest = () => requests[(this.#sentCount * KEY_STRIDE) % KEYS] ?? '';
    } else this.#getRequest = () => format(`key-${randomInt(keyCount)}`);
  }

  start(): void {
    const { connections, ports, protocol, warmUpMs, measuredMs, victimPid, rate } = this.#load;
    this.#from = performance.now() + warmUpMs;
    this.#due = this.#from;
    this.#until = this.#from + measuredMs;
    for (let index = 0; index < connections; index += 1)
      this.#connections.push(
        new Connection(
          ports[index % ports.length] ?? 0,
          PROTOCOLS[protocol],
          (connection) => this.#onIdle(connection),
          (outcome, dueAt) => this.#recordReply(outcome, dueAt),
        ),
      );
    setTimeout(() => this.#end(), warmUpMs + measuredMs);
    if (rate !== undefined) this.#timer = setInterval(() => this.#sendDue(), SEND_INTERVAL_MS);
    if (victimPid !== undefined) setTimeout(() => this.#kill(victimPid), warmUpMs + measuredMs / 3);
  }

  #kill(pid: number): void {
    process.kill(pid, 'SIGKILL');
    this.#killedAt = performance.now();
  }

  #onIdle(connection: Connection): void {
    if (this.#load.rate === undefined) return this.#send(connection, performance.now());
    this.#idle.push(connection);
    this.#sendDue();
  }

  #send(connection: Connection, dueAt: number): void {
    const { requests = Number.POSITIVE_INFINITY } = this.#load;
    if (this.#sentCount >= requests) return;
    this.#sentCount += 1;
    connection.send(this.#getRequest(), dueAt);
  }

  /** Sends all requests that are due, as far as connections are idle. */
  #sendDue(): void {
    const now = Math.min(performance.now(), this.#until);
    const intervalMs = 1_000 / (this.#load.rate ?? 1);
    while (this.#due <= now) {
      const connection = this.#idle.pop();
      if (connection === undefined) return;
      this.#send(connection, this.#due);
      this.#due += intervalMs;
    }
  }

  #recordReply(outcome: Outcome, dueAt: number): void {
    const now = performance.now();
    this.#answered += 1;
    if (now < this.#from) return;
    this.#outcomes[outcome] += 1;
    if (outcome === 'ok') {
      this.#succeeded.add((now - dueAt) * 1_000);
      if (this.#killedAt !== undefined && dueAt >= this.#killedAt) this.#firstSuccessAt ??= now;
    } else if (outcome === 'refused') this.#refused.add((now - dueAt) * 1_000);
    if (this.#answered === this.#load.requests) this.#end();
  }

  #end(): void {
    if (this.#connections.length === 0) return;
    const now = performance.now();
    clearInterval(this.#timer);
    const oldest = Math.min(now, ...this.#connections.map(({ waitsSince = now }) => waitsSince));
    for (const connection of this.#connections.splice(0)) connection.close();
    const { user, system } = process.cpuUsage(this.#cpu);
    const succeeded = this.#succeeded;
    const [p50 = 0, p99 = 0, p999 = 0] = [50, 99, 99.9].map((percent) => succeeded.percentile(percent));
    this.#onEnded({
      rate: (succeeded.count * 1_000) / (now - this.#from),
      mean: succeeded.mean,
      p50,
      p99,
      p999,
      max: Math.max(succeeded.max, now - oldest),
      outcomes: this.#outcomes,
      refusedP99: this.#refused.percentile(99),
      answered: this.#answered,
      loadCpuMs: (user + system) / 1_000,
      toFirstSuccessMs:
        this.#killedAt === undefined || this.#firstSuccessAt === undefined
          ? undefined
          : this.#firstSuccessAt - this.#killedAt,
    });
  }
}
