/**
 * The one rule for secrets outside of `.env` files. A value is judged by its origin: it is hidden if a private file has it
 * and the project's sources do not, if its name calls it a secret, or if it looks random and has no known origin.
 */
import { MIN_SECRET_LENGTH } from '../../base/os/masker.ts';
import { hideSecret, SECRET_NAME } from '../services/load/hide-secret.ts';
import { readReadme } from './cluster/readme.ts';
import type { Folder } from './folder.ts';
import { isIgnored } from './ignored-files.ts';
import { createStandIns, listLabelled, listRandomWords } from './stand-ins.ts';

export type Setting = readonly [name: string, value: string];

export interface OriginRule {
  /** Whether a value of a private file tells nothing. */
  isPlain(name: string, value: string): boolean;
  /** @param settings those that come from private files */
  listSecrets(text: string, settings: readonly Setting[]): readonly string[];
}

interface Surroundings {
  /** Files that are private although Git does not ignore them. */
  readonly isPrivate?: (path: string) => boolean;
  /** Has more words that are no secrets. */
  readonly known?: string;
  /** Has paths that exist only during a run. */
  readonly folders?: string;
}

/** Shorter values also occur by chance. */
export const MIN_PASSWORD_LENGTH = 6;
const SOURCE_FILE =
  /\.(sh|bash|py|[cm]?[jt]s|go|rs|java|kt|scala|rb|exs?|cs|[ch](pp)?|cc)$|compose\.ya?ml$|(Dockerfile|package\.json)$/;
const MAX_SOURCE_FILES = 2000;
const COMMON_WORDS =
  'localhost http https true false debug info warn error development production test disable require admin';
const LOGIN_NAME = /(auth|login|user|pw)$/i;
const SYSTEM_PATH = /^\/(app|data|dev|etc|opt|run|srv|tmp|usr|var)(\/[\w.-]*)*$/;
/** The value of a variable, or of a line of configuration. */
const ASSIGNMENT =
  /([\w.-]+)["']?(?: *= *|: +|(?<="):|(?<=\bENV \w+) +)(?:"([^"\n]*)"|'([^'\n]*)'|([^\s"']+))/g;
/** After `-c` and `-m` comes a program. */
const OPTION =
  /(?<![\w-])(?!-[cm]\b)(--?\w[\w.-]*)(?:", *| +)(?:"([^"\n]*)"|'([^'\n]*)'|([^\s"'-][^\s"';]*))/g;
/** What a URL or a list of addresses has besides its users, passwords, paths and parameters. */
const ADDRESS = /[a-z][\w+:]*:\/\/(?:([^\s/]*)@)?[\w.:\0[\]-]*|(?<=^|[,=@\0])[\w.\0-]*:\d{1,5}(?=[,/\0]|$)/gi;

export function createOriginRule(
  project: Folder,
  { isPrivate, known = '', folders = '' }: Surroundings = {},
): OriginRule {
  const publicText = project
    .listSources(3)
    .filter((path) => SOURCE_FILE.test(path) && !isPrivate?.(path) && !isIgnored(project, path))
    .slice(0, MAX_SOURCE_FILES)
    .map((path) => project.peek(path))
    .join('\n');
  const knownText = `${publicText} ${known} ${COMMON_WORDS}`;
  const knownWords = new Set(listWords(knownText));
  const isPath = (value: string): boolean =>
    project.hasFile(value) || project.hasFolder(value) || folders.includes(value);
  const isPlain = (name: string, value: string): boolean =>
    value.length < MIN_SECRET_LENGTH ||
    hideSecret(name, value) === value ||
    isPath(value) ||
    (SYSTEM_PATH.test(value) && listRandomWords(value).length === 0) ||
    // A password may consist of ordinary words, or have none.
    ((SECRET_NAME.test(name) || isJumbled(value)) &&
    value.length >= MIN_PASSWORD_LENGTH &&
    !/^\d+$/.test(value)
      ? knownText.includes(value)
      : listWords(value).every((word) => knownWords.has(word)));
  // The README's requests need the examples that it shows.
  const readme = readReadme(project);
  const listParts = ([name, value]: Setting): readonly string[] => {
    if (isPlain(name, value)) return [];
    if (/^-[\w.-]+[ =]/.test(value)) return listSettings(value).flatMap(listParts);
    const addresses = [...value.matchAll(ADDRESS)];
    // A user with a PIN looks like a host with a port.
    const isLogin = (SECRET_NAME.test(name) || LOGIN_NAME.test(name)) && /^[\w-]+:\d+$/.test(value);
    if (addresses.length === 0 || isLogin) return value.split('\0').filter((part) => !isPlain(name, part));
    const rest = value.replace(ADDRESS, '/').matchAll(/(?:([\w.-]+)=)?([^\s/?&#,;@]*)/g);
    return [
      ...addresses.flatMap(([, login = '']) =>
        login.split(':').map((part, at) => [at ? 'password' : '', part]),
      ),
      ...[...rest].map(([, key, part]) => [key, part]),
    ].flatMap(([key = '', part = '']) => part.split('\0').filter((one) => !isPlain(key, one)));
  };
  return {
    isPlain,
    listSecrets: (text, settings) =>
      [
        ...listLabelled(text),
        ...settings.flatMap(listParts).filter((value) => text.includes(value)),
        ...listRandomWords(text).filter((word) => !publicText.includes(word)),
      ].filter((value) => !readme.includes(value) && !isPath(value)),
  };
}

/** Lists the assignments and options of commands or of configuration. */
export function listSettings(text: string): readonly Setting[] {
  return [...text.matchAll(ASSIGNMENT), ...text.matchAll(OPTION)].map(([, name = '', ...values]) => [
    name.replaceAll('-', '_'),
    values.join(''),
  ]);
}

/** References to variables must stay as they are, so a zero byte marks their place. Their defaults are values. */
export function withoutReferences(text: string): string {
  return text.replace(
    /\$\$(?!\{?[A-Z_]+\b)|\$+(\w+|\{\w+:?[-+?]?((?:[^{}]|\{[^{}]*\})*)\})/g,
    (all, name, rest = '') => (name === undefined ? all : `\0${withoutReferences(rest)}\0`),
  );
}

/** Reads a Dockerfile or a Procfile. If Git ignores it, its secrets get stand-ins. */
export function readWithoutSecrets(folder: Folder, name: string): string {
  const text = folder.read(name);
  if (text === '' || !isIgnored(folder.project, folder.name(name))) return text;
  // The type of a process is no setting, and neither is the option of an instruction such as COPY.
  const settings = listSettings(withoutReferences(text).replace(/^([\w-]+:|(FROM|COPY|RUN) .*)/gm, ''));
  return createStandIns(createOriginRule(folder.project).listSecrets(text, settings))(text);
}

/** Whether a value has letters but no word, and is no quantity such as `1m30s`, and no list of short names or addresses. */
function isJumbled(value: string): boolean {
  return (
    listWords(value).length === 0 &&
    /[a-z]/i.test(value) &&
    !/^([a-z\d.,:=/_ \0-]+|[\d.]+[a-zA-Z]+)$/.test(value)
  );
}

/** Small and round numbers, and units such as `ms`, tell nothing. */
function listWords(text: string): readonly string[] {
  return (text.toLowerCase().match(/\p{L}{3,}|\d{6,}|(?:[a-z]{1,2}[\d!#$%&*]+[-_]?){3,}/gu) ?? []).filter(
    (word) => !word.endsWith('000'),
  );
}
