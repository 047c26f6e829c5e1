import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { must } from '../../src/base/lib/assert.ts';
import { canonicalJson, type Json as Value } from '../../src/base/lib/json.ts';
import { scenarioJsonSchema } from '../../src/runner/open/parse/scenario-help.ts';
import { CHECKER_MEANINGS } from '../../src/sim/scenario/expectation.ts';
import { MAX_HOST_COUNT } from '../../src/sim/scenario/file/cluster-fields.ts';
import { createEntrySchemas } from '../../src/sim/scenario/file/fault-field.ts';
import { createHostSchemas } from '../../src/sim/scenario/file/hosts.ts';
import { latency } from '../../src/sim/scenario/file/network-fields.ts';
import { createOutline, toJsonSchema } from '../../src/sim/scenario/file/outline.ts';
import { share } from '../../src/sim/scenario/file/scalars.ts';
import type { Json } from '../../src/sim/scenario/file/schema-builders.ts';
import { repositoryRoot } from '../tidy/repository.ts';

/** What a JSON Schema says of one field. */
interface Field extends Json {
  readonly description?: string;
  readonly default?: unknown;
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Field[];
  readonly items?: Field;
  readonly additionalProperties?: Field | boolean;
  readonly properties?: Readonly<Record<string, Field>>;
  readonly required?: readonly string[];
}

const hosts = createHostSchemas(MAX_HOST_COUNT);
const { properties: parts = {} } = scenarioJsonSchema() as Field;
const forms = Object.entries(createEntrySchemas(MAX_HOST_COUNT)).map(
  ([what, { helpText: meaning, schema }]) => ({
    name: `${typeName(what)}Fault`,
    meaning,
    json: toJsonSchema(createOutline(schema)) as Field,
  }),
);

/** What stands in many places, or is long, has a type of its own. */
const NAMED: readonly (readonly [name: string, json: Field | undefined])[] = [
  ['Host', toJsonSchema(createOutline(hosts.host))],
  ['FixedHosts', toJsonSchema(createOutline(hosts.fixedHosts))],
  ['Hosts', toJsonSchema(createOutline(hosts.anyHosts))],
  ['Share', toJsonSchema(createOutline(share))],
  ['Latency', toJsonSchema(createOutline(latency))],
  ['Cluster', parts['cluster']],
  ['Network', parts['network']],
  ['Workload', parts['workload']],
  ['Settings', parts['settings']],
  ['Expectations', parts['expect']],
  ['Fault', parts['faults']?.items],
];
const names = new Map(NAMED.map(([name, json]) => [keyOf(json ?? {}), name]));

/** Fields that many faults have, with the same meaning. A fault extends each group whose fields it has. */
const SHARED_FIELDS = [
  {
    name: 'FaultStart',
    meaning: 'The fields of every fault.',
    example: 'LossFault',
    names: ['at', 'number'],
  },
  { name: 'HostFaultEnd', meaning: 'The end of a fault of hosts.', example: 'CrashFault', names: ['until'] },
  {
    name: 'LinkFaultEnd',
    meaning: 'The end of a fault of links.',
    example: 'LossFault',
    names: ['until', 'fault'],
  },
  {
    name: 'LinkSides',
    meaning: 'The links that a fault affects.',
    example: 'LossFault',
    names: ['from', 'to'],
  },
].map(({ name, meaning, example, names }) => ({
  name,
  meaning,
  names,
  members: membersOf(
    must(
      forms.find((form) => form.name === example),
      example,
    ).json,
    names,
  ),
}));

const HEAD = `// What a scenario can say, for editors and compilers. Written by test/api/write-scenario-types.ts from the table that scenario
// files are checked against: change that, and write this anew.
`;

/** The declared types of scenarios, before they are formatted. */
function scenarioTypes(): string {
  const { protocol: _, ...fields } = parts;
  const types = new Map(NAMED.map(([name, json]) => [name, json]));
  const named = (name: string, meaning: string) =>
    declare(name, meaning, typeOf(types.get(name) ?? {}, false));
  return [
    HEAD,
    declare(
      'ScenarioFields',
      'A scenario without its protocol.',
      membersOf({ properties: fields, required: ['title'] }),
    ),
    named('Cluster', 'The hosts.'),
    named('Network', 'The network as it always is, until `heal`.'),
    named('Workload', 'What simulated clients do.'),
    named('Expectations', 'Checks, and what they must say.'),
    declare('Fault', 'Something that happens to hosts or links.', forms.map(({ name }) => name).join(' | ')),
    ...forms.map(({ name, meaning, json }) => declareFault(name, sentence(meaning), json)),
    ...SHARED_FIELDS.map(({ name, meaning, members }) => declare(name, meaning, members)),
    declare(
      'SwarmRange',
      'A number, or a range from which the seed draws one.',
      'number | { readonly min: number; readonly max: number }',
    ),
    declare(
      'Host',
      'A host of the scenario: `n1` to `nN`, or `shop1` where it runs a service.',
      `\`n\${number}\` | \`\${string}\${0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9}\``,
    ),
    named('FixedHosts', 'Hosts that are known before the run.'),
    named('Hosts', 'Hosts, also those that depend on what the run has come to.'),
    declare('Share', 'An exact share from 0 to 1: `1%`, `1/3` or 0.25.', 'number | string'),
    named('Latency', 'How many ticks a packet takes.'),
    named('Settings', 'What a scenario changes in the settings of its profile.'),
  ].join('\n');
}

