/** Turns the requests that a README shows into templates. They are guesses, which `init` tries. */
import { attempt } from '../../../base/lib/attempt.ts';
import { type Json, tryParseJson } from '../../../base/lib/json.ts';
import { splitCommand } from '../../../systems/process/command-words.ts';
import type { HttpRoute } from '../../plan/http-api.ts';
import type { Folder } from '../folder.ts';
import { isInstalled, needsShell } from '../shell-line.ts';
import { CLIENT, LAUNCH, listCodeSections, readReadme, useBuiltPrograms } from './readme.ts';

export interface TextRequests {
  readonly put: string;
  readonly read: string;
}

export interface ShownRequests {
  readonly http: { readonly writes: readonly HttpRoute[]; readonly reads: readonly HttpRoute[] };
  /** The paths that precede a key, such as `/items` of `PUT /items/:key`. */
  readonly paths: readonly string[];
  /** What is typed into nc, telnet or a REPL. */
  readonly lines: readonly TextRequests[];
  readonly commands: readonly TextRequests[];
  /** The commands that may open a REPL. */
  readonly shells: readonly string[];
}

const [KEY_NAME, VALUE_NAME] = [/^(k|key)$/i, /^(v|val|value|data)$/i];
const WORD = String.raw`(?:"[^"]*"|'[^']*'|[^\s-]\S*)`;
const WRITE_VERB = /\b(set|put|write|store|insert|add)\b(?![/.])/i;
const WRITE = new RegExp(`((?:^| )-{0,2}${WRITE_VERB.source}(?: --)?) +${WORD} +${WORD}((?: +-.*)?)$`, 'i');
const READ = new RegExp(
  `((?:^| )-{0,2}(get|read|fetch|retrieve|lookup)(?: --)?) +(?!/)${WORD}((?: +-.*)?)$`,
  'i',
);
const MAX_GUESSES = 3;

