import * as v from 'valibot';
import { assert } from '../base/lib/assert.ts';
import { findSimilarName } from '../base/lib/similar-name.ts';
import { checkAcrossFields } from './check/check.ts';
import { DEFAULT_NODE_COUNT, MAX_HOST_COUNT } from './file/cluster-fields.ts';
import { convertIssue, removeFollowOnErrors } from './file/diagnostics.ts';
import type { FileExtension, SettingsField } from './file/scenario-fields.ts';
import { createScenarioSchema, type ScenarioFile } from './file/scenario-fields.ts';
import { DEFAULT_NODE_RANGE } from './file/swarm-fields.ts';
import { getNodeName } from './maelstrom/node-names.ts';
import { throwIfErrors } from './scenario-error.ts';
import type { YamlFile } from './yaml/yaml-text.ts';

/**
 * Validates a scenario file whose YAML or JSON has been read. Cross-field checks run only if every field is valid.
 * @throws ScenarioError listing all errors found
 */
export function validateScenarioFile(
  { value: content, positions, diagnostics }: YamlFile,
  settingsField: SettingsField,
  extension: FileExtension | undefined,
): ScenarioFile {
  const schema = getSchema(content, settingsField, extension);
  const result = v.safeParse(schema, content);
  if (!result.success)
    throwIfErrors([
      ...diagnostics,
      ...removeFollowOnErrors(result.issues.flatMap((issue) => convertIssue(issue, positions, schema))),
    ]);
  // A failed parse has thrown above, so these assertions only narrow the types.
  assert(result.success, 'every issue of the schema has a diagnostic');
  assert(typeof content === 'object' && content !== null, 'a file that fits the schema is a map');
  const validated: ScenarioFile = { ...result.output, fieldsInFile: listFields(content), extension };
  const scenarioFile = extension?.prepare(validated) ?? validated;
  throwIfErrors([...diagnostics, ...checkAcrossFields(scenarioFile, positions)]);
  return extension?.migrate(scenarioFile) ?? scenarioFile;
}

function listFields(content: object): readonly string[] {
  const listNested = (section: string): readonly string[] =>
    Object.keys(getMember(content, section) ?? {}).map((field) => `${section}.${field}`);
  return [...Object.keys(content), ...listNested('swarm'), ...listNested('workload')];
}

type ScenarioSchema = ReturnType<typeof createScenarioSchema>;

/** The most recently built schema. Shrinking and sweeps parse many files with the same hosts. */
let cached: { readonly inputs: readonly unknown[]; readonly schema: ScenarioSchema } | undefined;

/** Returns the schema for a file. It validates host names, so the hosts must first be read from the raw content. */
function getSchema(
  content: unknown,
  settingsField: SettingsField,
  extension: FileExtension | undefined,
): ScenarioSchema {
  const { fields, hostNames } = extension?.extendSchema(content) ?? {};
  const names = hostNames ?? findMaelstromNodeNames(content);
  const hostCount = names?.length ?? guessHostCount(content);
  const inputs = [names?.join(' ') ?? hostCount, settingsField, fields];
  if (!cached?.inputs.every((input, index) => input === inputs[index]))
    cached = { inputs, schema: createScenarioSchema(settingsField, fields, hostCount, names) };
  return cached.schema;
}

/** Returns the node names (n0, n1, …) in host order if the file has `speaks`, which marks a Maelstrom program. */
function findMaelstromNodeNames(content: unknown): readonly string[] | undefined {
  if (getMember(getMember(content, 'protocol'), 'speaks') === undefined) return undefined;
  const hostCount = guessHostCount(content);
  const firstNode = getMember(getMember(content, 'protocol'), 'firstNode') === 1 ? 1 : 0;
  return Array.from({ length: hostCount }, (_, index) => getNodeName(index + 1, hostCount, firstNode));
}

/** Returns the number of hosts, as far as the unvalidated content tells. For a random cluster, the minimum. */
function guessHostCount(content: unknown): number {
  const cluster = getMember(content, 'cluster');
  if (cluster !== undefined)
    return parseHostCount(getMember(cluster, 'nodes') ?? findMisspelledNodes(cluster)) ?? DEFAULT_NODE_COUNT;
  const swarm = getMember(content, 'swarm');
  if (swarm === undefined || swarm === false) return DEFAULT_NODE_COUNT;
  const nodesField = getMember(swarm, 'nodes');
  return parseHostCount(getMember(nodesField, 'min')) ?? parseHostCount(nodesField) ?? DEFAULT_NODE_RANGE.min;
}

/** Returns the value of a key that looks like a typo of `nodes`, so that the typo causes no further errors. */
function findMisspelledNodes(cluster: unknown): unknown {
  if (typeof cluster !== 'object' || cluster === null) return undefined;
  const name = findSimilarName('nodes', Object.keys(cluster));
  return name === undefined ? undefined : getMember(cluster, name);
}

function getMember(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as Readonly<Record<string, unknown>>)[name]
    : undefined;
}

/** An invalid count maps to the maximum, so that it is reported once and not as many unknown hosts. */
function parseHostCount(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  return typeof value === 'number' && Number.isInteger(value) && value >= 1
    ? Math.min(value, MAX_HOST_COUNT)
    : MAX_HOST_COUNT;
}
