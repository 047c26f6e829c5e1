/** What the databases of an application tell about a request. */
import { type DatabasePlan, isDatabase } from '../../plan/services.ts';
import { unlessRefused } from '../../services/readers/wire.ts';
import type { Exchange, WireProtocol } from '../../services/traffic/exchange.ts';
import type { Session } from '../play/session.ts';
import { listStores, type Store, withReader } from '../stores/read-stores.ts';

const PROTOCOLS: readonly WireProtocol[] = ['postgres', 'mysql', 'mongodb', 'redis'];
/** PostgreSQL names the rule that a value breaks, but not what that allows. */
const BROKEN_RULE = /(?:check constraint|for enum) "?(\w+)/;

export function listDatabases(session: Session): readonly (readonly [Store, DatabasePlan])[] {
  for (const connection of session.connections.values()) connection.decode();
  return listStores(session).flatMap((store) => {
    const plan = session.scenario.hosts[store.host - 1]?.process;
    return plan !== undefined && isDatabase(plan) ? [[store, plan] as const] : [];
  });
}

/** Returns a set that gets the statements from now on. */
export function followStatements(session: Session): ReadonlySet<Exchange> {
  const statements = new Set<Exchange>();
  session.decodeAll();
  session.onExchange = ({ exchange }, isPast) => {
    if (!isPast && PROTOCOLS.includes(exchange.protocol)) statements.add(exchange);
  };
  return statements;
}

/**
 * Whether the statements have tried to write, and have changed nothing.
 * @param sqliteWrites for each writing transaction of SQLite, whether it has changed anything
 */
export function isFutile(statements: ReadonlySet<Exchange>, sqliteWrites: readonly boolean[]): boolean {
  const writes = [...statements].filter((one) => one.role === 'command' && one.writes.length > 0);
  const undone = [...statements].flatMap(
    (one) => (one.transactionEnd === 'rolled-back' && one.transaction) || [],
  );
  const isVoid = ({ result, transaction = '' }: Exchange): boolean =>
    result?.changedCount === 0 || result?.error !== undefined || undone.includes(transaction);
  // In Redis, a write that changes nothing mostly clears a cache.
  const hasTried = sqliteWrites.length > 0 || writes.some(({ protocol }) => protocol !== 'redis');
  return hasTried && writes.every(isVoid) && !sqliteWrites.includes(true);
}

/** This may ask the database, so the session must not be used for further steps. */
export function describeLastError(session: Session, statements: ReadonlySet<Exchange>): string | undefined {
  const error = [...statements].findLast(
    ({ result, protocol }) => result?.error !== undefined && protocol !== 'redis',
  )?.result?.summary;
  const rule = BROKEN_RULE.exec(error ?? '')?.[1];
  if (rule === undefined) return error;
  const allowed = listDatabases(session).flatMap(
    ([store]) =>
      unlessRefused(() => withReader(session, store, (reader) => reader.listAllowed?.(rule))) ?? [],
  );
  return allowed.length === 0 ? error : `${error}; allowed is one of ${allowed.join(', ')}`;
}
