import { must } from '../../../src/base/lib/assert.ts';
import { createFileSchema } from '../../../src/runner/open/parse/scenario-file.ts';
import { MAX_HOST_COUNT } from '../../../src/scenario/file/cluster-fields.ts';
import { createEntrySchemas } from '../../../src/scenario/file/fault-field.ts';
import { createOutline, type Outline, type OutlineField } from '../../../src/scenario/file/outline.ts';
import { resolveSettings } from '../../../src/store/node/profiles.ts';
import { API_FIELDS } from '../../../src/tester/plan/store-api.ts';
import { TESTER_FIELDS } from '../../../src/tester/scenario/file/tester-fields.ts';
import { code, plain, table } from './table.ts';

const HEAD = ['field', 'meaning', 'allowed', 'default'];
/** How the schema says that hosts may stand somewhere: the page tells once how they are named. */
const HOST = `a host, n1 to n${MAX_HOST_COUNT}`;
/** What all faults have in common. */
const SHARED = ['at', 'until', 'number', 'fault'];

/** The faults that are refused without services. */
const SERVICE_FAULTS = ['signal', 'kill', 'action', 'preempt', 'withhold', 'aim', 'burst'];
const SERVICE_FIELDS = Object.values(TESTER_FIELDS).flatMap(Object.keys);
/** How the meaning of any other field begins if only services take it. */
const FOR_SERVICES =
  /^(for services|with rounds on services|with rounds: allowed actions|with `point`|with workload)/;

type Row = readonly string[];

/** The fields of a scenario file, or those below one of them, without those that only services take. */
export function fieldTable(below?: string): string {
  return table(HEAD, listRows(below, '', false));
}

/** The fields that `fieldTable` leaves out. */
export function serviceFieldTable(): string {
  const nested = ['network', 'workload', 'swarm'].flatMap((below) => listRows(below, `${below}.`, true));
  return table(HEAD, [...listRows(undefined, '', true), ...nested]);
}

function listRows(below: string | undefined, path: string, isOfServices: boolean): readonly Row[] {
  const all = fieldsOf(createOutline(createFileSchema(MAX_HOST_COUNT, TESTER_FIELDS)));
  const added = below === 'workload' ? Object.keys(TESTER_FIELDS.workload) : [];
  if (below === undefined)
    return all
      .filter(({ name }) => SERVICE_FIELDS.includes(name) === isOfServices)
      .map((field) => rowOf(field, path));
  const { value } = must(
    all.find(({ name }) => name === below),
    `the field ${below}`,
  );
  return (
    fieldsOf(value)
      .filter(({ name, helpText }) => (added.includes(name) || FOR_SERVICES.test(helpText)) === isOfServices)
      // The fields of a transport repeat for each route, and have a page of their own.
      .flatMap((field) => (API_FIELDS.includes(field.name) ? [rowOf(field, path)] : rowsOf(field, path)))
  );
}

/** The settings of the store. Their defaults are not in the schema, because they depend on the profile. */
export function settingsTable(): string {
  const all = fieldsOf(createOutline(createFileSchema(MAX_HOST_COUNT, TESTER_FIELDS)));
  const { value } = must(
    all.find(({ name }) => name === 'settings'),
    'the field settings',
  );
  return table(
    HEAD,
    fieldsOf(value).map((field) => [
      code(field.name),
      plain(field.helpText),
      allowedIn(field),
      formatDefaults(field.name),
    ]),
  );
}

/** The default of the profile `drill`, and then those of other profiles that differ from it. */
function formatDefaults(name: string): string {
  if (name === 'readQuorum' || name === 'writeQuorum') return 'as `quorum`';
  const format = (profile: 'drill' | 'lan' | 'classic'): string => {
    const defaults = {
      bootLikeServer: false,
      runLikeServer: false,
      maxMemoryBytes: '',
      shortestLeaseTicks: '',
      ...resolveSettings({ profile, settings: {} }),
    };
    const value: unknown = must(Reflect.get(defaults, name), `the default of ${name}`);
    if (typeof value === 'boolean') return code(value ? 'on' : 'off');
    return value === '' ? 'none' : show(value);
  };
  const others = (['lan', 'classic'] as const).filter((profile) => format(profile) !== format('drill'));
  return [format('drill'), ...others.map((profile) => `${profile} ${format(profile)}`)].join(', ');
}