function declare(name: string, meaning: string, body: string): string {
  const type = body.startsWith('{') ? `interface ${name} ${body}` : `type ${name} = ${body};`;
  return `/** ${meaning} */\nexport ${type}\n`;
}

function declareFault(name: string, meaning: string, json: Field): string {
  const groups = SHARED_FIELDS.filter(({ names, members }) => membersOf(json, names) === members);
  const ownNames = Object.keys(json.properties ?? {}).filter(
    (field) => !groups.some(({ names }) => names.includes(field)),
  );
  return declare(
    `${name} extends ${groups.map((group) => group.name).join(', ')}`,
    meaning,
    membersOf(json, ownNames),
  );
}

/** The bounds of a field that is a number or `{ min, max }` within them; undefined for any other field. */
function findRangeBounds({ anyOf = [] }: Field): Field | undefined {
  const [number, range] = anyOf;
  const isRange = anyOf.length === 2 && number?.type === 'integer' && range?.required?.join() === 'min,max';
  return isRange ? number : undefined;
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

/** `rolling-restart` → `RollingRestart` */
function typeName(field: string): string {
  return field.replace(/(?:^|-)([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

function keyOf({ description: _, default: __, ...json }: Field): string {
  return canonicalJson(json as Value);
}

/** @param byName whether a type that has a name is written as that name */
function typeOf(json: Field, byName = true): string {
  const name = byName ? names.get(keyOf(json)) : undefined;
  if (name !== undefined) return name;
  if (findRangeBounds(json) !== undefined) return 'SwarmRange';
  const { additionalProperties, anyOf, enum: words, items, properties, type } = json;
  if (anyOf !== undefined) return [...new Set(anyOf.map((option) => typeOf(option)))].join(' | ');
  if (words?.includes(true)) return 'boolean';
  if (words !== undefined) return words.map((word) => JSON.stringify(word)).join(' | ');
  if ('const' in json) return JSON.stringify(json['const']);
  if (properties !== undefined) return membersOf(json);
  if (typeof additionalProperties === 'object')
    return `{ readonly [name: string]: ${typeOf(additionalProperties)} }`;
  if (items !== undefined) return `readonly (${typeOf(items)})[]`;
  if (type === 'integer') return 'number';
  return typeof type === 'string' ? type : 'string';
}

/** @param names of the fields to write; by default all */
function membersOf({ properties = {}, required = [] }: Field, names = Object.keys(properties)): string {
  const members = Object.entries(properties)
    .filter(([name]) => names.includes(name))
    .map(([name, field]) => {
      const key = /^\w+$/.test(name) ? name : `'${name}'`;
      const mark = required.includes(name) ? '' : '?';
      // With its only value as type, services in a variable of their own would need `as const`.
      const type = name === 'use' ? 'string' : typeOf(field);
      return `/** ${meaningOf(name, field)} */\nreadonly ${key}${mark}: ${type};`;
    });
  return `{\n${members.join('\n')}\n}`;
}

/** The comment of a field: its description, its bounds and its default. */
function meaningOf(name: string, field: Field): string {
  const { description, default: fallback } = field;
  const { minimum, maximum } = findRangeBounds(field) ?? field;
  const checkerMeaning = (CHECKER_MEANINGS as Readonly<Record<string, string>>)[name] ?? name;
  const bounds = minimum === undefined ? [] : [`From ${minimum} to ${maximum}.`];
  const hasDefault =
    fallback !== undefined && fallback !== '' && !/^(\[\]|\{\})$/.test(JSON.stringify(fallback));
  const defaults = hasDefault ? [`Default: ${JSON.stringify(fallback)}.`] : [];
  return [sentence(description ?? checkerMeaning), ...bounds, ...defaults].join(' ');
}

/** The file with the declared types. */
export const TYPES_FILE = join(repositoryRoot, 'src/api/scenario-fields.ts');

/** The text of that file. */
export function formattedTypes(): string {
  const biome = join(repositoryRoot, 'node_modules/.bin/biome');
  return execFileSync(biome, ['format', `--stdin-file-path=${TYPES_FILE}`], {
    cwd: repositoryRoot,
    input: scenarioTypes(),
    encoding: 'utf8',
  });
}
