/** What stands in for the well-known images. No image is ever run. */

import { SERVER_PORTS } from '../../scenario/processes.ts';
import type { ServerName } from '../plan/services.ts';
import type { Container } from './container.ts';
import type { Application } from './draft.ts';
import { isInstalled } from './shell-line.ts';

/** A program of this machine that stands in for an image. */
export type InstalledProgram = Pick<Application, 'isOwn' | 'command' | 'port'> & Partial<Application>;

const SERVER_IMAGES: readonly (readonly [RegExp, ServerName])[] = [
  [/^(postgres|postgresql|postgis|pgvector|timescaledb(-ha)?)$/, 'postgres'],
  [/^(mysql|mysql-server|mariadb|percona|percona-server)$/, 'mysql'],
  [/^(mongo|mongodb|mongodb-community-server)$/, 'mongodb'],
  [/^(redis|redis-stack|redis-stack-server|redismod|valkey|keydb)$/, 'redis'],
];

/** Servers that run without a configuration. */
const COMMAND_IMAGES: Readonly<Record<string, { readonly command: string; readonly port: number }>> = {
  memcached: { command: 'memcached', port: 11_211 },
  nats: { command: 'nats-server', port: 4222 },
  etcd: {
    command: 'etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://0.0.0.0:2379',
    port: 2379,
  },
};

const TOOL_IMAGE =
  /admin|-(express|commander|ui|exporter)$|insight|^(grafana|prometheus|kibana|portainer.*|watchtower)$/;

/** Returns `postgres` for `docker.io/library/postgres:16`. */
export function getImageName(image: string): string {
  return image.replace(/@.*/, '').replace(/.*\//, '').replace(/:.*/, '');
}

export function findServerKind(image: string): ServerName | undefined {
  return SERVER_IMAGES.find(([pattern]) => pattern.test(getImageName(image)))?.[1];
}

export function findImageCommand({ image, command }: Container): InstalledProgram | undefined {
  const known = Object.entries(COMMAND_IMAGES).find(([name]) => name === getImageName(image))?.[1];
  const args = command.replace(/^[^-]\S* ?/, '');
  return known && { isOwn: false, port: known.port, command: `${known.command} ${args}`.trim() };
}

/** Returns the installed server for a node of a cluster that is made of stock images, with the image's arguments. */
export function findStockCommand({
  image,
  entrypoint,
  command,
  port,
}: Container): InstalledProgram | undefined {
  const name = getImageName(image);
  const isRedis = findServerKind(image) === 'redis';
  const program = [`${name}-server`, `${name}d`, name].find(isInstalled);
  if (program === undefined || TOOL_IMAGE.test(name) || isProxy(image) || (findServerKind(image) && !isRedis))
    return undefined;
  const line = `${entrypoint} ${command}`.trim().replace(/^\/\S*bin\//, '');
  const hasProgram = isInstalled(line.split(' ')[0] ?? '');
  const usualPort = isRedis ? SERVER_PORTS.redis : COMMAND_IMAGES[name]?.port;
  const isServer = !hasProgram || line.includes(program);
  return {
    isOwn: true,
    command: hasProgram ? line : `${program} ${line}`.trim(),
    port: port ?? (isServer ? usualPort : undefined),
  };
}

export function isProxy(image: string): boolean {
  return /^(nginx.*|traefik|caddy|haproxy|httpd)$/.test(getImageName(image));
}

/** Says why an image is not run, and what to put in its place. */
export function explainImage({ image, port, command }: Container): string {
  const name = getImageName(image);
  if (TOOL_IMAGE.test(name)) return `${name} is a tool for people`;
  if (isProxy(image)) return `${name} is a proxy, and a client can call the services behind it`;
  const fields = `{ command: ...${port === undefined ? '' : `, port: ${port}`} }`;
  return `Orrery runs no image. If it is needed, install ${name || 'it'}${command && ` (it runs ${command})`} or write a stub, and add it with ${fields}`;
}
