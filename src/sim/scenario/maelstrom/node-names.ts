/**
 * Returns the Maelstrom node name of a host. Maelstrom counts nodes from n0, while hosts count from 1. So
 * that most numbers agree, host 1 runs n1, host 2 runs n2, and the last host runs n0.
 * @param nodeCount the number of hosts that run the program, excluding Maelstrom's services
 */
export function getNodeName(host: number, nodeCount: number): string {
  return `n${host % nodeCount}`;
}

/** Returns all node names, from n0 up. */
export function listNodeNames(nodeCount: number): readonly string[] {
  return Array.from({ length: nodeCount }, (_, number) => `n${number}`);
}

/** The inverse of `getNodeName`. Returns undefined if no node has this name. */
export function findHost(name: string, nodeCount: number): number | undefined {
  const [, digits] = /^n(0|[1-9]\d{0,8})$/.exec(name) ?? [];
  if (digits === undefined) return undefined;
  const number = Number(digits);
  if (number >= nodeCount) return undefined;
  return number === 0 ? nodeCount : number;
}
