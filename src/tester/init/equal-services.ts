/** Finds the services that may be the nodes of a replicated store. */
import { type Application, type Draft, hasName, listVariables } from './draft.ts';

export interface EqualServices {
  readonly names: readonly string[];
  /** The other services that listen. One of them may be the router for clients. */
  readonly others: readonly string[];
  /** Whether some names differ only in a number or a last letter. Unrelated services can share a program too. */
  readonly areNumbered: boolean;
  /** Whether two of them name each other in their commands or variables. */
  readonly knowEachOther: boolean;
}

/** Returns the largest group of hosts that run one program. Copies of a backend keep their data in a database instead. */
export function findEqualServices({
  applications,
  servers,
  isCluster = false,
}: Draft): EqualServices | undefined {
  if (servers.length > 0) return undefined;
  const own = applications.filter(({ isOwn, isJob }) => isOwn && !isJob);
  const withPort = own.filter(({ port }) => port !== undefined);
  // The nodes of a cluster may speak only UDP.
  const listening = isCluster && withPort.length === 0 ? own : withPort;
  const groups = [getStem, getProgram].flatMap((getKey) =>
    listening.map((one) =>
      listening.filter((other) => other.cwd === one.cwd && getKey(other) === getKey(one)),
    ),
  );
  const [largest = []] = groups.sort((a, b) => countHosts(b) - countHosts(a));
  const group = isCluster && countHosts(largest) < 2 ? listening : largest;
  if (countHosts(group) < 2) return undefined;
  return {
    names: group.map(({ name }) => name),
    others: listening.filter((one) => !group.includes(one)).map(({ name }) => name),
    areNumbered: isCluster || new Set(group.map(getStem)).size < countHosts(group),
    knowEachOther:
      isCluster ||
      group.some((one) =>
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
    .replace(/^sh -c 'cd \S+ && exec /, '')
    .replace(/ -(?![mcu] |jar ).*/s, '')
    .replaceAll(` ${name} `, ' ')
    .replace(/\d+/g, '');
}

function mentions(one: Application, other: Application): boolean {
  const words = [one.command, ...listVariables(one).values()].join(' ').split(/[^\w.-]+/);
  return words.some((word) => hasName(other, word) || word === other.address);
}
