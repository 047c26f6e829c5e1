/** What three members of etcd cost for each second and for each operation: simulated, and as real processes on loopback. */
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../store/server/running.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { startCounted } from './counted-command.ts';
import type { Figure } from './measure.ts';

const [SECONDS, OPERATIONS, THINK_MS] = [30, 1500, 30];
const MEMBERS = [0, 1, 2];
const START_MS = 10_000;

/** The CPU seconds that `SECONDS` take without a load, and with `OPERATIONS`. They include the clients. */
type Costs = readonly [idle: number, loaded: number];

export async function benchEtcdCost(): Promise<readonly Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    const costs = { native: await measureNative(folder), simulated: await measureSimulated(folder) };
    return Object.entries(costs).flatMap(([name, [idle, loaded]]) => [
      { what: `etcd, ${name}: CPU time of an idle second`, value: (1000 * idle) / SECONDS, unit: 'ms' },
      {
        what: `etcd, ${name}: CPU time of an operation`,
        value: (1000 * (loaded - idle)) / OPERATIONS,
        unit: 'ms',
      },
    ]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function formatCommand(name: string, client: string, peer: string, peers: string): string {
  return `etcd --name ${name} --data-dir data --initial-cluster ${peers} --listen-client-urls http://${client} --advertise-client-urls http://${client} --listen-peer-urls http://${peer} --initial-advertise-peer-urls http://${peer}`;
}

async function measureSimulated(folder: string): Promise<Costs> {
  copyFileSync(join(repositoryRoot, 'testcases/databases/rounds/etcd.js'), join(folder, 'etcd.js'));
  const command = formatCommand(
    `\${host}`,
    `\${address}:2379`,
    `\${address}:2380`,
    `\${peers:{host}=http://{address}:2380}`,
  );
  const measure = async (seconds: number, operations: number): Promise<number> => {
    const scenario = {
      services: { etcd: { command, hosts: MEMBERS.length, port: 2379, ready: { path: '/health' } } },
      workload: { adapter: 'etcd.js', clients: MEMBERS.length, operations, think: THINK_MS, timeout: 2000 },
      end: 1000 * seconds,
      expect: { 'one-outcome': 'holds' },
    };
    writeFileSync(join(folder, 'etcd.yaml'), JSON.stringify(scenario));
    const lines: string[] = [];
    // A sweep writes no trace, and runs its first seed twice.
    const { ended, readSeconds } = startCounted(
      folder,
      [join(repositoryRoot, 'Application'), 'sweep', 'etcd.yaml', '--seeds', '1'],
      (line) => lines.push(line),
    );
    await ended;
    if (!lines.some((line) => line.includes('passed:'))) throw new Error(lines.join('\n'));
    return readSeconds() / 2;
  };
  const start = await measure(1, MEMBERS.length);
  return [
    (await measure(1 + SECONDS, MEMBERS.length)) - start,
    (await measure(1 + SECONDS, OPERATIONS)) - start,
  ];
}

async function measureNative(folder: string): Promise<Costs> {
  const port = await freePorts(2 * MEMBERS.length);
  const toAddress = (offset: number): string => `127.0.0.1:${port + offset}`;
  const peers = MEMBERS.map((member) => `m${member}=http://${toAddress(2 * member + 1)}`).join(',');
  const servers = MEMBERS.map((member) => {
    const command = formatCommand(`m${member}`, toAddress(2 * member), toAddress(2 * member + 1), peers);
    // Each has one processor, as under the tracer.
    return startCounted(
      mkdtempSync(join(folder, 'member')),
      ['env', 'GOMAXPROCS=1', ...command.split(' ')],
      () => {},
    );
  });
  const readSeconds = (): number => {
    const { user, system } = process.cpuUsage();
    return servers.reduce((sum, server) => sum + server.readSeconds(), (user + system) / 1e6);
  };
  const measure = async (operations: number): Promise<number> => {
    const before = readSeconds();
    const clients = MEMBERS.map(async (member) => {
      for (let count = 0; count < operations / MEMBERS.length; count += 1) {
        const [verb, fields] = count % 2 === 0 ? ['put', { value: btoa(`v${count}`) }] : ['range', {}];
        const body = JSON.stringify({ key: btoa(`k${count % 3}`), ...fields });
        const response = await fetch(`http://${toAddress(2 * member)}/v3/kv/${verb}`, {
          method: 'POST',
          body,
        });
        const text = await response.text();
        if (!response.ok) throw new Error(text);
        await sleep(THINK_MS);
      }
    });
    await Promise.all([...clients, sleep(1000 * SECONDS)]);
    return readSeconds() - before;
  };
  try {
    await sleep(START_MS);
    return [await measure(0), await measure(OPERATIONS)];
  } finally {
    for (const { stop } of servers) stop();
    await Promise.all(servers.map(({ ended }) => ended));
  }
}
