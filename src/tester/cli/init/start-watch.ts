import { LIMITS } from '../../../base/lib/limits.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { SocketEvent, SocketObserver } from '../../../sim/trace/socket-event.ts';
import { ResponseLimitError } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { Login, ObservedConnection } from '../../init/observed-start.ts';
import { TOO_LONG } from '../../services/node/http/store-routes.ts';
import { ConnectionFollower } from '../../services/traffic/connection-follower.ts';

interface Connection extends Pick<ObservedConnection, 'client' | 'server' | 'port'> {
  readonly follower: ConnectionFollower<number>;
  isRefused: boolean;
  /** What the server may still send. Only the response to our own client has a limit. */
  allowedBytes: number;
}

/** Collects what the services of a scenario do on the network. */
export class StartWatch implements SocketObserver {
  readonly findsOrigins = false;
  /** By service. */
  readonly ports = new Map<string, readonly number[]>();
  readonly #hostPorts = new Map<number, readonly number[]>();
  readonly unknownNames = new Set<string>();
  readonly #scenario: Scenario;
  readonly #connections = new Map<string, Connection>();

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  getService(host: number): string {
    return this.#scenario.hosts[host - 1]?.process?.service ?? '';
  }

  readonly onListen = (host: number, port: number): void => {
    const service = this.getService(host);
    this.ports.set(service, [...(this.ports.get(service) ?? []), port]);
    this.#hostPorts.set(host, [...(this.#hostPorts.get(host) ?? []), port]);
  };

  /** Returns the ports of each host of a service. */
  listPorts(service: string): readonly (readonly number[])[] {
    const hosts = this.#scenario.hosts.filter(({ process }) => process?.service === service);
    return hosts.map(({ number }) => this.#hostPorts.get(number) ?? []);
  }

  readonly onUnknownName = (name: string): void => {
    this.unknownNames.add(name.toLowerCase());
  };

  record(event: SocketEvent): void {
    if (event.kind === 'exit') return;
    if (event.kind === 'connect')
      this.#connections.set(event.connection, {
        client: this.getService(event.host),
        server: this.getService(event.server),
        port: event.port,
        follower: new ConnectionFollower(event.connection, 'history'),
        isRefused: false,
        allowedBytes:
          this.#scenario.hosts[event.host - 1]?.process?.role === 'client' ? LIMITS.response : Infinity,
      });
    const connection = this.#connections.get(event.connection);
    if (connection === undefined) return;
    if (event.kind === 'write' && event.side === 'server') {
      connection.allowedBytes -= event.bytes.length;
      if (connection.allowedBytes < 0) throw new ResponseLimitError(`it sends ${TOO_LONG.error}`);
    }
    if (event.kind === 'write') connection.follower.add(event.side, event.bytes, event.tick);
    if (event.kind === 'error') connection.isRefused ||= event.code === 'ECONNREFUSED';
  }

  listConnections(): readonly ObservedConnection[] {
    return [...this.#connections.values()].map(({ follower, allowedBytes: _, ...connection }) => {
      follower.decode();
      const { exchanges, protocol } = follower.decoder;
      return {
        ...connection,
        login: LOGIN_READERS[protocol ?? '']?.(follower.sent),
        createsTables: exchanges.some(({ text }) => /\bcreate\s+table\b/i.test(text)),
        errors: exchanges.flatMap(({ result, reads, writes }) =>
          result?.error === undefined
            ? []
            : [{ code: result.error, tables: [...writes, ...reads].map(({ name }) => name) }],
        ),
      };
    });
  }
}

const MYSQL_CONNECT_WITH_DB = 8;
const MYSQL_USER_OFFSET = 36;

/** Each reads what a client has sent first: a StartupMessage, or a HandshakeResponse41. */
const LOGIN_READERS: Readonly<Record<string, (bytes: string) => Login>> = {
  postgres(bytes) {
    const get = (name: string): string => readName(bytes.split(`\0${name}\0`, 2)[1] ?? '');
    return { user: get('user'), database: get('database') || get('user') };
  },
  mysql(bytes) {
    const hash = bytes.indexOf('\0', MYSQL_USER_OFFSET) + 1;
    const rest =
      bytes.charCodeAt(4) & MYSQL_CONNECT_WITH_DB ? bytes.slice(hash + 1 + bytes.charCodeAt(hash)) : '';
    return { user: readName(bytes.slice(MYSQL_USER_OFFSET)), database: readName(rest) || undefined };
  },
};

function readName(bytes: string): string {
  return Buffer.from(bytes.split('\0', 1)[0] ?? '', 'latin1').toString();
}
