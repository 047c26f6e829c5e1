import * as v from 'valibot';
import { MAX_SEED } from '../../base/lib/random.ts';
import type { WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import { createHostSchemas } from '../fields/hosts.ts';
import { networkField } from '../fields/network-fields.ts';
import {
  boolean,
  date,
  duration,
  durationOrZero,
  integer,
  matching,
  oneOf,
  text,
  tick,
} from '../fields/scalars.ts';
import {
  type FieldSchemas,
  listOf,
  objectOf,
  optional,
  recordOf,
  required,
  valueOrObject,
} from '../fields/schema-builders.ts';
import type { ReportError } from '../fields/with-check.ts';
import { CLASSIC_GRADINGS, type HostPlan, type Scenario, type SettingsOverrides } from '../scenario.ts';
import { createClusterField } from './cluster-fields.ts';
import { expectField } from './expectation-fields.ts';
import { createEntryField } from './fault-field.ts';
import { findingField } from './finding-fields.ts';
import { maelstromField } from './maelstrom-fields.ts';
import { envField, pathOrCommand } from './program-fields.ts';
import { swarmField } from './swarm-fields.ts';
import { createWorkloadField } from './workload-fields.ts';

/** A bare tick is shorthand for `{ at, play: true }`. `play` says whether the faults really end at that tick. */
const healTick = v.pipe(
  tick,
  v.transform((at) => ({ at, play: true })),
);
const healPlan = objectOf({
  at: required(tick, 'tick from which the time to converge is counted'),
  play: optional(boolean, 'whether faults end at this tick; if false, they stay active', true),
});
const healField = valueOrObject('a tick, or { at, play }', healTick, healPlan);

const programCommand = objectOf({
  command: required(pathOrCommand, 'command that starts a node; paths are relative to the testcase'),
  speaks: required(oneOf(['maelstrom']), 'protocol that the program speaks on standard input and output'),
  env: envField,
  firstNode: optional(integer(0, 1), 'number in the name of the first node: n0, or n1'),
});
const protocolField = valueOrObject('a file, or { command, speaks, env }', pathOrCommand, programCommand);

const ownNodeField = objectOf({
  file: required(pathOrCommand, 'value of --protocol, from the working directory'),
  set: optional(recordOf(text(0, 1000), 'names and texts'), 'values of --set for the node'),
});

const onErrorField = valueOrObject(
  'crash, or { restart: ticks }',
  oneOf(['crash']),
  objectOf({ restart: required(duration, 'delay from the crash to the restart') }),
);

/** The schema of the section `settings`, which belongs to the system that has the settings. */
export type SettingsField = v.GenericSchema<unknown, SettingsOverrides>;

/**
 * Builds the top-level schema of a scenario file. Validation, defaults, `help scenario` and the JSON Schema
 * for editors are all derived from it.
 * @param hostCount the number of hosts in the file, against which host names are checked
 * @param hostNames the hosts' custom names, if they run services or Maelstrom programs
 */
export function createScenarioSchema(
  settingsField: SettingsField,
  extensionFields: ExtensionFields | undefined,
  hostCount: number,
  hostNames?: readonly string[],
) {
  const hosts = createHostSchemas(hostCount, hostNames);
  // Their types are in `ExtensionSections`.
  const addFields = (group: keyof ExtensionFields): object => extensionFields?.[group] ?? {};
  return objectOf({
    title: optional(
      text(1, 200),
      'behaviour that the scenario tests; required without services',
      'A simulated application',
    ),
    why: optional(text(0, 4000), 'why that behaviour is expected', ''),
    source: optional(text(0, 4000), 'origin of the scenario, such as a paper', ''),
    seed: optional(integer(0, MAX_SEED), 'default random seed', 1),
    profile: optional(oneOf(['drill', 'lan', 'classic']), 'named set of default settings', 'drill'),
    settings: optional(settingsField, 'overrides for settings of the profile', {}),
    protocol: optional(
      protocolField,
      'what the hosts run in place of the store: a custom protocol, or a program in any language',
    ),
    ownNode: optional(ownNodeField, 'the node to run unless --protocol names another'),
    ...addFields('protocol'),
    date: optional(date, 'when wall clocks start; 2020-01-01 by default'),
    ...addFields('date'),
    onError: optional(onErrorField, 'end the node or process whose code throws, instead of the run'),
    cluster: optional(createClusterField(hosts), 'number, start times and replication of the hosts', {}),
    network: optional(networkField, 'baseline network conditions; all but latency end at heal', {}),
    workload: optional(
      createWorkloadField(addFields('workload')),
      'generated key-value requests; none by default',
    ),
    maelstrom: optional(maelstromField, 'client workload for Maelstrom programs'),
    faults: optional(
      listOf(
        createEntryField(hostCount, hostNames),
        'a list of faults; for random faults, add swarm: true at the top level',
      ),
      'scheduled faults and requests, in any order',
      [],
    ),
    heal: optional(healField, 'tick at which all faults end and all hosts are brought up'),
    converge: optional(
      durationOrZero,
      'time to converge after heal; 1000 by default, 20000 in profile lan; more if over ten nodes of the store must converge',
    ),
    end: optional(duration, 'length of the run; heal + converge by default'),
    recovery: optional(
      duration,
      'time in which the cluster must serve again after the faults; adds final reads, their checkers and restarts. With rounds, 60000 or 20 failover times, whichever is longer',
    ),
    ...addFields('recovery'),
    swarm: optional(swarmField, 'randomize omitted fields from the seed, and add random faults', false),
    expect: optional(expectField, 'checkers, and the verdict that each must reach', {}),
    grading: optional(oneOf(CLASSIC_GRADINGS), 'classic testcase whose grader scores the run'),
    checkState: optional(
      boolean,
      'also fail in an impossible state, as a classic testcase does; needs profile classic',
    ),
    finding: optional(findingField, 'origin of a saved failure; written by grade, explore and shrink'),
    savedBy: optional(
      matching(/^\d{1,3}\.\d{1,3}\.\d{1,3}$/, 'a version, such as 0.6.0'),
      'release that saved the file',
    ),
    remarks: optional(listOf(text(0, 1000), 'a list of texts'), 'notes for the reader', []),
  });
}

/** The schemas of the fields that a `FileExtension` adds. The first three groups are of the top level, and named for the field that they follow. */
export type ExtensionFields = Readonly<Record<'protocol' | 'date' | 'recovery' | 'workload', FieldSchemas>>;

/** The values of those fields. The tester declares them with `declare module`. */
export interface ExtensionSections {
  readonly extension?: FileExtension | undefined;
  /** Set if those fields list the hosts, in place of `cluster`. */
  readonly system?: {
    /** What messages call the software of the hosts. */
    readonly name: string;
    /** Those that only send the workload come last, and do not count for `cluster.nodes`. */
    readonly hosts: readonly HostPlan[];
    /** What the fault `action` can name, with the hosts that can get each. */
    readonly actions: readonly { readonly name: string; readonly hosts: readonly number[] }[];
    /** Whether some of them are clients, and the run ends when those have. */
    readonly endsWithClients: boolean;
  };
}

/** A validated scenario file, with defaults filled in, hosts as numbers and shares as exact fractions. */
export type ScenarioFile = v.InferOutput<ReturnType<typeof createScenarioSchema>> &
  ExtensionSections & {
    /**
     * The top-level fields that the file sets explicitly, and the fields of `swarm` and `workload`, such as
     * `workload.think`. A swarm (random scenario) leaves these unchanged.
     */
    readonly fieldsInFile: readonly string[];
  };

/** What a product adds to scenario files. It is handed to the parser, and the parsed file keeps it. */
export interface FileExtension {
  /** The schema checks the names of hosts, so they are read from content that is not validated yet. */
  extendSchema(content: unknown): { fields: ExtensionFields; hostNames: readonly string[] | undefined };
  /** Called once each field is valid. */
  prepare(file: ScenarioFile): ScenarioFile;
  check(file: ScenarioFile, reportError: ReportError): void;
  /** Called last. States what the release that saved the file has left unsaid. */
  migrate(file: ScenarioFile): ScenarioFile;
  completeWorkload(plan: WorkloadPlan, file: ScenarioFile): WorkloadPlan;
  /** Takes the place of `buildScenario`. */
  build(file: ScenarioFile, seed: number): Scenario;
}
