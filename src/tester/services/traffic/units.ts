/** What the statements of each protocol act on. Code that reasons about statements asks for this, and names no store. */
import type { Exchange, WireProtocol } from './exchange.ts';

/**
 * - `key`: it may be a cache or a queue, and its scripts reach no other store
 * - `database`: only whole transactions are seen, without their tables or values
 * - `service`: the statement is a call
 */
type Unit = 'row' | 'key' | 'file' | 'database' | 'service' | 'unknown';

const UNITS: Readonly<Record<WireProtocol, Unit>> = {
  postgres: 'row',
  mysql: 'row',
  mongodb: 'row',
  redis: 'key',
  files: 'file',
  sqlite: 'database',
  http: 'service',
  unknown: 'unknown',
};

export function getUnit(protocol: WireProtocol): Unit {
  return UNITS[protocol];
}

export function actsOn(unit: Unit, statement: Pick<Exchange, 'protocol'> | undefined): boolean {
  return statement !== undefined && getUnit(statement.protocol) === unit;
}
