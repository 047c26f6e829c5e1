/** Reads the settings of `serve` and `cluster` from flags, `ORRERY_*` variables and a config file. */

import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { findSimilarName } from '../../../base/lib/similar-name.ts';
import { parseInteger } from '../../../base/os/parse-number.ts';
import { readText } from '../../../base/os/read-text.ts';
import { badInput, badUsage, withinLimits } from '../../../base/os/user-error.ts';
import { parseYaml, toValue } from '../../../scenario/yaml/parse-yaml.ts';
import { splitAddress } from '../../server/address.ts';
import type { Configuration, ConfigurationSource } from '../../server/configuration.ts';
import { readConfiguration, toKebabCase } from '../../server/configuration.ts';
import { NODE_SETTINGS } from '../../server/node-settings.ts';
import { ServeError } from '../../server/serve-error.ts';
import { readEnvironmentVariable } from '../environment.ts';

const ENVIRONMENT_PREFIX = 'ORRERY_';
/** Unlike `ORRERY_DATA`, it yields to a config file. */
export const DEFAULT_DATA_VARIABLE = 'ORRERY_DEFAULT_DATA';
/**
 * Matches the variables that Kubernetes injects for a service named orrery, which are not settings:
 * `ORRERY_SERVICE_HOST=…`, `ORRERY_PORT=tcp://…` and `ORRERY_PORT_5000_TCP_ADDR=…`.
 */
const KUBERNETES_VARIABLE =
  /_SERVICE_(HOST|PORT)(_\w+)?=|_PORT(_\d+_[A-Z]+)?=(tcp|udp|sctp):|_PORT_\d+_[A-Z]+_\w+=/;

/** The unvalidated flags of `serve` or `cluster`. */
export type Flags = Readonly<Record<string, unknown>>;

/** Settings that only `cluster` has. A config file may mix them with node settings. */
const CLUSTER_SETTINGS = ['nodes', 'host', 'port'] as const;
const SETTING_NAMES: readonly string[] = [...Object.keys(NODE_SETTINGS), ...CLUSTER_SETTINGS];
/** Maximum number of nodes that `cluster` starts on one machine. */
export const MAX_NODES = 64;
const MAX_PORT = 65_535;
const DEFAULT_NODE_COUNT = 5;
const DEFAULT_PORT = 5_000;

/** A host name, an IPv4 address, or an IPv6 address in brackets, such as `[::1]`. */
const HOST_PATTERN = /^(\[[0-9a-f:]+\]|[^\s:/@[\]]+)$/i;

/** `host` and `port` are those of the controller, which supervises the nodes. They use the ports after it. */
export interface ClusterSettings {
  readonly nodeCount: number;
  readonly host: string;
  readonly port: number;
}

/** Reads the settings specific to `cluster`, or throws a `UserError`. */
export function readClusterSettings(flags: Flags, environment: NodeJS.ProcessEnv): ClusterSettings {
  const sources = listSources(flags, environment);
  const findSource = (name: string) => sources.find(({ values }) => values[name] !== undefined);
  const readInteger = (name: 'nodes' | 'port', defaultValue: number, max: number) => {
    const source = findSource(name);
    return source === undefined
      ? defaultValue
      : parseInteger(String(source.values[name]), source.formatName(name), 1, max);
  };
  const nodeCount = readInteger('nodes', DEFAULT_NODE_COUNT, MAX_NODES);
  const hostSource = findSource('host');
  const address = String(hostSource?.values['host'] ?? '127.0.0.1');
  const host = isIPv6(address) ? `[${address}]` : address;
  if (!HOST_PATTERN.test(host))
    throw badUsage(
      `${hostSource?.formatName('host')} is '${address}'; allowed: an address or a name of this machine`,
    );
  // The nodes need the ports after the controller's.
  return { nodeCount, host, port: readInteger('port', DEFAULT_PORT, MAX_PORT - nodeCount) };
}

/** Reads the settings of one node, or throws a `UserError`. */
export function readNodeSettings(flags: Flags, environment: NodeJS.ProcessEnv): Configuration {
  const sources = listSources(flags, environment).map(({ formatName, values }) => {
    // Drop the `CLUSTER_SETTINGS`, which a node would reject as unknown.
    const { nodes, host, port, ...nodeValues } = values;
    return { formatName, values: nodeValues };
  });
  try {
    return readConfiguration(sources);
  } catch (error) {
    throw error instanceof ServeError ? badUsage(error.message) : error;
  }
}

