import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { application, temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { writeCertificate } from './certificate.ts';
import { createSecureAgent, send } from './clients.ts';
import { Running } from './running.ts';

/** Up to four nodes without a controller, which a test starts one by one. Each has a port and a data folder, by its index. */
export async function openManualCluster(
  t: ExecutionContext,
  { operationTimeoutMs = 5_000, hasTls = false, token = '' } = {},
) {
  const folder = temporaryFolder(t);
  const tls = hasTls ? writeCertificate(temporaryFolder(t)) : undefined;
  const tlsFlags = tls ? ['--tls-cert', tls.cert, '--tls-key', tls.key, '--tls-ca', tls.cert] : [];
  const ca = tls && readFileSync(tls.cert);
  const agent = ca && createSecureAgent(ca);
  const accessFlags = [...tlsFlags, ...(token ? ['--token', token] : [])];
  const authorization = token ? { authorization: `Bearer ${token}` } : {};
  const port = await freePorts(4);
  const address = (index: number) => `127.0.0.1:${port + index}`;
  const data = (index: number) => join(folder, `n${index}`);
  const serveProgram = async (program: string, index: number, ...moreFlags: string[]) => {
    const flags = [
      '--listen',
      address(index),
      '--data',
      data(index),
      '--operation-timeout-ms',
      String(operationTimeoutMs),
    ];
    const node = new Running(['serve', ...flags, ...accessFlags, ...moreFlags], {}, program);
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
    return node;
  };
  const serve = (index: number, ...moreFlags: string[]) => serveProgram(application, index, ...moreFlags);
  const sendTo = (
    index: number,
    method: string,
    path: string,
    body?: string,
    headers?: Record<string, string>,
  ) =>
    send(
      method,
      `${hasTls ? 'https' : 'http'}://${address(index)}${path}`,
      body,
      { ...authorization, ...headers },
      agent,
    );
  const get = (index: number, path: string) => sendTo(index, 'GET', path);
  const put = (index: number, key: string, value = '1') =>
    sendTo(index, 'PUT', `/kv/${key}?timeout_ms=9000`, `{"value":${value}}`);
  const waitForOwners = (index: number, count: number) =>
    until(`${count} owners`, async () => {
      const { pending, members } = JSON.parse((await get(index, '/ring')).body) as Record<string, unknown[]>;
      return pending === null && members?.length === count ? true : undefined;
    });
  const wipe = (index: number) => rmSync(data(index), { recursive: true });
  return { address, data, serve, serveProgram, ca, accessFlags, sendTo, get, put, waitForOwners, wipe };
}
