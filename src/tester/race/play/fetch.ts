/** Sends one HTTP request in a session, from the host of a client. */

import { LIMITS } from '../../../base/lib/limits.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { TOO_LONG } from '../../services/node/http/store-routes.ts';
import type { Header } from '../../services/traffic/exchange.ts';
import { type HttpMessage, parseMessage } from './http-message.ts';
import type { Session } from './session.ts';

const TIMEOUT_MS = 10_000;

export interface Reply extends HttpMessage {
  /** 0 if there is no whole response. */
  readonly status: number;
}

/** Returns the first host that a URL may lead to. A local name stands for the service with that port. */
export function findServer({ hosts }: Scenario, { hostname, port }: URL): number | undefined {
  const isLocal = hostname === 'localhost' || hostname === '127.0.0.1';
  return hosts.find(({ process: plan }) =>
    isLocal
      ? plan?.port === Number(port || 80)
      : [plan?.service, ...(plan?.aliases ?? [])].some((name) => name?.toLowerCase() === hostname),
  )?.number;
}

/** @param line a method and a path */
export function formatRequest(
  line: string,
  host: string,
  headers: readonly Header[] = [],
  body: Buffer = Buffer.of(),
): string {
  const length = line.startsWith('GET ') ? [] : [['content-length', body.length]];
  const all = [
    ['host', host],
    ['accept', 'application/json, */*'],
    ['user-agent', 'node'],
    ['connection', 'close'],
    ...headers,
    ...length,
  ];
  return [
    `${line} HTTP/1.1`,
    ...all.map((header) => header.join(': ').replaceAll(/[^ -~]/g, '')),
    '',
    body.toString('latin1'),
  ].join('\r\n');
}

/** @param bytes by default, those of a GET */
export function fetchInSession(
  session: Session,
  url: URL,
  bytes = formatRequest(`GET ${url.pathname}${url.search}`, url.host),
  server = findServer(session.scenario, url),
): Reply {
  const client = session.scenario.hosts.find(({ process }) => process?.role === 'client')?.number;
  if (client === undefined || server === undefined) return { ...parseMessage(''), status: 0 };
  const socket = session.connect(client, server, Number(url.port || 80));
  const isWhole = (): boolean => {
    const [exchange] = session.connections.get(socket.key ?? '')?.decoder.exchanges ?? [];
    return exchange?.result !== undefined && !exchange.isPartial;
  };
  socket.write(bytes);
  const hasAll = (): boolean =>
    socket.received.length >= (session.connections.get(socket.key ?? '')?.written.server ?? 0);
  const isTooLong = (): boolean => socket.received.length > LIMITS.response;
  const message = parseMessage(
    session.playUntil(() => socket.hasEnded || isTooLong() || (isWhole() && hasAll()), TIMEOUT_MS)
      ? socket.received
      : '',
    Infinity,
  );
  if (isTooLong())
    throw new CustomProtocolError(`${bytes.split(' HTTP/', 1)} to ${url.host} gets ${TOO_LONG.error}`);
  return { ...message, status: Number(message.firstLine.split(' ')[1]) || 0 };
}
