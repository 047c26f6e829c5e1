import type { ServerState } from './command.ts';

/** Formats the reply to Redis's INFO command, with only the fields that client libraries check on startup. */
export function formatInfo(server: ServerState, requestedSections: readonly string[]): string {
  const { keyspace, clients, startedAt } = server;
  const sections: Readonly<Record<string, Readonly<Record<string, string | number>>>> = {
    Server: {
      redis_version: VERSION,
      redis_mode: 'standalone',
      uptime_in_seconds: Math.floor((keyspace.clock.now - startedAt) / 1000),
    },
    Clients: { connected_clients: clients.size },
    Persistence: { loading: 0 },
    Replication: { role: 'master', connected_slaves: 0 },
    Cluster: { cluster_enabled: 0 },
    Keyspace: Object.fromEntries(
      keyspace.databases
        .filter(({ size }) => size > 0)
        .map(({ index, size, expiringSize }) => [
          `db${index}`,
          `keys=${size},expires=${expiringSize},avg_ttl=0`,
        ]),
    ),
  };
  const names = requestedSections.map((name) => name.toLowerCase());
  const includesAll = names.length === 0 || names.some((name) => /^(all|default|everything)$/.test(name));
  return Object.entries(sections)
    .filter(([name]) => includesAll || names.includes(name.toLowerCase()))
    .map(([name, fields]) => `# ${name}\r\n${formatFields(fields)}`)
    .join('\r\n');
}

function formatFields(fields: Readonly<Record<string, string | number>>): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name}:${value}\r\n`)
    .join('');
}

/** The release of Redis whose commands and replies are simulated. */
export const VERSION = '7.2.0';
