/**
 * Fills in `${host}`, `${index}`, `${address}` and `${peers}`, which let the hosts of a cluster share one command.
 * `${address.db1}` and `${peers.db}` are about others, and `${peers:{host}:2380}` has a template for each peer.
 */
import { mapTexts } from '../../base/lib/json.ts';
import type { ProcessPlan, ServiceHost } from '../scenario/services.ts';
import { getAddress, HostNames } from './addresses.ts';

const PLACEHOLDER =
  /\$(\$?)\{(host|index|address|peers)(?:\.([\w-]+))?(?::(?![-=?+])((?:[^{}]|\{\w+\})*))?\}/g;
const FILLED_FIELDS = ['command', 'prepare', 'env', 'args', 'files', 'ready'];
/** A file that starts with `#!`, or a command line such as `sh -c …`. */
const SCRIPT = /^#!|\b(?:ba|da|z)?sh(?: -\w+)* -\w*c /;

/** Returns the hosts with the placeholders in their commands, variables, arguments and files filled in. */
export function fillPlaceholders(hosts: readonly ServiceHost[]): readonly ServiceHost[] {
  const names = new HostNames(hosts);
  return hosts.map(({ number, process: plan }) => {
    if (plan === undefined) return { number };
    const fill = (text: string): string => fillText(text, names, number, plan);
    return { number, process: { ...plan, ...mapFilledTexts(plan, fill) } };
  });
}

/** Returns the fields of a service in the form from which `fillPlaceholders` gives their texts back. */
export function escapePlaceholders(fields: object): Readonly<Record<string, unknown>> {
  return mapFilledTexts(fields, (text) => text.replace(PLACEHOLDER, '$$$&'));
}

function mapFilledTexts(fields: object, change: (text: string) => string): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [
      name,
      FILLED_FIELDS.includes(name) ? mapTexts(value, change) : value,
    ]),
  );
}

function fillText(text: string, names: HostNames, host: number, plan: ProcessPlan): string {
  const describe = (number: number): Readonly<Record<string, string>> => ({
    host: names.getName(number),
    index: `${names.findHosts(names.plans[number - 1]?.process?.service ?? '').indexOf(number) + 1}`,
    address: getAddress(number),
  });
  return text.replace(
    PLACEHOLDER,
    (match, escaped: string, name: string, other?: string, template?: string) => {
      if (escaped !== '') return match.slice(1);
      if (isVariable(name, text, plan)) return match;
      const hosts = other === undefined && name !== 'peers' ? [host] : names.findHosts(other ?? plan.service);
      // It is something else, such as `${address.port}` in a script.
      if (hosts.length === 0) return match;
      if (name !== 'peers')
        return template === undefined ? (describe(hosts[0] ?? host)[name] ?? match) : match;
      const items = hosts.map((peer) =>
        (template ?? '{host}').replace(/\{(\w+)\}/g, (field, key: string) => describe(peer)[key] ?? field),
      );
      return items.join(/[\s;]$/.test(template ?? '') ? '' : ',');
    },
  );
}

/** Whether the name is a variable of a shell: the text or the environment sets it, other than to itself. */
function isVariable(name: string, text: string, { env = {} }: ProcessPlan): boolean {
  if (!SCRIPT.test(text)) return false;
  const assignment = String.raw`(?:^|[\s;'"(])(?:${name}=(?!\$\{${name}[}.:])|(?:for|read(?: -r)?) ${name}\b)`;
  return Object.hasOwn(env, name) || new RegExp(assignment).test(text);
}
