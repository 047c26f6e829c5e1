import * as v from 'valibot';
import {
  allHosts,
  bystanderOfKey,
  chosenByAct,
  leadingHost,
  oneRandomHost,
  parseRank,
  replicasOfKey,
} from './host-selectors.ts';
import { integer } from './scalars.ts';
import { choice, isMap, listOf, objectOf, required, scalar } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

/**
 * Builds the schemas for referring to hosts in a file with `hostCount` hosts. Names parse to host numbers.
 * @param customNames names accepted in addition to n1 … nN, in host order
 */
export function createHostSchemas(hostCount: number, customNames: readonly string[] = []) {
  const allowedNames = describeHostNames(hostCount, customNames);
  // Reports call a host of the store `node 3`. Where hosts have other names, a bare number would be ambiguous.
  const parseNumber = (input: unknown): number | undefined =>
    customNames.length === 0 ? parsePrintedName(input) : parseDefaultName(input);
  const host = scalar<number>(
    (input) => {
      const number = parseCustomName(input, customNames) ?? parseNumber(input);
      return number !== undefined && number <= hostCount ? number : undefined;
    },
    {
      allowed: allowedNames,
      words: customNames,
      advise: (input) => {
        if (parseRank(input) !== undefined && typeof input === 'string')
          return `for a replica of the key k, write { replicas-of: k, ranks: ${input} }`;
        const number = customNames.length === 0 ? parseNumber(input) : undefined;
        return number === undefined ? undefined : `for that host, write cluster: { nodes: ${number} }`;
      },
      json: {
        anyOf: [
          { type: 'string', pattern: '^([a-z][a-z0-9_-]*|node [0-9]*)[0-9]$' },
          { type: 'integer', minimum: 1 },
        ],
      },
    },
  );
  const hostList = withCheck(
    listOf(host, `a list of hosts, each ${allowedNames}`, 1),
    (hosts, reportError) => {
      hosts.forEach((hostNumber, index) => {
        if (hosts.indexOf(hostNumber) < index)
          reportError([index], `n${hostNumber} is listed twice`, 'each host once');
      });
    },
  );
  const singleHost = v.pipe(
    host,
    v.transform((hostNumber) => [hostNumber]),
  );
  const randomHosts = objectOf({
    random: required(integer(1, hostCount), 'number of hosts to choose at random'),
  });
  const fixedOptions = [singleHost, hostList, allHosts, oneRandomHost, randomHosts];
  const chooseFixedOption = (input: unknown) => {
    if (Array.isArray(input)) return hostList;
    if (input === 'all') return allHosts;
    if (input === 'random') return oneRandomHost;
    return isMap(input) ? randomHosts : singleHost;
  };
  /** Hosts that are fixed before the run begins. That includes random ones, which the seed decides. */
  const fixedHosts = choice(
    `${allowedNames}, a list of hosts, all, random or { random: count }`,
    fixedOptions,
    chooseFixedOption,
  );
  /** Also hosts that are selected during the run. Help omits `chosen-by`, which only generated files need. */
  const anyHosts = choice(
    `${allowedNames}, a list of hosts, all, leader, random, { random: count }, { replicas-of: key, ranks: […] } or { bystander-of: key }`,
    [...fixedOptions, leadingHost, replicasOfKey, bystanderOfKey, chosenByAct],
    (input) => {
      if (input === 'leader') return leadingHost;
      if (!isMap(input)) return chooseFixedOption(input);
      if ('bystander-of' in input) return bystanderOfKey;
      if ('chosen-by' in input) return chosenByAct;
      return 'random' in input ? randomHosts : replicasOfKey;
    },
  );
  return { host, hostList, fixedHosts, anyHosts };
}

export type HostSchemas = ReturnType<typeof createHostSchemas>;
/** Hosts that are known before the run: a list of numbers, `all`, or a random count. */
export type FixedHosts = v.InferOutput<HostSchemas['fixedHosts']>;
/** `FixedHosts`, or a selector that is resolved during the run. */
export type AnyHosts = v.InferOutput<HostSchemas['anyHosts']>;

function describeHostNames(hostCount: number, customNames: readonly string[]): string {
  if (customNames.length === 0) return hostCount === 1 ? 'n1, the only host' : `a host, n1 to n${hostCount}`;
  // Maelstrom programs number their nodes from 0.
  if (customNames.includes('n0')) return `a node, n0 to n${hostCount - 1}`;
  return `a host: ${customNames.join(', ')}`;
}

/** Parses a name such as `n3` to its host number. */
function parseDefaultName(input: unknown): number | undefined {
  return typeof input === 'string' && /^n[1-9]\d{0,5}$/.test(input) ? Number(input.slice(1)) : undefined;
}

/** Also accepts `3` and `node 3`. */
function parsePrintedName(input: unknown): number | undefined {
  if (typeof input === 'number') return parseDefaultName(`n${input}`);
  return typeof input === 'string' ? parseDefaultName(input.replace(/^node /, 'n')) : undefined;
}

function parseCustomName(input: unknown, names: readonly string[]): number | undefined {
  const index = typeof input === 'string' ? names.indexOf(input) : -1;
  return index === -1 ? undefined : index + 1;
}
