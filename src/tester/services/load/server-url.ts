/** The URLs of databases. Formatting one gives the text that was parsed, so a part can be edited in place. */
import type { ServerName } from '../../plan/services.ts';

/** The parts of a URL as they are written. A missing one is empty. */
export interface ServerUrl
  extends Record<'scheme' | 'user' | 'password' | 'host' | 'port' | 'database' | 'query', string> {
  readonly kind: ServerName | undefined;
}

/** Unlike `URL`, this takes placeholders such as `<port>`, lists of hosts, and passwords that are not escaped. */
const URL_PARTS =
  /^([a-z][\w+:]*):\/\/(?:([^:/?;]*)(?::([^?]*))?@)?([\w.,<>${}-]*)(?::(\d+(?:,[\w.:,-]*)?|<\w+>|port|PORT|))?(?:\/([^?]*))?(?:\?(.*))?$/;

const SCHEMES: readonly (readonly [RegExp, ServerName])[] = [
  [/^(jdbc:)?(postg|pgsql)/, 'postgres'],
  [/^(jdbc:)?(mysql|mariadb)/, 'mysql'],
  [/^mongodb/, 'mongodb'],
  [/^(redis|valkey)/, 'redis'],
];

export function parseUrl(text: string): ServerUrl | undefined {
  const match = URL_PARTS.exec(text);
  if (match === null) return undefined;
  const [, scheme = '', user = '', password = '', host = '', port = '', database = '', query = ''] = match;
  const kind = SCHEMES.find(([pattern]) => pattern.test(scheme))?.[1];
  return { kind, scheme, user, password, host, port, database, query };
}

export function formatUrl({ scheme, user, password, host, port, database, query }: ServerUrl): string {
  const credentials = `${user}${password && `:${password}`}`;
  const path = database === '' && query === '' ? '' : `/${database}${query && `?${query}`}`;
  return `${scheme}://${credentials && `${credentials}@`}${host}${port && `:${port}`}${path}`;
}
