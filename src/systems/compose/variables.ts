/** Reads the `.env` files of a project, and decides what a scenario may show of each value. */

import { basename, dirname } from 'node:path';
import { parseComposeEnv, parseNodeEnv } from '../../base/lib/env-file.ts';
import { withinLimits } from '../../base/os/user-error.ts';
import { ENV_REFERENCE, readEnvText } from '../services/load/env-files.ts';
import type { Folder } from './folder.ts';
import { formatUrl, parseUrl, type ServerUrl } from './server-url.ts';

export interface Variable {
  /** As Compose reads it. It may be a secret. */
  readonly value: string;
  /** What a scenario may have in its place: the value, a reference to it, or a URL with another password. */
  readonly shown: string;
  readonly file?: string;
  /** As `envFile` reads it. */
  readonly literal?: string | undefined;
}

export type Variables = ReadonlyMap<string, Variable>;

/** All passwords of servers get the same stand-in, so that a server and its clients agree on it. */
export const PASSWORD = 'simulated';
/** Frameworks demand 32 characters of a key. */
const KEY = 'simulated-secret-0123456789abcdef';

export const SECRET_NAME = /PASS|PWD|SECRET|TOKEN|KEY|SALT|CREDENTIAL|PRIVATE|AUTH|(^|_)(PIN|PW|CODE)(_|$)/i;
/** A value counts as a secret unless its name is known to be harmless. */
const HARMLESS_NAME =
  /(^|_|PG|DB|SQL|MAIL|SMTP)(PORT|HOST|HOSTNAME|SERVER|DB|DATABASE|SCHEMA|DIALECT|DRIVER|ENGINE|ENV|ENVIRONMENT|MODE|LEVEL|VERSION|TAG|IMAGE|DIR|TZ)$/i;
/** Elsewhere the name of a user may be a token, as with mail. */
const ACCOUNT_NAME = /(DB|DATABASE|DATASOURCE|SQL|PG|POSTGRES|MONGO|TYPEORM)\w*(USER|NAME)$/i;
/** The same goes for the parameters of a URL. */
const HARMLESS_PARAMETER =
  /^((user|(current)?schema|ssl-?mode|charset|replicaSet|authSource|w)=[\w.-]*|[\w.-]+=(true|false|)|)$/i;

const EXAMPLE_FILE =
  /^(?=.*env)(.*[._-](example|sample|template|dist|defaults?)|\.?(example|sample)\.env|\.?env[._-](example|sample)[._-]\w+)$/;

export function isExample(file: string): boolean {
  return EXAMPLE_FILE.test(basename(file));
}

/** Returns the path of a file of variables, or else that of one that can stand in for it. */
export function findEnvFile(project: Folder, path: string): string | undefined {
  const [folder, name] = [project.open(dirname(path)), basename(path)];
  const examples = folder
    .list()
    .filter(isExample)
    .sort((a, b) => a.length - b.length);
  const own = examples.filter((example) => example.startsWith(name));
  // A Dockerfile may choose among several examples.
  const copies = folder.peek('Dockerfile').matchAll(/\b(?:cp|COPY) +(\S+) +(?:\.\/)?([\w.-]+)/g);
  const copied = [...copies].flatMap(([, source = '', target]) => (target === name ? [source] : []));
  const found = folder.find(
    name,
    `${name}.local`,
    ...copied,
    ...own,
    '.env',
    ...examples,
    '.env.development',
  );
  return found && folder.name(found);
}

/** Reads files of variables. Later ones win, and may refer to earlier ones and to `outer`. */
export function readEnvFiles(
  project: Folder,
  files: readonly string[],
  outer: Variables = new Map(),
): Variables {
  const variables = new Map<string, Variable>();
  for (const file of files) {
    const text = readEnvText(project.locate(file));
    const literals = parseNodeEnv(text);
    const values = withinLimits(file, () =>
      parseComposeEnv(
        text,
        (other) => outer.get(other)?.value,
        (other) => variables.get(other)?.value,
      ),
    );
    for (const [name, value] of values)
      variables.set(name, { value, shown: hideSecret(name, value), file, literal: literals.get(name) });
  }
  return variables;
}

/** Returns a value for a variable that has none. Few applications start without their secrets. */
export function makeUpValue(name: string): string {
  // A mail client refuses to log in without a name.
  if (/PASSWORD|(?:MAIL|SMTP)_USER(?:NAME)?$/i.test(name)) return PASSWORD;
  return /SECRET|SALT/i.test(name) ? KEY : '';
}

/** Lists the variables of `.env` files to which a text refers. */
export function listReferences(text: string): readonly string[] {
  return [...text.matchAll(ENV_REFERENCE)].map(([, name = '']) => name);
}

/** Returns what a scenario may have in place of a value. */
export function hideSecret(name: string, value: string): string {
  const url = parseUrl(value);
  const isHarmless =
    /^(true|false|\d{1,4})$/i.test(value) ||
    ((HARMLESS_NAME.test(name) || ACCOUNT_NAME.test(name)) && /^[\w./:-]+$/.test(value));
  if (value === '' || (isHarmless && url === undefined && !SECRET_NAME.test(name))) return value;
  return (url?.kind && hideUrlSecrets(name, url)) ?? `\${envFile.${name}}`;
}

/** Returns undefined for a URL of an unusual form, in which a secret could be anywhere. */
function hideUrlSecrets(name: string, url: ServerUrl): string | undefined {
  const parameters = url.query.split('&').map((parameter) => {
    if (HARMLESS_PARAMETER.test(parameter)) return parameter;
    const key = /^[\w.-]+(?==)/.exec(parameter)?.[0];
    return key && `${key}=${key === 'password' ? PASSWORD : `\${envFile.${name}:${key}}`}`;
  });
  if (parameters.includes(undefined) || !/^[\w.<>[\]{}-]*$/.test(url.database)) return undefined;
  // A password with a question mark leaves its parts in other places.
  if (url.query.includes('@')) return undefined;
  return formatUrl({
    ...url,
    // Clients of Redis take a lone user for the password.
    user: url.kind === 'redis' && url.password === '' ? '' : url.user,
    password: url.password && PASSWORD,
    query: parameters.join('&'),
  });
}
