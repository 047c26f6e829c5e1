import type { ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { simulate } from '../../../../../src/runner/run/simulate.ts';
import type { Scenario } from '../../../../../src/scenario/scenario.ts';
import type { Act } from '../../../../../src/sim/acts/act.ts';
import { loadCluster } from '../small-cluster.ts';

export function loadPlan(t: ExecutionContext, service: string, faults: string, files: object): Scenario {
  const text = `services: { db: { port: 80, ${service} } }\ntimeFrom: ready\nfaults: [${faults}]\nend: 400`;
  return loadCluster(t, text, files).build(1);
}

/** `log` has what the hosts print, and their faults, each after the number of its host. */
export async function play(scenario: Scenario, improvised: readonly Act[] = []) {
  const [log, ticks, points]: [string[], number[], Set<string>] = [[], [], new Set()];
  const { digest } = await runInMacrotask(() =>
    simulate(
      scenario,
      {
        onEvent: (event) => {
          const fact = event.kind === 'noted' ? event.note : event;
          if (!/^(said|untested|process-killed|host-crashed|crash-point-reached)$/.test(fact.kind)) return;
          log.push(`${event['node']} ${fact['text'] ?? fact['point'] ?? fact.kind}`);
          ticks.push(event.tick);
        },
        sockets: { record: () => {}, findsOrigins: false, onCrashPoint: (_, { name }) => points.add(name) },
      },
      { improvise: (tick) => improvised.filter(({ at }) => at === tick) },
    ),
  );
  return { digest: `${digest}`, log, ticks, points: [...points] };
}
