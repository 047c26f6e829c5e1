/**
 * Returns the Maelstrom node name of a host. Hosts count from 1. So that most numbers agree if nodes count from
 * n0, host 1 runs n1, host 2 runs n2, and the last host runs n0.
 * @param nodeCount the number of hosts that run the program, excluding Maelstrom's services
 * @param firstNode 0 if nodes count from n0, or 1
 */
export function getNodeName(host: number, nodeCount: number, firstNode = 0): string {
  return `n${firstNode === 0 ? host % nodeCount : host}`;
}

/** Returns all node names, from the first up. */
export function listNodeNames(nodeCount: number, firstNode = 0): readonly string[] {
  return Array.from({ length: nodeCount }, (_, index) => `n${firstNode + index}`);
}

/** The inverse of `getNodeName`. Returns undefined if no node has this name. */
export function findHost(name: string, nodeCount: number, firstNode = 0): number | undefined {
  const [, digits] = /^n(0|[1-9]\d{0,8})$/.exec(name) ?? [];
  if (digits === undefined) return undefined;
  const number = Number(digits);
  if (number < firstNode || number >= firstNode + nodeCount) return undefined;
  return number === 0 ? nodeCount : number;
}
