/** Finds the stores of an application in its traffic and files, and reads them in a running session. */
import type { Row, Table } from '../../../base/model/stored-data.ts';
import { groupBy } from '../../../check/collections.ts';
import { isDatabase, nameServiceHosts } from '../../../sim/scenario/services.ts';
import { readMongodb } from '../../../systems/stores/mongodb.ts';
import { advanceMysql, readMysql } from '../../../systems/stores/mysql.ts';
import { advancePostgres, readPostgres } from '../../../systems/stores/postgres.ts';
import { readRedis } from '../../../systems/stores/redis.ts';
import { findSqliteFiles, readSqlite } from '../../../systems/stores/sqlite.ts';
import { StoreError, type Wire } from '../../../systems/stores/wire.ts';
import type { Session } from '../play/session.ts';

const READERS = { postgres: readPostgres, mysql: readMysql, mongodb: readMongodb, redis: readRedis };
const READ_TIMEOUT_MS = 10_000;
/** Enough for a login and the choice of a database. */
const GREETING_BYTES = 2000;

export interface Store {
  readonly kind: keyof typeof READERS | 'sqlite' | 'unknown';
  readonly host: number;
  /** The name of that host. */
  readonly name: string;
  readonly port: number;
  readonly greetings: readonly string[];
}

/** Returns the servers that services have talked to, other than by HTTP, and their hosts with SQLite files. */
export function listStores(session: Session): readonly Store[] {
  const { hosts } = session.scenario;
  const names = nameServiceHosts(hosts);
  const getPlan = (host: number) => hosts[host - 1]?.process;
  const used = [...session.connections.values()].filter(
    ({ client, server, decoder, sent }) =>
      // The members of a cluster also talk to each other.
      sent !== '' && decoder.protocol !== 'http' && getPlan(client)?.service !== getPlan(server)?.service,
  );
  const servers = [...groupBy(used, ({ server, port }) => `${server} ${port}`).values()].flatMap((group) =>
    group.slice(0, 1).map(({ server: host, port }): Store => {
      const kind = group.find(({ decoder }) => decoder.protocol !== 'unknown')?.decoder.protocol ?? 'unknown';
      const greetings = [...new Set(group.map(({ sent }) => sent.slice(0, GREETING_BYTES)))];
      return { kind: kind as Store['kind'], host, name: names[host - 1] ?? '', port, greetings };
    }),
  );
  const files = hosts.flatMap(({ number: host, process }): readonly Store[] => {
    const isApplication = process?.role === undefined && !servers.some((store) => store.host === host);
    if (!isApplication || listSqliteFiles(session, host).length === 0) return [];
    return [{ kind: 'sqlite', host, name: names[host - 1] ?? '', port: 0, greetings: [] }];
  });
  return [...servers, ...files];
}

function listSqliteFiles({ world }: Session, host: number): readonly string[] {
  const folder = world.host(host).node?.folderPath;
  return folder === undefined ? [] : findSqliteFiles(folder);
}

/** @throws StoreError */
export function readStore(session: Session, store: Store): readonly Table[] {
  const { kind, host, port } = store;
  if (kind === 'unknown') throw new StoreError('its protocol is unknown, or encrypted');
  if (kind === 'sqlite') return readSqlite(listSqliteFiles(session, host));
  return READERS[kind](() => openWire(session, host, port), getAccount(session, store));
}

export function advanceStore(session: Session, store: Store): void {
  const connect = (): Wire => openWire(session, store.host, store.port);
  if (store.kind === 'postgres') advancePostgres(connect, getAccount(session, store));
  if (store.kind === 'mysql') advanceMysql(connect, getAccount(session, store));
}

function getAccount(session: Session, { host, greetings }: Store) {
  const plan = session.scenario.hosts[host - 1]?.process;
  const {
    use,
    user = use === 'postgres' ? use : undefined,
    password = '',
  } = plan !== undefined && isDatabase(plan) ? plan : {};
  return { user, password, greetings: greetings.map((bytes) => Buffer.from(bytes, 'latin1')) };
}

/** Returns the tables of all stores under distinct names. */
export function readStores(session: Session, stores: readonly Store[]): readonly Table[] {
  const hasOnlyRedis = stores.every(({ kind }) => kind === 'redis');
  return stores.flatMap((store) => {
    const isFirstOfKind =
      stores.find(({ kind }) => (kind === 'redis') === (store.kind === 'redis')) === store;
    return mergeTables(readStore(session, store)).map(({ lifetime, ...table }) => ({
      ...table,
      name: isFirstOfKind ? table.name : `${store.name}.${table.name}`,
      // Redis is no cache if there is nothing behind it.
      ...(lifetime !== undefined && !(hasOnlyRedis && lifetime === 'maybe-cached') && { lifetime }),
    }));
  });
}

/** Several schemas or databases may have a table of one name. Its rows then say which of them they are from. */
function mergeTables(tables: readonly Table[]): readonly Table[] {
  return [...groupBy(tables, ({ name, lifetime }) => `${lifetime} ${name}`).values()].flatMap(
    ([first, ...others]) => {
      if (first === undefined) return [];
      const rows = others.flatMap((table, index) =>
        table.rows.map((row): Row => [...row, ['(schema)', `${index + 2}`]]),
      );
      return [{ ...first, rows: [...first.rows, ...rows] }];
    },
  );
}

function openWire(session: Session, host: number, port: number): Wire {
  const socket = session.connect(host, host, port);
  let offset = 0;
  /** @param findEnd returns where the wanted bytes end, if they have come */
  const take = (findEnd: () => number | undefined): string => {
    if (findEnd() === undefined)
      session.playUntil(() => findEnd() !== undefined || socket.hasEnded, READ_TIMEOUT_MS);
    const end = findEnd();
    if (end === undefined)
      throw new StoreError(socket.hasEnded ? 'it closes the connection' : 'it does not reply');
    const bytes = socket.received.slice(offset, end);
    offset = end;
    return bytes;
  };
  return {
    write: (bytes) => socket.write(bytes.toString('latin1')),
    read: (count) =>
      Buffer.from(
        take(() => (socket.received.length >= offset + count ? offset + count : undefined)),
        'latin1',
      ),
    readLine: () => take(() => socket.received.indexOf('\n', offset) + 1 || undefined).trimEnd(),
  };
}