export function readShownRequests(project: Folder): ShownRequests {
  const readme = readReadme(project);
  const code = [...new Set(listCodeSections(readme).flat())].filter(
    (line) => !/\b(del|delete|remove)\b/i.test(line),
  );
  const routes = unique(code.flatMap((line) => parseCurl(line) ?? []));
  const isWrite = (route: HttpRoute): boolean => JSON.stringify(route).includes('{value}');
  const isCommand = (line: string): boolean =>
    LAUNCH.test(line) || (/^[\w-]+(cli|ctl)\b/.test(line) && isInstalled(line.split(' ')[0] ?? ''));
  const commands = code
    .filter(isCommand)
    .map(toTemplate)
    .flatMap((line) => toClientCommand(line, project) ?? []);
  const lines = code
    .map((line) => toTemplate(unwrapNetcat(line)))
    .filter((line) => /^(\w+ \{key\}|\{")/.test(line));
  const paths = [...readme.matchAll(/[ `|]((?:\/[\w-]+){1,6})\/(?::key|\{key\}|<key>)/g)].map(
    ([, path = '']) => path,
  );
  return {
    http: { writes: routes.filter(isWrite), reads: routes.filter((route) => !isWrite(route)) },
    paths: unique(paths),
    lines: pair(lines),
    commands: pair(commands),
    shells: unique(commands.filter((line) => CLIENT.test(line) && !line.includes('{key}'))).slice(0, 2),
  };
}

function unique<Item>(items: readonly Item[]): readonly Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

/** Gives each write the read that begins most like it, or else one with `get`. */
function pair(templates: readonly string[]): readonly TextRequests[] {
  const keyed = unique(templates.filter((text) => text.includes('{key}')));
  const reads = keyed.filter(
    (text) => !text.includes('{value}') && /get|read|fetch|retrieve|lookup/i.test(text),
  );
  return keyed
    .filter((text) => text.includes('{value}') && WRITE_VERB.test(text))
    .slice(0, MAX_GUESSES)
    .map((put) => {
      const countShared = (read: string): number =>
        [...put].findIndex((letter, index) => letter !== read[index]);
      const derived = put
        .replace(/\b(set|put)\b/, 'get')
        .replace(/\b(SET|PUT)\b/, 'GET')
        .replace(/( -\S+)?[ =]\{value\}/, '');
      return { put, read: reads.toSorted((a, b) => countShared(b) - countShared(a))[0] ?? derived };
    })
    .filter(({ read }) => !read.includes('{value}'));
}

function unwrapNetcat(line: string): string {
  const text = /^(?:echo|printf)(?: -\w+)* (.*?) *\| *(?:nc|ncat|netcat|telnet|socat) /.exec(line)?.[1];
  return text === undefined
    ? line
    : (attempt(
        () =>
          splitCommand(text)
            .join(' ')
            .split(/\\[rn]/)[0],
      ) ?? line);
}

function toTemplate(line: string): string {
  const json = line.startsWith('{') ? tryParseJson(line) : undefined;
  if (json !== undefined) return JSON.stringify(toJsonTemplate(json as Json));
  const flagged = line.replace(
    new RegExp(`( --?(k|key|v|val|value)[ =])${WORD}`, 'g'),
    (_, flag: string, name: string) => flag + toField(name, ''),
  );
  if (flagged.includes('{key}')) return flagged;
  return line
    .replace(/( \[[^\]]*\])+$/, '')
    .replace(WRITE, '$1 {key} {value}$3')
    .replace(READ, '$1 {key}$3');
}

function toField(name: string, shown: string): string {
  if (KEY_NAME.test(name)) return '{key}';
  return VALUE_NAME.test(name) ? '{value}' : toTemplate(shown);
}

/** A time to live is left out, since it would look like a lost write. */
function toJsonTemplate(json: Json, name = ''): Json {
  if (typeof json === 'string') return toField(name, json);
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return json;
  const fields = Object.entries(json).filter(([field]) => !EXPIRY.test(field));
  return Object.fromEntries(fields.map(([field, value]) => [field, toJsonTemplate(value as Json, field)]));
}

const EXPIRY = /^(ttl|expir)/i;

function toQueryTemplate(query: string): string {
  const fields = query.split('&').filter((field) => !EXPIRY.test(field));
  return fields
    .map((field) =>
      field.replace(/^(\w+)=(.*)/, (_, name: string, shown: string) => `${name}=${toField(name, shown)}`),
    )
    .join('&');
}

function toClientCommand(line: string, project: Folder): string | undefined {
  const addressed = useBuiltPrograms(line, project)
    .text.replace(/(?<!,\S*)(?:localhost|127\.0\.0\.1|<[\w-]*(?:host|ip)[\w-]*>)(?!\S*,)/gi, '{host}')
    .replace(/(?<=\{host\}[: ]| --?(?:p|port)[ =])\d+|<[\w-]*port>/gi, '{port}')
    .replace(/(?<=[ =]):\d{4,5}\b/, '{host}:{port}')
    .replace(/^redis-cli(?!.* -h )/, '$& -h {host}')
    .replace(/^\w+=/, 'env $&');
  return needsShell(addressed) ? undefined : addressed;
}

function parseCurl(line: string): HttpRoute | undefined {
  const words = line.startsWith('curl ')
    ? (attempt(() => splitCommand(line.replace(/ \| .*/, ''))) ?? [])
    : [];
  const listValues = (flag: RegExp): readonly string[] =>
    words.filter((_, index) => flag.test(words[index - 1] ?? ''));
  const url = words
    .map((word) => /^(?:http:\/\/[^/]+|[\w.]*:\d+|\$\{?\w+\}?)(\/[!->@-~]*)(?:\?([!-~]*))?$/.exec(word))
    .find(Boolean);
  if (!url) return undefined;
  const data = listValues(/^(-[a-zA-Z]*d|--data.*|--json)$/).join('&');
  const method =
    / (?:-[a-zA-Z]*X|--request) *["']?(GET|PUT|POST|PATCH)/.exec(line)?.[1] ?? (data ? 'POST' : 'GET');
  const shownHeaders = listValues(/^(-H|--header)$/).flatMap((header) => {
    const [, name, value = ''] = /^([\w-]+): *([ -#%-z]*)$/.exec(header) ?? [];
    // With one ID for all requests, a store would take them for retries.
    return name === undefined || /idempot|request-id|^if-/i.test(name) || value === 'application/json'
      ? []
      : [[name.toLowerCase(), value]];
  });
  const headers = {
    ...(/^\w+=/.test(data) && { 'content-type': 'application/x-www-form-urlencoded' }),
    ...Object.fromEntries(shownHeaders),
  };
  const [body, query] = [toBodyTemplate(data), url[2] ? `?${toQueryTemplate(url[2])}` : ''];
  let path = url[1] ?? '/';
  if (!JSON.stringify([body, query]).includes('{key}'))
    path = /\/(set|put)\/[^/]+\/[^/]+$/.test(path)
      ? path.replace(/[^/]+\/[^/]+$/, '{key}/{value}')
      : path.replace(/[^/]*$/, '{key}');
  return {
    method,
    path: path + query,
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(data && { body }),
  };
}

function toBodyTemplate(data: string): Json {
  if (/^\w+=/.test(data)) return toQueryTemplate(data);
  const json = data.startsWith('{') ? tryParseJson(data) : undefined;
  if (json === undefined) return toTemplate(data).includes('{key}') ? toTemplate(data) : '{value}';
  const template = toJsonTemplate(json as Json);
  return /\{(key|value)\}/.test(JSON.stringify(template)) ? template : { '{key}': '{value}' };
}
