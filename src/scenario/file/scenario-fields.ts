import * as v from 'valibot';
import { MAX_SEED } from '../../lib/random.ts';
import { clusterField } from './cluster-fields.ts';
import { expectField } from './expectation-fields.ts';
import { faultField } from './fault-field.ts';
import { hostSchemas } from './hosts.ts';
import { maelstromField } from './maelstrom-fields.ts';
import { networkField } from './network-fields.ts';
import { boolean, duration, durationOrZero, integer, oneOf, text, tick } from './scalars.ts';
import { described, listOf, objectOf, optional, recordOf, valueOrObject } from './schema-builders.ts';
import { clientsField, servicesField } from './service-fields.ts';
import { settingsField } from './settings-fields.ts';
import { swarmField } from './swarm-fields.ts';
import { workloadField } from './workload-fields.ts';

/** The classic testcases whose grading a scenario can use. */
const GRADINGS = [
  'create',
  'read',
  'update',
  'delete',
  'single-failure',
  'multi-failure',
  'lossy-single-failure',
] as const;

const healAt = v.pipe(
  tick,
  v.transform((at) => ({ at, play: true })),
);
const healPlan = objectOf({
  at: described(tick, 'when'),
  play: optional(boolean, 'false: faults stay, and only the time to converge is counted from here', true),
});
const heal = valueOrObject('a tick, or { at, play }', healAt, healPlan);

const programCommand = objectOf({
  command: described(text(1000, 1), 'command that starts a node; paths begin at the folder of the testcase'),
  speaks: described(oneOf(['maelstrom']), 'protocol that it speaks on standard input and output'),
  env: optional(recordOf(text(10_000), 'variables and their values'), 'its environment'),
});
const protocol = valueOrObject('a file, or { command, speaks, env }', text(1000, 1), programCommand);

const onError = valueOrObject(
  'crash, or { restart: ticks }',
  oneOf(['crash']),
  objectOf({ restart: described(duration, 'ticks after the crash, in which the node starts again') }),
);

/**
 * Builds the top-level schema of a scenario file. Validation, defaults, `help scenario` and the JSON Schema
 * for editors are all derived from it.
 * @param nodes the number of hosts in the file, against which host names are checked
 * @param hostNames the hosts' custom names, if they run services or Maelstrom programs
 */
export function scenarioFields(nodes: number, hostNames?: readonly string[]) {
  const hosts = hostSchemas(nodes, hostNames);
  return objectOf({
    title: described(text(200, 1), 'the claim that the scenario tests'),
    why: optional(text(4000), 'why the claim should hold', ''),
    source: optional(text(4000), 'where the claim comes from, such as a paper', ''),
    seed: optional(integer(0, MAX_SEED), 'random seed of a run that names none', 1),
    profile: optional(oneOf(['drill', 'lan', 'classic']), 'settings to start from', 'drill'),
    settings: optional(settingsField, 'single settings that differ from the profile', {}),
    protocol: optional(
      protocol,
      'what the hosts run in place of the store: a custom protocol, or a program in any language',
    ),
    services: optional(
      servicesField,
      'ordinary programs of Node by { file }, or a simulated server by { use: redis }, each on hosts of its own',
    ),
    clients: optional(clientsField, 'programs that use the services, on hosts of their own'),
    onError: optional(onError, 'let a node crash where code of its protocol throws; else that ends the run'),
    cluster: optional(clusterField(hosts), 'the hosts', {}),
    network: optional(networkField, 'state of the network until heal', {}),
    workload: optional(workloadField, 'what simulated clients do; without it there are none'),
    maelstrom: optional(maelstromField, 'what clients of Maelstrom ask of programs'),
    faults: optional(
      listOf(faultField(nodes, hostNames), 'a list of faults; for random ones, swarm: true beside it'),
      'what goes wrong, in any order',
      [],
    ),
    heal: optional(heal, 'when all faults end and all hosts are up again'),
    converge: optional(durationOrZero, 'time to converge after heal; 1000 by default, 20000 in profile lan'),
    end: optional(duration, 'length of the run; heal + converge by default'),
    swarm: optional(swarmField, 'let the seed draw what the file does not state', false),
    expect: optional(expectField, 'checkers, and the verdict that each must reach', {}),
    grading: optional(oneOf(GRADINGS), 'classic testcase whose points the run earns'),
    remarks: optional(listOf(text(1000), 'a list of texts'), 'notes for the reader', []),
  });
}

/** A validated scenario file, with defaults filled in, hosts as numbers and shares as exact fractions. */
export type ScenarioFile = v.InferOutput<ReturnType<typeof scenarioFields>> & {
  /** The top-level fields that the file sets explicitly. A swarm (random scenario) leaves these unchanged. */
  readonly fieldsInFile: readonly string[];
};
