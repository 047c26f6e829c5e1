/**
 * Reads `.env` files. Their secrets are replaced by stand-ins right here, so no other file of this folder
 * ever holds one. A service still gets the real values, through `envFile`.
 */
import { parseEnv } from 'node:util';
import type { ServerName } from '../../sim/scenario/services.ts';
import type { Folder } from './folder.ts';

export interface Variable {
  /** May be written to a scenario. */
  readonly value: string;
  /** Whether the file has exactly this value. */
  readonly isExact: boolean;
}

export type Variables = ReadonlyMap<string, Variable>;

/** All passwords get the same stand-in, so that a server and its clients agree on it. */
export const PASSWORD = 'simulated';
/** Frameworks demand 32 characters of a key. */
export const KEY = 'simulated-secret-0123456789abcdef';

const SECRET_NAME = /PASS|PWD|SECRET|TOKEN|KEY|SALT|CREDENTIAL|PRIVATE|AUTH|(^|_)(PIN|PW|CODE)(_|$)/i;
/** A value counts as a secret unless its name is known to be harmless. */
const HARMLESS_NAME =
  /(PORT|HOST|SERVER|ADDR|USER|NAME|DB|DATABASE|SCHEMA|DIALECT|DRIVER|ENGINE|ENV|ENVIRONMENT|MODE|LEVEL|VERSION|TAG|IMAGE|DIR|PATH|FILE|TZ)$/i;
const HARMLESS_PARAMETER =
  /^(schema|ssl|sslmode|charset|authSource|replicaSet|directConnection|parseTime|retryWrites|w)=[\w-]*$/;

const EXAMPLE_FILE =
  /^(\.?env(\.local)?[._-](example|sample|template|dist|defaults?)|\.?(example|sample)\.env)$/;

/** Returns the name of a folder's `.env`, or else that of an example for it. */
export function findEnvFile(folder: Folder): string | undefined {
  const examples = folder.list().filter((name) => EXAMPLE_FILE.test(name));
  return folder.find('.env', '.env.local', ...examples, '.env.development');
}

/** Reads files of variables. Later ones win, and may refer to earlier ones. */
export function readEnvFiles(folder: Folder, names: readonly string[]): Variables {
  const variables = new Map<string, Variable>();
  for (const file of names)
    for (const [name, text = ''] of Object.entries(parseEnv(folder.read(file)))) {
      const value = hideSecret(name, text.includes('$') ? interpolate(text, variables) || text : text);
      variables.set(name, { value, isExact: value === text });
    }
  return variables;
}

export function getStandIn(name: string): string {
  return /PASS|PW/i.test(name) ? PASSWORD : KEY;
}

function hideSecret(name: string, value: string): string {
  if (value === '') return value;
  const url = parseUrl(value);
  if (url !== undefined) {
    if (url.kind === undefined) return `${url.scheme}://${url.host}${url.port && `:${url.port}`}`;
    const parameters = url.query.split('&').filter((parameter) => HARMLESS_PARAMETER.test(parameter));
    return formatUrl({
      ...url,
      // Clients of Redis take a lone user for the password.
      user: url.kind === 'redis' && url.password === '' ? '' : url.user,
      password: url.password && PASSWORD,
      database: url.database.replace(/[^\w.<>-].*/, ''),
      query: parameters.join('&'),
    });
  }
  const isHarmless =
    /^(true|false|\d{1,4})$/i.test(value) || (HARMLESS_NAME.test(name) && /^[\w./:-]+$/.test(value));
  return isHarmless && !SECRET_NAME.test(name) ? value : getStandIn(name);
}

const REFERENCE = /\$(?:\$|(\w+)|\{(\w+)(?:(:?)([-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/** Replaces `$A`, `${A}`, `${A:-default}`, `${A:+other}` and `$$`, as the Compose specification says. */
export function interpolate(text: string, variables: Variables): string {
  return text.replace(
    REFERENCE,
    (_, bare?: string, braced?: string, colon = '', operator = '', rest = '') => {
      const name = bare ?? braced;
      if (name === undefined) return '$';
      const value = variables.get(name)?.value;
      const isSet = value !== undefined && (value !== '' || colon === '');
      if (operator === '+') return isSet ? interpolate(rest, variables) : '';
      return operator === '-' && !isSet ? interpolate(rest, variables) : (value ?? '');
    },
  );
}

/** The parts of a URL as they are written. A missing one is empty. */
export interface ServerUrl
  extends Record<'scheme' | 'user' | 'password' | 'host' | 'port' | 'database' | 'query', string> {
  readonly kind: ServerName | undefined;
}

/** Unlike `URL`, this takes placeholders such as `<port>`, lists of hosts, and passwords that are not escaped. */
const URL_PARTS =
  /^([a-z][\w+:]*):\/\/(?:([^:/?;]*)(?::([^?]*))?@)?([\w.,<>-]*)(?::(\d+(?:,[\w.:,-]*)?|<\w+>|port|PORT))?(?:\/([^?]*))?(?:\?(.*))?$/;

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
