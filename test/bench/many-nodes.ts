import { RELEASED_VERSION } from '../cli/build-released.ts';
import { measureIdleTraffic, SERVER_TASKS } from '../store/node/observe-scenario.ts';
import { type Figure, median } from './measure.ts';
import { listBuilds, measureCpuSeconds } from './released.ts';

const ROUNDS = 3;

/** A default scenario with hundreds of nodes beside the last release, and what an idle node sends. */
export function benchManyNodes(): readonly Figure[] {
  return [
    ...compareTimes(),
    ...compareIdleTraffic('simulated', ''),
    ...compareIdleTraffic('real', SERVER_TASKS),
  ];
}

function compareTimes(): readonly Figure[] {
  const [program, releasedProgram] = listBuilds();
  const rounds = Array.from({ length: ROUNDS }, () => ({
    released: timeScenario(releasedProgram, 200),
    ours: timeScenario(program, 200),
    larger: timeScenario(program, 500),
  }));
  const of = (select: (round: (typeof rounds)[number]) => number): number => median(rounds.map(select));
  return [
    {
      what: `one of 200 nodes crashes, ${RELEASED_VERSION}`,
      value: of(({ released }) => released),
      unit: 's',
    },
    { what: 'one of 200 nodes crashes', value: of(({ ours }) => ours), unit: 's' },
    { what: 'one of 500 nodes crashes', value: of(({ larger }) => larger), unit: 's' },
    {
      what: `200 nodes against ${RELEASED_VERSION}`,
      value: of(({ ours, released }) => ours / released),
      unit: '×',
      bar: 0.45,
    },
    { what: '500 nodes against 200', value: of(({ ours, larger }) => larger / ours), unit: '×', bar: 8 },
  ];
}

function timeScenario(program: string, nodes: number): number {
  const scenario = `title: One of many nodes crashes
cluster: { nodes: ${nodes} }
workload: { clients: 5, keys: 100 }
faults: [{ at: 500, crash: n2 }]
end: 2000
`;
  return measureCpuSeconds(program, ['many.yaml', '--quiet'], { 'many.yaml': scenario });
}

function compareIdleTraffic(tasks: string, settings: string): readonly Figure[] {
  const [few, many] = [measureIdleTraffic(20, settings), measureIdleTraffic(200, settings)];
  const name = `idle, tasks of a ${tasks} node`;
  return [
    { what: `${name}: messages a second among 200`, value: many.messages, unit: '' },
    { what: `${name}: messages, 200 against 20`, value: many.messages / few.messages, unit: '×', bar: 2 },
    { what: `${name}: bytes but gossip, 200 against 20`, value: many.bytes / few.bytes, unit: '×', bar: 2 },
  ];
}
