import { send } from '../../../cluster/server/clients.ts';
import { ProbedCluster } from '../probed-cluster.ts';

/** The options of the part `scale`. `--help` explains them. */
export interface ScalePlan {
  readonly parts: readonly string[];
  readonly keyCounts: readonly number[];
  readonly rounds: number;
  readonly clients: number;
  readonly requests: number;
  readonly lastingMs: number;
  readonly largestKeyCount: number;
  readonly tombstoneCount: number;
}

export interface Build {
  readonly name: string;
  /** Its `application.cjs`. */
  readonly program: string;
}

/** The name of the build of this checkout. */
export const OURS = 'orrery';
export const NODES = 3;
/** The size of the cluster with which the large ones are compared. */
export const FEW_KEYS = 1_000;

export function openCluster({ program }: Build, nodeCount = NODES): Promise<ProbedCluster> {
  return ProbedCluster.open(program, nodeCount, 'gc-probe.ts');
}

/** Sends a request to the first node, and returns the body of the response. @throws unless it succeeds */
export async function request(
  cluster: ProbedCluster,
  method: string,
  path: string,
  body?: string,
): Promise<string> {
  const reply = await send(method, `http://${cluster.getAddress(0)}${path}`, body);
  if (reply.status < 200 || reply.status > 299)
    throw new Error(`${method} ${path}: ${reply.status} ${reply.body}`);
  return reply.body;
}

/** Yields the number of keys on each page of a listing. @param path with a query */
export async function* countListedKeys(cluster: ProbedCluster, path: string): AsyncGenerator<number> {
  for (let query = ''; ;) {
    const page = JSON.parse(await request(cluster, 'GET', path + query)) as {
      keys?: unknown[];
      entries?: unknown[];
      cursor?: string | null;
    };
    yield (page.keys ?? page.entries ?? []).length;
    if (typeof page.cursor !== 'string') return;
    query = `&cursor=${encodeURIComponent(page.cursor)}`;
  }
}
