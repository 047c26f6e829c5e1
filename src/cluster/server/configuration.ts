import * as v from 'valibot';
import { majorityOf } from '../../base/lib/numbers.ts';
import { findSimilarName } from '../../base/lib/similar-name.ts';
import type { DurableState } from '../../store/node/durability/durable-state.ts';
import { NODE_SETTINGS, type NodeSetting } from './node-settings.ts';
import { ServeError } from './serve-error.ts';

type Settings = typeof NODE_SETTINGS;

/** A node's validated settings, with defaults applied. Those without a default may be undefined. */
export type Configuration = {
  readonly [Name in keyof Settings]:
    | v.InferOutput<Settings[Name]['type']['schema']>
    | (Settings[Name] extends { readonly defaultValue: unknown } ? never : undefined);
};

type RawValues = Readonly<Record<string, unknown>>;

const definitions = new Map<string, NodeSetting>(Object.entries(NODE_SETTINGS));

const configurationSchema = v.strictObject(
  Object.fromEntries(
    [...definitions].map(([name, { type, defaultValue }]) => [name, v.optional(type.schema, defaultValue)]),
  ),
);

/** One source of settings: command-line flags, environment variables or a configuration file. */
export interface ConfigurationSource {
  /** Spells a setting's name the way this source does, for error messages. */
  readonly formatName: (name: string) => string;
  readonly values: RawValues;
}

/**
 * Merges and validates settings. Earlier sources take precedence over later ones.
 * @throws ServeError with one line per invalid setting, giving its name, its value and the allowed values
 */
export function readConfiguration(sources: readonly ConfigurationSource[]): Configuration {
  const merged = Object.assign({}, ...sources.toReversed().map(({ values }) => values)) as RawValues;
  const result = v.safeParse(configurationSchema, merged);
  // The schema is built at runtime from `NODE_SETTINGS`, so the compiler cannot infer its output.
  if (result.success) return result.output as Configuration;
  const invalidNames = result.issues.map(({ path }) => String(path?.[0]?.key));
  // The schema reports only the first unknown name.
  const unknownNames = Object.keys(merged).filter((name) => !definitions.has(name));
  const problems = [...new Set([...invalidNames, ...unknownNames])].map((name) => {
    const source = sources.find(({ values }) => name in values);
    return formatProblem(name, merged[name], source?.formatName(name) ?? name);
  });
  throw new ServeError(problems.join('\n'));
}

function formatProblem(name: string, value: unknown, nameInSource: string): string {
  const definition = definitions.get(name);
  if (definition === undefined) {
    const names = [...definitions.keys()].map(toKebabCase);
    const suggestion = findSimilarName(name, names);
    const hint =
      suggestion === undefined ? `; allowed: ${names.join(', ')}` : ` (did you mean ${suggestion}?)`;
    return `unknown setting ${nameInSource}${hint}`;
  }
  // Never print a secret.
  const shownValue = definition.isSecret === true ? 'not usable' : JSON.stringify(value);
  return `${nameInSource} is ${shownValue}; allowed: ${definition.type.allowed}`;
}

/** Converts `maxValueBytes` to `max-value-bytes`. */
export function toKebabCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/**
 * Returns how many nodes a new cluster waits for. An empty node cannot know whether it is new or has lost its
 * folder, so by default it waits for all of `--join`: any one of them may still belong to the old cluster.
 */
export function countExpectedNodes({ expectNodes, replicas = 1, join, scan }: Configuration): number {
  return expectNodes ?? Math.max(new Set(join).size, majorityOf(replicas), scan === undefined ? 1 : 2);
}

/** Throws `ServeError` if other machines would have access without a token. */
export function checkAccessSettings(configuration: Configuration, isLoopback: boolean): void {
  const { listen, token, tokenFile, insecure } = configuration;
  if (isLoopback || (token ?? tokenFile) !== undefined || insecure) return;
  throw new ServeError(
    `other machines can reach ${listen}: give a --token for clients and nodes, or --insecure to allow access without one`,
  );
}

/**
 * Throws `ServeError` if a node that has evicted keys starts without a capacity. It cannot drop its `EvictionFloor`,
 * which hides the outdated values of other replicas, and only a cache limits the tombstones that floors cause.
 */
export function checkCapacitySetting(
  { capacity, data }: Configuration,
  { evictionFloor }: DurableState,
): void {
  if (capacity !== undefined || evictionFloor === undefined) return;
  throw new ServeError(
    `${data} belongs to a cache, which has evicted keys: give --capacity again, to all nodes. To keep its keys without a capacity, back them up with \`snapshot\`, and restore them into a new cluster`,
  );
}
