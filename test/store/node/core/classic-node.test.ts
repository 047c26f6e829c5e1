import test from 'ava';
import { nodeId, key as toKey } from '../../../../src/base/model/ids.ts';
import { connectClients } from '../../../../src/runner/run/connect-clients.ts';
import { createRecorder } from '../../../../src/runner/run/trace.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { ServingNode } from '../../../../src/sim/clients/serving-node.ts';
import type { Recorder } from '../../../../src/sim/trace/recorder.ts';
import type { Hosting } from '../../../../src/sim/world/hosting.ts';
import { Simulation } from '../../../../src/sim/world/simulation.ts';
import type { World } from '../../../../src/sim/world/world.ts';
import { ClassicNode } from '../../../../src/store/node/core/classic-node.ts';
import type { CoreInput } from '../../../../src/store/node/core/input.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import { resolveSettings } from '../../../../src/store/node/profiles.ts';
import { StoreEffects } from '../../../../src/store/simulated/store-effects.ts';
import { recordedDigests, SEEDS, testcaseNamed } from '../../../determinism/digests.ts';

const TESTCASES = [
  'singlefailure',
  'multifailure',
  'msgdropsinglefailure',
  'create',
  'read',
  'update',
  'delete',
];

/** Boots a `ClassicNode` on each host, where `StoreHosting` boots a whole node. */
function hostCore(scenario: Scenario, world: World<ServingNode>, recorder: Recorder): Hosting<ServingNode> {
  const requests = connectClients({ scenario, world, recorder, options: {} });
  const settings = resolveSettings(scenario);
  const introducers = scenario.hosts
    .filter(({ introducer }) => introducer)
    .map(({ number }) => nodeId(number));
  const nodes = new Map<ServingNode, ClassicNode>();
  return {
    requests,
    boot: (host, _recovered, bootedAt) => {
      const { nodeId: id, incarnation } = host;
      const random = world.random.openStream(`node/n${id}/${incarnation}/gossip`);
      const options = { id, incarnation, introducers, settings, random, seat: DEFAULT_SEAT };
      const node = new ClassicNode({ ...options, membersBeforeRestart: new Map() }, bootedAt);
      const effects = new StoreEffects(host, world.effects, requests, new Map());
      const step = (input: object) => node.step(input as CoreInput, effects);
      const hosted: ServingNode = {
        step,
        receive: (from, message, now) => step({ kind: 'received', from, message, now }),
        request: (request, now) => step({ now, ...request }),
        view: () => ({ members: [], records: [] }),
      };
      nodes.set(hosted, node);
      return hosted;
    },
    getReplicas: (key, observer) => nodes.get(observer)?.ring.getReplicas(toKey(key)) ?? [],
  };
}

function digestOfCore(scenario: Scenario): string {
  const recorder = createRecorder();
  new Simulation<ServingNode>(scenario, recorder, (world) => hostCore(scenario, world, recorder), {}).run();
  return recorder.digest.toString();
}

for (const name of TESTCASES) {
  test(`the core alone gives the recorded digests of ${name}`, (t) => {
    const digests = SEEDS.map((seed) => [seed, digestOfCore(testcaseNamed(name).build(seed))]);
    t.deepEqual(Object.fromEntries(digests), recordedDigests()[name]);
  });
}