/** Reads the settings of `serve`, which has a data folder unless it was told to use memory. */
export function readServeSettings(flags: Flags, environment: NodeJS.ProcessEnv): Configuration {
  const settings = readNodeSettings(flags, environment);
  const { data = readEnvironmentVariable(DEFAULT_DATA_VARIABLE, environment), storage, listen } = settings;
  if (data !== undefined || storage === 'memory') return { ...settings, data };
  return { ...settings, data: join('orrery-data', `node-${splitAddress(listen).port}`) };
}

/** Lists the configuration sources in order of precedence: flags, environment, config file. */
function listSources(
  { config, ...flags }: Flags,
  environment: NodeJS.ProcessEnv,
): readonly ConfigurationSource[] {
  const file =
    typeof config === 'string' ? config : readEnvironmentVariable(`${ENVIRONMENT_PREFIX}CONFIG`, environment);
  return [
    readFlags(flags),
    readEnvironment(environment),
    ...(file === undefined ? [] : [readConfigFile(file)]),
  ];
}

function readFlags(flags: Flags): ConfigurationSource {
  const knownFlags = Object.entries(flags).filter(
    ([name, value]) => SETTING_NAMES.includes(name) && value !== undefined,
  );
  return { formatName: (name) => `--${toKebabCase(name)}`, values: Object.fromEntries(knownFlags) };
}

/** Converts `maxValueBytes` to `ORRERY_MAX_VALUE_BYTES`. */
export function formatVariableName(name: string): string {
  return ENVIRONMENT_PREFIX + toKebabCase(name).replaceAll('-', '_').toUpperCase();
}

/**
 * Reads the `ORRERY_*` variables. Unknown ones are ignored, since they may belong to other programs.
 * @throws UserError if one looks like a misspelled setting
 */
function readEnvironment(environment: NodeJS.ProcessEnv): ConfigurationSource {
  const settingsByVariable = new Map(
    [...SETTING_NAMES, 'config'].map((name) => [formatVariableName(name), name]),
  );
  const values: Record<string, string> = {};
  for (const variable of Object.keys(environment)) {
    const value = readEnvironmentVariable(variable, environment);
    if (value === undefined || !variable.startsWith(ENVIRONMENT_PREFIX)) continue;
    if (variable === DEFAULT_DATA_VARIABLE || KUBERNETES_VARIABLE.test(`${variable}=${value}`)) continue;
    // For other commands, this variable names the folder of prepared databases.
    if (variable === 'ORRERY_CACHE' && value.includes('/')) continue;
    const name = settingsByVariable.get(variable);
    const suggestion =
      name === undefined
        ? findSimilarName(variable.slice(ENVIRONMENT_PREFIX.length), SETTING_NAMES)
        : undefined;
    if (suggestion !== undefined)
      throw badUsage(`there is no setting ${variable} (did you mean ${formatVariableName(suggestion)}?)`);
    if (name !== undefined && name !== 'config') values[name] = value;
  }
  return { formatName: formatVariableName, values };
}

/** Reads a YAML or JSON config file. Keys may be in kebab case, like flags, or in camel case. */
function readConfigFile(path: string): ConfigurationSource {
  const { document, problem } = withinLimits(path, () => parseYaml(readText(path, 'configuration')));
  if (problem !== undefined) throw badInput(`${path}: ${problem}`);
  const values = toValue(document);
  if (typeof values !== 'object' || values === null || Array.isArray(values))
    throw badInput(`${path}: must be a mapping; allowed keys: ${SETTING_NAMES.map(toKebabCase).join(', ')}`);
  const originalNames = new Map(Object.keys(values).map((name) => [toCamelCase(name), name]));
  return {
    formatName: (name) => `${path}: ${originalNames.get(name) ?? name}`,
    values: Object.fromEntries(Object.entries(values).map(([name, value]) => [toCamelCase(name), value])),
  };
}

/** Converts `max-value-bytes` to `maxValueBytes`. */
function toCamelCase(name: string): string {
  return name.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
