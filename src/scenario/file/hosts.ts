import * as v from 'valibot';
import { allHosts, bystanderOfKey, chosenByAct, oneRandomHost, replicasOfKey } from './host-selectors.ts';
import { integer } from './scalars.ts';
import { choice, described, listOf, objectOf, scalar } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

/** The ways to name hosts of a group of `nodes`: n1 … nN. @param customNames further names of the hosts, in order */
export function hostSchemas(nodes: number, customNames: readonly string[] = []) {
  const defaultNames = nodes === 1 ? 'n1, the only host' : `a host, n1 to n${nodes}`;
  const allowedNames =
    customNames.length === 0
      ? defaultNames
      : customNames.includes('n0')
        ? `a node, n0 to n${nodes - 1}`
        : `a host: ${customNames.join(', ')}`;
  const host = scalar<number>((input) => readName(input, customNames) ?? readHost(input, nodes), {
    allowed: allowedNames,
    json: { type: 'string', pattern: '^[a-z][a-z-]*(0|[1-9][0-9]*)$' },
  });
  const hostList = withCheck(
    listOf(host, `a list of hosts, each ${allowedNames}`, 1),
    (hosts, reportMistake) => {
      hosts.forEach((number, index) => {
        if (hosts.indexOf(number) < index)
          reportMistake([index], `n${number} is named again`, 'each host once');
      });
    },
  );
  const singleHost = v.pipe(
    host,
    v.transform((number) => [number]),
  );
  const randomHosts = objectOf({
    random: described(integer(1, nodes), 'number of hosts, drawn from the seed'),
  });
  /** Hosts that are known before the run. */
  const fixedHosts = choice(
    `${allowedNames}, a list of hosts, all, random or { random: count }`,
    [singleHost, hostList, allHosts, oneRandomHost, randomHosts],
    (input) => {
      if (Array.isArray(input)) return hostList;
      if (input === 'all') return allHosts;
      if (input === 'random') return oneRandomHost;
      return isMap(input) ? randomHosts : singleHost;
    },
  );
  /** Hosts that may be chosen during the run. */
  const anyHosts = choice(
    `${allowedNames}, a list of hosts, all, random, { random: count }, { replicas-of: key, ranks: […] } or { bystander-of: key }`,
    [singleHost, hostList, allHosts, oneRandomHost, randomHosts, replicasOfKey, bystanderOfKey, chosenByAct],
    (input) => {
      if (Array.isArray(input)) return hostList;
      if (input === 'all') return allHosts;
      if (input === 'random') return oneRandomHost;
      if (!isMap(input)) return singleHost;
      if ('bystander-of' in input) return bystanderOfKey;
      if ('chosen-by' in input) return chosenByAct;
      return 'random' in input ? randomHosts : replicasOfKey;
    },
  );
  return { host, hostList, fixedHosts, anyHosts };
}

export type HostSchemas = ReturnType<typeof hostSchemas>;
/** Hosts as in a file: by name, or how to choose them. */
export type FixedHosts = v.InferOutput<HostSchemas['fixedHosts']>;
export type AnyHosts = v.InferOutput<HostSchemas['anyHosts']>;

function readHost(input: unknown, nodes: number): number | undefined {
  const number = typeof input === 'string' && /^n[1-9]\d{0,5}$/.test(input) ? Number(input.slice(1)) : 0;
  return number >= 1 && number <= nodes ? number : undefined;
}

function readName(input: unknown, names: readonly string[]): number | undefined {
  const index = typeof input === 'string' ? names.indexOf(input) : -1;
  return index === -1 ? undefined : index + 1;
}

function isMap(input: unknown): input is object {
  return typeof input === 'object' && input !== null && !Array.isArray(input);
}
