import * as v from 'valibot';
import { assert } from '../../lib/assert.ts';
import { findSimilarName } from '../../lib/similar-name.ts';
import { getNodeName } from '../maelstrom/node-names.ts';
import { throwMistakes } from '../scenario-error.ts';
import { checkFile } from './check.ts';
import { DEFAULT_NODES, MAX_GROUP_SIZE } from './cluster-fields.ts';
import { convertIssue, removeConsequences } from './mistake.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import { scenarioFields } from './scenario-fields.ts';
import { findHostNames } from './service-fields.ts';
import { readYaml } from './yaml-text.ts';

/**
 * Parses a scenario file, YAML or JSON.
 * @param file its name in messages
 * @throws ScenarioError with all errors; parts are checked against each other once each is valid by itself
 */
export function parseScenario(text: string, file: string): ScenarioFile {
  const { value, positions, mistakes } = readYaml(text, file);
  const result = v.safeParse(getSchema(value), value);
  if (!result.success)
    throwMistakes([
      ...mistakes,
      ...removeConsequences(result.issues.flatMap((issue) => convertIssue(issue, positions))),
    ]);
  assert(result.success, 'issues are mistakes');
  assert(typeof value === 'object' && value !== null, 'a file that fits the schema is a map');
  const { cluster } = result.output;
  const nodes = findHostNames(value)?.length ?? cluster.nodes;
  const parsed: ScenarioFile = {
    ...result.output,
    cluster: { ...cluster, nodes },
    fieldsInFile: Object.keys(value),
  };
  throwMistakes([...mistakes, ...checkFile(parsed, positions)]);
  return parsed;
}

/** The schema for the last group size, since a shrink or sweep parses similar files again and again. */
let schemaCache = { group: `${DEFAULT_NODES}`, fields: scenarioFields(DEFAULT_NODES) };

function getSchema(value: unknown): ReturnType<typeof scenarioFields> {
  const names = findHostNames(value) ?? listNodeNames(value);
  const group = names?.join(' ') ?? `${findGroupSize(value)}`;
  if (group !== schemaCache.group)
    schemaCache = { group, fields: scenarioFields(names?.length ?? findGroupSize(value), names) };
  return schemaCache.fields;
}

/** Programs that speak Maelstrom have names of their own. */
function listNodeNames(value: unknown): readonly string[] | undefined {
  if (getMember(getMember(value, 'protocol'), 'speaks') === undefined) return undefined;
  const nodes = findGroupSize(value);
  return Array.from({ length: nodes }, (_, index) => getNodeName(index + 1, nodes));
}

/** Minimum number of hosts in a file, as far as it is known before the file is checked. */
function findGroupSize(value: unknown): number {
  const cluster = getMember(value, 'cluster');
  if (cluster !== undefined)
    return parseSize(getMember(cluster, 'nodes') ?? findMisspeltNodes(cluster)) ?? DEFAULT_NODES;
  const swarm = getMember(value, 'swarm');
  if (swarm === undefined || swarm === false) return DEFAULT_NODES;
  const nodes = getMember(swarm, 'nodes');
  return parseSize(getMember(nodes, 'min')) ?? parseSize(nodes) ?? DEFAULT_MIN_SWARM_NODES;
}

const DEFAULT_MIN_SWARM_NODES = 3;

/** The value of a name that is probably meant to be `nodes`. */
function findMisspeltNodes(cluster: unknown): unknown {
  if (typeof cluster !== 'object' || cluster === null) return undefined;
  const name = findSimilarName('nodes', Object.keys(cluster));
  return name === undefined ? undefined : getMember(cluster, name);
}

function getMember(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as Readonly<Record<string, unknown>>)[name]
    : undefined;
}

/** An invalid size is reported as such, and not as unknown hosts. */
function parseSize(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  return typeof value === 'number' && Number.isInteger(value) && value >= 1
    ? Math.min(value, MAX_GROUP_SIZE)
    : MAX_GROUP_SIZE;
}
