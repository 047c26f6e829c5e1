/** Decides which values of a scenario are masked. */

import { unescape as decodePercents } from 'node:querystring';
import { tryParseJson } from '../../../base/lib/json.ts';
import { MIN_SECRET_LENGTH, UNPRONOUNCEABLE, URL_PASSWORD } from '../../../base/os/masker.ts';
import type { ProcessPlan } from '../../plan/services.ts';
import { hideSecret, PASSWORD, SECRET_NAME } from './hide-secret.ts';

/** Such a variable is a secret even if the scenario itself holds its value. */
const SECRET_VARIABLE = /pass(?:word|wd)?(?:_|$)|_pwd$|secret|token$|_key$/i;
/** Such as `postgres`, `3600` or `15m`. To mask these wherever they stand would hide much, and give them away. */
const COMMON_VALUE = /^(?:[a-z]{1,10}|True|False|TRUE|FALSE|\d{1,5}|\d{1,4}[a-z]{1,2}|\d{1,5}000+)$/;
/** A word of a setting, such as `us-east-1`, `My Shop` or `/api/v1`. */
const WORD = /^(?:[A-Z]?[a-z]{0,13}|[A-Z]{1,5}|[a-z]{0,3}\d|\d{1,5})$/;
/** More words may be a passphrase. */
const MAX_WORDS = 3;
/** Under such a name even a number is a secret, unlike under `TOKEN_TTL`. */
const PASSWORD_NAME = /(?:password|passwd|passcode|secret|(?:^|_)(?:pass|pwd?|pins?))$/i;
const PHRASE_NAME = /PHRASE|MNEMONIC|SEED$/i;
/** A string of JSON, with the name of its field. The last group is set if the string is itself a name. */
const JSON_MEMBER = /(?:"([\w.-]*)"\s*:\s*)?("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?/g;
const URL_WITH_PASSWORD = /(\w*):\/\/([^\s/:@]*):([^\s/]+)@([\w.-]*)/g;
const URL_PARTS = /^[a-z][\w+:]*:\/\/(?:([^:/?]*)(?::([^?]*))?@)?([^?#]*)(.*)$/i;

/** Lists the values that are passwords or keys by their place. Keys of `race` depend on this list, so it must not change. */
export function listCredentials(plan: ProcessPlan): readonly string[] {
  return listNamedValues(plan, (password) => [password]).filter(
    (value) => !/^(?:.{0,5}|[a-z]{6,10}|\d{6})$/s.test(value),
  );
}

/** @param listSpellings is applied to the password of a URL */
function listNamedValues(
  plan: ProcessPlan,
  listSpellings: (password: string) => string[],
): readonly string[] {
  return [
    ...('password' in plan && plan.password !== undefined ? [plan.password] : []),
    ...Object.entries(plan.env ?? {}).flatMap(([name, value]) => [
      ...(SECRET_VARIABLE.test(name) ? [value] : []),
      ...[...value.matchAll(URL_PASSWORD)].flatMap(([, , password = '']) => listSpellings(password)),
    ]),
  ];
}

/**
 * @param plan with the values of its files in it
 * @param fileVariables those of its `envFile`
 */
export function listSecrets(
  plan: ProcessPlan,
  fileVariables: readonly (readonly [string, string])[],
): readonly string[] {
  const named = [
    ...listNamedValues(plan, (password) => [password, decodePercents(password)]),
    ...Object.values(('runFiles' in plan && plan.runFiles) || {}).map((text) => text.trim()),
  ];
  return [
    ...listCredentials(plan),
    ...named.filter(isDistinctive),
    ...[...Object.entries(plan.env ?? {}), ...fileVariables].flatMap(([, value]) => listUrlPasswords(value)),
    ...fileVariables.flatMap(([name, value]) => listSecretParts(name, value)),
  ];
}

/**
 * Even a plain word is masked, unless the URL gives it away, as `postgres://postgres:postgres@db` does: its user, scheme
 * and host stand in messages that must stay readable. So does the stand-in that `init` writes.
 */
function listUrlPasswords(value: string): readonly string[] {
  return [...value.matchAll(URL_WITH_PASSWORD)].flatMap(([, scheme, user, password = '', host]) =>
    [scheme, user, host, PASSWORD].includes(password)
      ? []
      : [password, decodePercents(password)].filter(({ length }) => length >= MIN_SECRET_LENGTH),
  );
}

/** Requests are quoted, so their passwords are masked even if they are words, unless the scenario has the word too. */
export function listSentPasswords(plan: ProcessPlan, declared: readonly ProcessPlan[]): readonly string[] {
  return Object.entries((plan.use === 'workload' && plan.references) || {}).flatMap(([name, value]) =>
    SECRET_NAME.test(name.replace(/\W/g, '_')) &&
    value.length > MIN_SECRET_LENGTH &&
    !JSON.stringify(declared).includes(value)
      ? value
      : [],
  );
}

/** Lists what `init` would not copy of a variable in a file, except for ordinary words. */
export function listSecretParts(name: string, value: string): readonly string[] {
  const shown = hideSecret(name, value);
  if (shown === value) return [];
  const [url, user = '', password = '', place = '', query = ''] = URL_PARTS.exec(value) ?? [];
  if (url === undefined) return isSecret(name, value) ? [value, ...listItems(name, value)] : [];
  // The scheme and the host of a URL also stand in messages that must stay readable.
  const parts: readonly (readonly [name: string, value: string])[] = [
    ['password', password],
    ...[user, ...place.split(/[/.:,;=@]/)].map((part) => ['', part] as const),
    ...Array.from(
      query.matchAll(/(?:([\w.-]+)=)?([^?&#]+)/g),
      ([, key = '', part = '']) => [key, part] as const,
    ),
  ];
  return parts.flatMap(([key, part]) =>
    isSecret(key, part) && !shown.includes(part) ? [part, decodePercents(part)] : [],
  );
}

/** Lists the secrets within JSON or a list, which an application uses one by one. */
function listItems(name: string, value: string): readonly string[] {
  if (/^[[{]/.test(value) && tryParseJson(value) !== undefined)
    return [...value.matchAll(JSON_MEMBER)].flatMap(([, field = name, literal = '', colon]) => {
      const item = String(JSON.parse(literal));
      if (colon !== undefined) return [];
      if (URL_PARTS.test(item)) return listSecretParts(field, item);
      return isSecret(field, item) ? [item] : [];
    });
  if (!SECRET_NAME.test(name)) return [];
  const items = value.split(/[,;]/).map((item) => item.trim());
  return [
    ...items.filter((item) => isSecret(name, item)),
    ...value.split(/[\s,;:|]/).filter((item) => isSecret('', item)),
  ].filter((item) => item !== value);
}

function isSecret(name: string, value: string): boolean {
  if (PASSWORD_NAME.test(name) && value.length >= MIN_SECRET_LENGTH && /\d/.test(value)) return true;
  return isDistinctive(value) && (SECRET_NAME.test(name) || PHRASE_NAME.test(name) || !isSetting(value));
}

function isDistinctive(value: string): boolean {
  return value.length >= MIN_SECRET_LENGTH && (!COMMON_VALUE.test(value) || UNPRONOUNCEABLE.test(value));
}

/** Such values name routes, tables, hosts and folders, and so are part of keys and of commands. */
function isSetting(value: string): boolean {
  if (/^\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?$/.test(value)) return true;
  const words = value.match(/[^ ./:,_-]+/g) ?? [];
  return (
    (words.length <= MAX_WORDS || /^\.*\//.test(value)) &&
    words.every((word) => WORD.test(word) && !UNPRONOUNCEABLE.test(word))
  );
}
