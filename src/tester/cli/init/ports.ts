/** The `port` of a service: a number, or a text such as `800${index}` if its hosts differ. */
export type Port = number | string;

/** The services that get the operations, with their ports if these are known. */
export type ClientPorts = ReadonlyMap<string, Port | undefined>;

/** @param index of the host in its service, from 0 */
export function resolvePort(port: Port, index: number): number {
  return Number(`${port}`.replace(/\$\{index([+-]\d+)?\}/g, (_, sum = 0) => `${index + 1 + Number(sum)}`));
}

/** Returns the values of `port` that fit all hosts of a service, given the ports of each. The stated one comes first. */
export function listCommonPorts(hosts: readonly (readonly number[])[], stated?: Port): readonly Port[] {
  const fits = (port: Port): boolean => hosts.every((own, index) => own.includes(resolvePort(port, index)));
  const from = (first: number): string => `\${index${first > 1 ? '+' : ''}${first - 1 || ''}}`;
  const ports = (hosts[0] ?? [])
    .toSorted((a, b) => a - b)
    .flatMap((port) => {
      const digits = [...`${port}`];
      const own = stated !== undefined && resolvePort(stated, 0) === port ? [stated] : [];
      const counted = digits.map((digit, at) => digits.with(at, from(Number(digit))).join(''));
      return [...own, port, ...counted, from(port)].find(fits) ?? [];
    });
  return [...new Set(ports)].sort((a, b) => Number(b === stated) - Number(a === stated));
}