/** Each fault, and below it the fields that it takes: either those that only services take, or all others. */
export function faultTable(isOfServices: boolean): string {
  const forms = Object.entries(createEntrySchemas(MAX_HOST_COUNT));
  const firstFaultByRow = new Map<string, string>();
  const rows = forms.flatMap(([what, { helpText, fieldNames, schema }]) => {
    const [own, ...others] = fieldsOf(createOutline(schema)).filter(({ name }) => !SHARED.includes(name));
    const inner = own === undefined ? [] : belowOf(own, `${what}.`);
    const until = fieldNames.includes('until') ? '; takes `until`' : '';
    const isOwn = SERVICE_FAULTS.includes(what) === isOfServices;
    const options = [...inner, ...others.flatMap((field) => rowsOf(field, ''))].filter(
      ([, meaning = '']) => (SERVICE_FAULTS.includes(what) || FOR_SERVICES.test(meaning)) === isOfServices,
    );
    if (!isOwn && options.length === 0) return [];
    // An option is described under the first fault that has it.
    const repeated = options.filter((row) => firstFaultByRow.has(row.join()));
    const home = firstFaultByRow.get(repeated[0]?.join() ?? '');
    const shared = repeated.filter((row) => repeated.length > 1 && firstFaultByRow.get(row.join()) === home);
    for (const row of options) if (!repeated.includes(row)) firstFaultByRow.set(row.join(), what);
    return [
      isOwn
        ? [`**${code(what)}**`, plain(helpText) + until, own === undefined ? '' : allowedIn(own), '']
        : [`**${code(what)}**`, '[as without services](scenarios.md#faults), and with these options', '', ''],
      ...options.filter((row) => !shared.includes(row)),
      ...(shared.length === 0
        ? []
        : [[shared.map(([name]) => name).join(', '), `as for \`${home}\``, '', '']]),
    ];
  });
  return isOfServices
    ? table(HEAD, rows).replaceAll('](#hosts)', '](scenarios.md#hosts)')
    : table(HEAD, rows);
}

function rowsOf(field: OutlineField, path: string): readonly (readonly string[])[] {
  return [rowOf(field, path), ...belowOf(field, `${path}${field.name}.`)];
}

function belowOf({ value }: OutlineField, path: string): readonly (readonly string[])[] {
  return fieldsOf(value).flatMap((inner) => rowsOf(inner, path));
}

function rowOf(field: OutlineField, path: string): readonly string[] {
  const { name, helpText, required, defaultValue } = field;
  return [
    code(`${path}${name}`),
    plain(helpText),
    allowedIn(field),
    required ? 'required' : show(defaultValue),
  ];
}

/** Of a group itself, or of the one form of a choice that is too large for a line. */
function fieldsOf(outline: Outline): readonly OutlineField[] {
  if (outline.kind === 'object') return outline.fields;
  const large = outline.kind === 'union' ? outline.options.find(isLarge) : undefined;
  return large?.kind === 'object' ? large.fields : [];
}

function isLarge(outline: Outline): boolean {
  return outline.kind === 'object' && outline.fields.length > 3;
}

function allowedIn({ helpText, value }: OutlineField): string {
  const allowed =
    value.kind === 'scalar' ? value.description.allowed : value.kind === 'union' ? value.allowed : '';
  if (allowed.startsWith(HOST)) return allowed === HOST ? '[a host](#hosts)' : '[hosts](#hosts)';
  return allowed === helpText ? '' : plain(shorten(allowed));
}

/** The schema's phrases are written for error messages, and would repeat in most rows of a table. */
function shorten(allowed: string): string {
  return allowed
    .replace(/^a whole number of ticks from (-?\d+ to \d+)/, '$1 ticks')
    .replace(/^a (?:whole number from|text of) /, '')
    .replace(/^a share from 0 to 1, exact: .*/, 'a share');
}

function show(defaultValue: unknown): string {
  const isEmpty =
    typeof defaultValue === 'object' && defaultValue !== null && Object.keys(defaultValue).length === 0;
  return defaultValue === undefined || defaultValue === '' || isEmpty ? '' : code(asYaml(defaultValue));
}

function asYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(asYaml).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  return `{ ${Object.entries(value)
    .map(([name, part]) => `${name}: ${asYaml(part)}`)
    .join(', ')} }`;
}
