import { type Contestant, getDefaultProtocol } from './contestant.ts';
import type { LoadProcess } from './load-process.ts';

/** The result of an open loop, which sends at a fixed rate. Latencies count from when a request was due. */
export interface OpenLoop {
  readonly name: string;
  readonly verb: 'put' | 'get';
  /** The offered rate, as a share of the rate that a closed loop reached. */
  readonly share: number;
  readonly offered: number;
  readonly rate: number;
  readonly p50: number;
  readonly p99: number;
  readonly p999: number;
  /** Requests a second that were refused at once, with Retry-After. */
  readonly refused: number;
  readonly refusedP99: number;
  readonly failures: number;
}

/** More than there are open requests, so that no request waits for a connection. */
const CONNECTIONS = 2_000;
const SHARES = [0.25, 0.5, 0.75, 2];

/** Offers less than the cluster can serve, nearly as much, and twice as much. */
export async function* measureOpenLoops(
  contestant: Contestant,
  load: LoadProcess,
  measuredMs: number,
): AsyncGenerator<OpenLoop> {
  const protocol = getDefaultProtocol(contestant);
  await load.fill(contestant);
  for (const verb of ['put', 'get'] as const) {
    const plan = { protocol, verb, warmUpMs: 1_000, measuredMs };
    const closed = await load.measure(contestant, { ...plan, connections: 200 });
    for (const share of SHARES) {
      const offered = Math.round(share * closed.rate);
      const open = await load.measure(contestant, { ...plan, connections: CONNECTIONS, rate: offered });
      const { rate, p50, p99, p999, outcomes, refusedP99 } = open;
      yield {
        name: contestant.name,
        verb,
        share,
        offered,
        rate,
        p50,
        p99,
        p999,
        refusedP99,
        refused: (outcomes.refused * 1_000) / measuredMs,
        failures: outcomes.failed,
      };
    }
  }
}
