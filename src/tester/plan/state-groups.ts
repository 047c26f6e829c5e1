import { joinWithAnd } from '../../base/lib/words.ts';
import type { ServiceHost } from './services.ts';

/**
 * Returns the hosts whose `state` must be equal, by the name of their service. Services of one host each count as one
 * cluster if their names differ only in a final number, as node1, node2 and node3 do. So do the remaining ones, such as a primary
 * and a replica, if they have the same `state`.
 */
export function groupStateHosts(hosts: readonly ServiceHost[]): ReadonlyMap<string, readonly number[]> {
  const services = hosts.map(({ process }) => (process?.state === undefined ? undefined : process.service));
  const names = [...new Set(services)].filter((name) => name !== undefined);
  const singles = names.filter((name) => services.indexOf(name) === services.lastIndexOf(name));
  const listNamesakes = (name: string): readonly string[] =>
    singles.filter((other) => other.replace(/\d+$/, '') === name.replace(/\d+$/, ''));
  const others = singles.filter((name) => listNamesakes(name).length === 1);
  const getCommand = (name: string): string => JSON.stringify(hosts[services.indexOf(name)]?.process?.state);
  const listAlike = (name: string): readonly string[] =>
    others.filter((other) => getCommand(other) === getCommand(name));
  return new Map(
    names.map((name) => {
      const group = others.includes(name)
        ? listAlike(name)
        : singles.includes(name)
          ? listNamesakes(name)
          : [name];
      const numbers = services.flatMap((service, index) =>
        service && group.includes(service) ? index + 1 : [],
      );
      return [joinWithAnd(group), numbers];
    }),
  );
}
