/** Reads 1 000 small keys from five nodes with round trips of 20 ms, beside the last release. */
import { setTimeout as sleep } from 'node:timers/promises';
import { application } from '../../cli/application.ts';
import { buildReleased, RELEASED_VERSION } from '../../cli/build-released.ts';
import { openLinkedCluster } from '../../cluster/server/linked-cluster.ts';

const KEYS = Array.from({ length: 1_000 }, (_, index) => `k${(index * 7) % 1_000}`);
const PATH = `/kv?key=${KEYS.join('&key=')}`;
/** A frozen node is thawed after each read, so that every read meets it before it is suspected. */
const STATES = [
  { name: 'healthy', rounds: 31, frozen: [], killed: [] },
  { name: 'one node frozen', rounds: 15, frozen: [1], killed: [] },
  { name: 'four nodes frozen', rounds: 1, frozen: [1, 2, 3, 4], killed: [] },
  { name: 'two nodes down', rounds: 3, frozen: [], killed: [1, 2] },
  { name: 'no quorum', rounds: 3, frozen: [], killed: [3, 4] },
];
const RECOVERY_MS = 10_000;

async function open(program: string) {
  const cluster = await openLinkedCluster(Array(5).fill(program));
  for (const key of KEYS) await cluster.succeed('PUT', `/kv/${key}`, key);
  cluster.network.delayMs = 10;
  return cluster;
}

/** Yields a line for each state of the clusters, with the median times. */
export async function* compareReadsOfManyKeys(): AsyncGenerator<string> {
  const clusters = [await open(buildReleased()), await open(application)];
  for (const { name, rounds, frozen, killed } of STATES) {
    const bodies = new Set<string>();
    const sides = clusters.map((cluster) => ({ ...cluster, times: [] as number[] }));
    const read = async ({ nodes, call, times }: (typeof sides)[number]) => {
      for (const index of killed) await nodes[index]?.stop('SIGKILL');
      for (const index of frozen) nodes[index]?.process.kill('SIGSTOP');
      const startedAt = performance.now();
      bodies.add((await call('GET', PATH)).body);
      times.push(performance.now() - startedAt);
      for (const index of frozen) nodes[index]?.process.kill('SIGCONT');
      if (frozen.length > 0) await sleep(RECOVERY_MS / rounds);
    };
    for (let round = 0; round < rounds; round += 1) for (const side of sides) await read(side);
    const [old = 0, ours = 0] = sides.map(({ times }) => times.sort((a, b) => a - b)[rounds >> 1]);
    const found = [...bodies].map((body) => body.split('"found":true').length - 1).join(' or ');
    yield `${name}: ${ours.toFixed(0)} ms, ${(ours / old).toFixed(2)} times ${RELEASED_VERSION}; ${found} keys found; responses ${bodies.size === 1 ? 'are equal' : 'DIFFER'}\n`;
  }
  for (const { close } of clusters) await close();
}
