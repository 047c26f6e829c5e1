/** Decides what `init` may copy of a variable in a `.env` file. */
import { formatUrl, parseUrl, type ServerUrl } from './server-url.ts';

/** All passwords of servers get the same stand-in, so that a server and its clients agree on it. */
export const PASSWORD = 'simulated';

export const SECRET_NAME = /PASS|PWD|SECRET|TOKEN|KEY|SALT|CREDENTIAL|PRIVATE|AUTH|(^|_)(PIN|PW|CODE)(_|$)/i;
/** A value counts as a secret unless its name is known to be harmless. */
const HARMLESS_NAME =
  /(^|_|PG|DB|SQL|MAIL|SMTP)(PORT|HOST|HOSTNAME|SERVER|DB|DATABASE|SCHEMA|DIALECT|DRIVER|ENGINE|ENV|ENVIRONMENT|MODE|LEVEL|VERSION|TAG|IMAGE|DIR|TZ)$/i;
/** Elsewhere the name of a user may be a token, as with mail. */
const ACCOUNT_NAME = /(DB|DATABASE|DATASOURCE|SQL|PG|POSTGRES|MONGO|TYPEORM)\w*(USER|NAME)$/i;
/** The same goes for the parameters of a URL. */
const HARMLESS_PARAMETER =
  /^((user|(current)?schema|ssl-?mode|charset|replicaSet|authSource|w)=[\w.-]*|[\w.-]+=(true|false|)|)$/i;

/** Whether a word changes between digits, small letters and capitals more often than names such as `node1-eu2-raftLog` do. */
export function looksRandom(word: string): boolean {
  const changes = word.match(/\d(?=[a-zA-Z])|[a-z](?=[A-Z](?![a-z]{2}))/g)?.length ?? 0;
  return /^[\w+/=-]{12,}$/.test(word) && (changes >= 3 || /^(?=.*\d)(?=.*[a-f])[\da-f]{16,}$/i.test(word));
}

/** Returns what a scenario may have in place of a value. */
export function hideSecret(name: string, value: string): string {
  const url = parseUrl(value);
  const isHarmless =
    /^(true|false|\d{1,4})$/i.test(value) ||
    (((HARMLESS_NAME.test(name) && !looksRandom(value)) || ACCOUNT_NAME.test(name)) &&
      /^[\w./:-]+$/.test(value));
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
