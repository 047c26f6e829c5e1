/** Finds the services that may be the nodes of a replicated store. */
import { type Application, type Draft, hasName, listVariables } from './draft.ts';

export interface EqualServices {
  readonly names: readonly string[];
  /** Whether some names differ only in a number or a last letter. Unrelated services can share a program too. */
  readonly areNumbered: boolean;
  /** Whether two of them name each other in their commands or variables. */
  readonly knowEachOther: boolean;
}

/** Returns the largest group of hosts that run one program. Copies of a backend keep their data in a database instead. */
export function findEqualServices({ applications, servers }: Draft): EqualServices | undefined {
  if (servers.length > 0) return undefined;
  const listening = applications.filter(({ isOwn, isJob, port }) => isOwn && !isJob && port !== undefined);
  const groups = [getStem, getProgram].flatMap((getKey) =>
    listening.map((one) =>
      listening.filter((other) => other.cwd === one.cwd && getKey(other) === getKey(one)),
    ),
  );
  const [group = []] = groups.sort((a, b) => countHosts(b) - countHosts(a));
  if (countHosts(group) < 2) return undefined;
  return {
    names: group.map(({ name }) => name),
    areNumbered: new Set(group.map(getStem)).size < countHosts(group),
    knowEachOther: group.some((one) =>
      group.some((other) => other !== one && mentions(one, other) && mentions(other, one)),
    ),
  };
}

function countHosts(group: readonly Application[]): number {
  return group.reduce((sum, { hosts = 1 }) => sum + hosts, 0);
}

/** Returns `node` for `node1`, `node-2` and `node_c`. */
function getStem({ name }: Application): string {
  return name.replace(/[-_]?\d+|[-_][a-z]$/g, '');
}

/** Returns the command without its options, numbers and the service's own name. */
function getProgram({ command, name }: Application): string {
  return command
    .replace(/ -(?![mcu] |jar ).*/s, '')
    .replaceAll(` ${name} `, ' ')
    .replace(/\d+/g, '');
}

function mentions(one: Application, other: Application): boolean {
  const words = [one.command, ...listVariables(one).values()].join(' ').split(/[^\w.-]+/);
  return words.some((word) => hasName(other, word));
}
