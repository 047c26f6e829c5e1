/**
 * Fills in `${host}`, `${index}`, `${address}`, `${peers}` and `${others}`, which let the hosts of a cluster share one
 * command. `${address.db1}` and `${peers.db}` are about other services, and `${peers:{host}:2380}` has a template.
 */
import { mapTexts, mapValues } from '../../base/lib/json.ts';
import { isStandby } from '../../scenario/processes.ts';
import { HostNames } from './addresses.ts';
import { type Placeholder, replacePlaceholders } from './placeholder-syntax.ts';
import type { ServiceHost } from './services.ts';

const VALUES = ['host', 'index', 'address'];
const LISTS = ['peers', 'others'];
const TEMPLATE_FIELD = /(\$?)\{([a-z]\w*)(?: ?([+-]) ?(\d{1,9}))?\}/g;
const FILLED_FIELDS = [
  'command',
  'prepare',
  'cwd',
  'env',
  'args',
  'files',
  'volumes',
  'ready',
  'actions',
  'state',
];
/** A file that starts with `#!`, or a command line such as `sh -c …`. */
export const SCRIPT = /^#!|\b(?:ba|da|z)?sh(?: -\w+)* -\w*c /;

/** Returns the hosts with the placeholders in their commands, variables, arguments and files filled in. */
export function fillPlaceholders(hosts: readonly ServiceHost[]): readonly ServiceHost[] {
  const names = new HostNames(hosts);
  return hosts.map(({ number, process: plan }) => {
    if (plan === undefined) return { number };
    return { number, process: { ...plan, ...mapFilledTexts(plan, (text) => fillText(text, names, number)) } };
  });
}

/** Returns the fields of a service in the form from which `fillPlaceholders` gives their texts back. */
export function escapePlaceholders(fields: object): Readonly<Record<string, unknown>> {
  return mapFilledTexts(fields, (text) =>
    replacePlaceholders(text, (found) =>
      isWellFormed(found) ? `${found.isEscaped ? '$$' : '$'}${found.text}` : undefined,
    ),
  );
}

export function removePlaceholders(text: string): string {
  return replacePlaceholders(text, (found) => (isWellFormed(found) ? '' : undefined));
}

/** Returns a warning for each text that looks like a placeholder, but reaches a program as it is. */
export function listUnfilled(hosts: readonly ServiceHost[]): readonly string[] {
  const firstHosts = hosts.filter(
    ({ process }, index) => process?.service !== hosts[index - 1]?.process?.service,
  );
  if (firstHosts.length === 0) return [];
  const names = new HostNames(hosts);
  const warnings = new Set<string>();
  for (const { number, process: plan } of firstHosts) {
    const check = (text: string, field: string): string =>
      fillText(text, names, number, (unfilled, name) => {
        // Scripts, configuration files and JavaScript's template literals have variables of their own.
        const hasVariables = field === 'files' || SCRIPT.test(text) || text.includes('`');
        if (!LISTS.includes(name) && (hasVariables || /[A-Z]/.test(name))) return;
        warnings.add(
          `${unfilled} in ${field} of ${plan?.service} is not filled in; there are \${host}, \${index}, \${index-1}, \${address}, \${peers}, \${others} and \${peers.SERVICE:{host}:{port}}`,
        );
      });
    mapFilledTexts(plan ?? {}, check);
    if (plan?.use === 'workload') mapTexts(plan.http?.headers, (text) => check(text, 'headers'));
  }
  return [...warnings];
}

function mapFilledTexts(
  fields: object,
  change: (text: string, field: string) => string,
): Readonly<Record<string, unknown>> {
  return mapValues(fields as Record<string, unknown>, (value, field) => {
    if (!FILLED_FIELDS.includes(field)) return value;
    const map = <Data>(data: Data): Data => mapTexts(data, (text) => change(text, field));
    // The paths of files are filled in too.
    return field === 'files' && value ? Object.fromEntries(map(Object.entries(value))) : map(value);
  });
}

