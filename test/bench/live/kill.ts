import { type Contestant, getDefaultProtocol } from './contestant.ts';
import type { LoadProcess } from './load-process.ts';

/** What clients of the surviving nodes see while one node is killed. Times in milliseconds. */
export interface Kill {
  readonly name: string;
  readonly verb: 'put' | 'get';
  /** Share of the requests that succeeded. */
  readonly availability: number;
  readonly failures: number;
  /** The longest wait for a reply. */
  readonly stall: number;
  /** The same without a kill, just before. */
  readonly stallBefore: number;
  readonly toFirstSuccess: number;
}

const CONNECTIONS = 50;
const MEASURED_MS = 9_000;

/** Kills each node once, each time in a new cluster, so that a leader is killed, too. */
export async function* measureKills(
  open: () => Promise<Contestant | undefined>,
  load: LoadProcess,
): AsyncGenerator<Kill> {
  for (const verb of ['put', 'get'] as const)
    for (let victim = 0; ; victim += 1) {
      const contestant = await open();
      if (contestant === undefined) return;
      const victimPid = contestant.pids[victim];
      const protocol = getDefaultProtocol(contestant);
      if (victimPid !== undefined) {
        await load.fill(contestant);
        const ports = contestant.ports.filter((_, index) => index !== victim);
        const plan = { protocol, ports, verb, connections: CONNECTIONS, warmUpMs: 500 };
        const before = await load.measure(contestant, { ...plan, measuredMs: MEASURED_MS / 3 });
        const { outcomes, max, toFirstSuccessMs } = await load.measure(contestant, {
          ...plan,
          measuredMs: MEASURED_MS,
          victimPid,
        });
        const failures = outcomes.failed + outcomes.refused;
        yield {
          name: `${contestant.name}, node ${victim + 1}`,
          verb,
          failures,
          stall: max,
          stallBefore: before.max,
          toFirstSuccess: toFirstSuccessMs ?? Number.NaN,
          availability: outcomes.ok / (outcomes.ok + failures),
        };
      }
      await contestant.close();
      if (victimPid === undefined) break;
    }
}