function isWellFormed({ name, offset, template, isMalformed }: Placeholder): boolean {
  if (isMalformed || (offset !== undefined && name !== 'index')) return false;
  // `${peers:-none}` is the syntax of a shell, and `${peers:--join={host} }` is a template.
  const isShellSyntax =
    /^[-=?+]/.test(template ?? '') && !/(?<!\$)\{(?:host|index|address|port)\b/.test(template ?? '');
  return [...VALUES, ...LISTS].includes(name) && !isShellSyntax;
}

/** Fills in a text for a host. `onUnfilled` gets what is left, and the name of the placeholder that has it. */
export function fillText(
  text: string,
  names: HostNames,
  host: number,
  onUnfilled?: (unfilled: string, name: string) => void,
): string {
  const { service = '', env = {} } = names.plans[host - 1]?.process ?? {};
  const fill = ({ name, other, offset, template, next }: Placeholder): string | undefined => {
    const isList = LISTS.includes(name);
    const hosts = other === undefined && !isList ? [host] : names.findHosts(other ?? service);
    // It is something else, such as `${address.port}` in a script.
    if (hosts[0] === undefined) return undefined;
    if (!isList) return template === undefined ? getValue(names, hosts[0], name, offset) : undefined;
    const fillItem = (peer: number): string =>
      (template ?? '{host}').replace(TEMPLATE_FIELD, (field, dollar, key, sign, digits) => {
        if (dollar && isVariable(key, text, env)) return field;
        const value = getValue(names, peer, key, digits && Number(`${sign}${digits}`));
        if (value === undefined) onUnfilled?.(field, name);
        return value ?? field;
      });
    return joinItems(
      hosts
        .filter((peer) => (peer === host ? name === 'peers' : !isStandby(names.plans, peer)))
        .map(fillItem),
      next,
      !SCRIPT.test(text) && !text.includes('\n'),
    );
  };
  return replacePlaceholders(text, (found) => {
    if (found.isEscaped) return isWellFormed(found) ? found.text : undefined;
    if (isVariable(found.name, text, env)) return undefined;
    const filled = isWellFormed(found) ? fill(found) : undefined;
    if (filled === undefined) onUnfilled?.(found.text, found.name);
    return filled;
  });
}

/** Fills in a request for the host that gets it. There `{host}` needs no dollar sign, as in the template of a list. */
export function fillForTarget(text: string, names: HostNames, host: number, port: number): string {
  return fillText(text, names, host).replace(TEMPLATE_FIELD, (field, dollar, name, sign, digits) => {
    const offset = digits && Number(`${sign}${digits}`);
    const value = name === 'port' ? `${port + (offset ?? 0)}` : getValue(names, host, name, offset);
    return dollar ? field : (value ?? field);
  });
}

function getValue(names: HostNames, host: number, name: string, offset?: number): string | undefined {
  const { service = '', port, hostname } = names.plans[host - 1]?.process ?? {};
  if (name === 'index') return `${names.findHosts(service).indexOf(host) + 1 + (offset ?? 0)}`;
  if (name === 'port') return port === undefined ? undefined : `${port + (offset ?? 0)}`;
  if (offset !== undefined) return undefined;
  if (name === 'host') return hostname ?? names.getName(host);
  return name === 'address' ? names.getAddress(host) : undefined;
}

/** Joins with commas, unless the items end in a separator. A line, or a statement such as `server db1;`, keeps its end. */
function joinItems(items: readonly string[], next: string, isPlainLine: boolean): string {
  const [first = ''] = items;
  if (!/[\s;,]$/.test(first)) return items.join(',');
  const endsText = ['', '"', "'"].includes(next);
  const isSeparator =
    first.endsWith(',') ||
    (/^\S*;$/.test(first) && (endsText || (next === ' ' && isPlainLine))) ||
    (first.endsWith(' ') && endsText);
  return items.join('').slice(0, isSeparator ? -1 : undefined);
}

/** Whether the name is a variable of a shell: the text or the environment sets it, other than to itself. */
function isVariable(name: string, text: string, env: Readonly<Record<string, string>>): boolean {
  if (!SCRIPT.test(text)) return false;
  const assignment = String.raw`(?:^|[\s;'"(])(?:${name}=(?!\$\{${name}[-+}.:])|(?:for|read(?: -r)?) ${name}\b)`;
  return Object.hasOwn(env, name) || new RegExp(assignment).test(text);
}
