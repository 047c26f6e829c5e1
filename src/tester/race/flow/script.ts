/** Writes a flow as a script for people to read and edit. All text from a description or a response is quoted here. */

import { cut } from '../../../base/lib/readable-text.ts';
import { maskText } from '../../../base/os/secrets.ts';
import { nameOperation } from './description.ts';
import type { Draft, Refusal, Server } from './draft.ts';
import { findNoun, toWords } from './known-values.ts';
import { formatRecordingServer, RECORD } from './recorder.ts';
import {
  encodeText,
  IMAGE,
  IMAGE_BASE64,
  LONG_INTEGER,
  listSources,
  Reference,
  type ServerGrant,
  type Step,
  TOKEN_HEADER,
  toOrigin,
  type Value,
} from './step.ts';

/** Before mail is read, which a worker may send, and after a response with a JWT. */
export const PAUSE_MS = 1000;
export const JWT_START = 'eyJ';
/** A longer wait would outlast most tokens. */
export const MAX_RETRY_SECONDS = 900;
const MAX_WIDTH = 110;
const MAX_REASON_LENGTH = 240;
const IDENTIFIER = /^[A-Za-z_$][\w$]*$/;

const IMPORT_EXEC = "import { execFileSync } from 'node:child_process';";
const IMPORT_REQUIRE = "import { createRequire } from 'node:module';";

const CREATE_USER = `/** A client that keeps its cookies, and throws if a request is refused. */
function createUser() {
  const headers = { accept: 'application/json, */*' };
  const cookies = new Map();
  function adopt(sent, received = []) {
    Object.assign(headers, sent);
    for (const [header, line] of [...(sent.cookie?.split(/; */) ?? []).map((pair) => ['set-cookie', pair]), ...received]) {
      if (${TOKEN_HEADER}.test(header)) headers[header] = line;
      if (header !== 'set-cookie') continue;
      const [pair, name, value] = /([^=;]*)=?([^;]*)/.exec(line);
      headers.cookie = [...cookies.set(name, pair).values()].join('; ');
      if (/[cx]srf/i.test(name)) headers[\`x-\${name.toLowerCase()}\`] = unescape(value);
    }
  }
  async function send(method, path, body, moreHeaders, hasWaited) {
    const isJson = body !== undefined && !(body instanceof FormData || body instanceof URLSearchParams);
    const moreCookies = moreHeaders?.cookie?.split('; ').filter((pair) => !cookies.has(pair.split('=')[0]));
    if (moreCookies) moreHeaders.cookie = [...moreCookies, ...cookies.values()].join('; ');
    const response = await fetch(BASE + path, {
      method,
      headers: { ...headers, ...(isJson && { 'content-type': 'application/json' }), ...moreHeaders },
      body: isJson ? JSON.stringify(body) : body,
      redirect: 'manual',
    });
    const text = await response.text();
    const seconds = Number(response.headers.get('retry-after') ?? NaN);
    if (response.status === 429 && seconds <= ${MAX_RETRY_SECONDS} && !hasWaited)
      return sleep(seconds * 1000 + ${PAUSE_MS}).then(() => send(method, path, body, moreHeaders, true));
    if (response.status >= 400) throw new Error(\`\${method} \${path}: \${response.status} \${text}\`);
    adopt({}, response.headers);
    // Two JWTs of the same second would be equal.
    if (text.includes('${JWT_START}')) await sleep(${PAUSE_MS});
    return parse(text, response.headers.get('location')) ?? { text };
  }
  return { headers, adopt, send };
}`;

const PARSE = `function parse(text, location) {
  try {
    return JSON.parse(text.replace(${LONG_INTEGER}, '"$&"')); // Long IDs stay exact.
  } catch {
    return location ? { text, id: location.match(/[^/]+/g)?.pop() } : undefined;
  }
}`;

const FILL = `function fill(form, fields) {
  for (const [name, value] of Object.entries(fields))
    for (const item of [value].flat()) form.append(name, item?.constructor === Object ? JSON.stringify(item) : item);
  return form;
}`;

const CREATE_IMAGE = `function createImage() {
  const pixel = '${IMAGE_BASE64}';
  return new File([Buffer.from(pixel, 'base64')], 'image.png', { type: 'image/png' });
}`;

const READ_MAIL = `async function readMail(address) {
  await sleep(${PAUSE_MS});
  return (await fetch(\`\${MAIL}/messages?to=\${encodeURIComponent(address)}\`)).json();
}`;

export function formatRecordingScript(url: URL, command: readonly string[]): string {
  return [`const BASE = ${quote(url.origin)};`, formatRecordingServer(command), RECORD, PARSE].join('\n');
}

/** @param variables the names of the variables from which the script reads secrets, by their values */
export function formatScript(
  { url, mailUrl, givenCommand }: Pick<Server, 'url' | 'mailUrl' | 'givenCommand'>,
  steps: readonly Step[],
  missed: Draft['refusals'],
  variables: ReadonlyMap<string, string> = new Map(),
): string {
  const [program, ...args] = givenCommand?.map(quote) ?? [];
  // Only further requests need the recording.
  if (program && steps.every(({ given }) => given))
    return `${IMPORT_EXEC}\n\nexecFileSync(${program}, [${args.join(', ')}], { stdio: 'inherit' });\n`;
  const writer = new StepWriter(steps, variables);
  const hasMail = steps.some(({ isMailbox }) => isMailbox);
  const encodings = new Set(steps.map(({ body, encoding }) => body && encoding));
  const paragraphs = [
    [
      '// Written by `orrery flow`. Edit it as you like: `orrery race` tries what it sends.',
      ...steps.flatMap(({ grant }) =>
        grant?.kind !== 'server' ? [] : grant.server.use === 'mongodb' ? IMPORT_REQUIRE : IMPORT_EXEC,
      ),
      "import { setTimeout as sleep } from 'node:timers/promises';",
      '',
      `const BASE = ${quote(url.origin)};`,
      ...(hasMail ? [`const MAIL = ${quote(mailUrl?.origin ?? '')};`] : []),
      ...new Set(steps.map(({ user }) => `const ${user.name} = createUser();`)),
    ],
    program
      ? [`const given = await record([${[program, ...args].join(', ')}]);`, `await sleep(${PAUSE_MS});`]
      : [],
    steps.flatMap((step) => [
      ...(step.needsPause ? [`await sleep(${PAUSE_MS});`] : []),
      ...writer.format(step),
    ]),
    missed.size === 0
      ? []
      : ['Not reached, with the last response:', ...formatMissed(missed)].map((line) => `// ${line}`),
    [CREATE_USER],
    [PARSE],
    program ? [RECORD] : [],
    encodings.has('form') || encodings.has('multipart') ? [FILL] : [],
    encodings.has('multipart') ? [CREATE_IMAGE] : [],
    hasMail ? [READ_MAIL] : [],
  ];
  return `${paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n')}\n`;
}

/** Returns one line of printable text for each. */
export function formatMissed(missed: Draft['refusals']): readonly string[] {
  // A server error may be why all others are denied.
  return [...missed]
    .sort(([, a], [, b]) => Number(b.status >= 500) - Number(a.status >= 500))
    .map(([operation, refusal]) => formatRefusal(nameOperation(operation), refusal));
}

export function formatRefusal(request: string, { status, body }: Refusal): string {
  const reason = `${status || ''} ${cut(maskText(body), MAX_REASON_LENGTH)}`.trim() || 'no response';
  return `${maskText(request)}: ${reason}`.replaceAll(/[\s\p{C}]+/gu, ' ');
}

function quote(text: string): string {
  return `'${text.replaceAll(/['\\]/g, '\\$&').replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, (sign) => `\\u{${sign.codePointAt(0)?.toString(16)}}`)}'`;
}

function formatAccess(key: string | number): string {
  if (typeof key === 'number') return `[${key}]`;
  return IDENTIFIER.test(key) ? `.${key}` : `[${quote(key)}]`;
}

class StepWriter {
  /** Of the steps whose responses are used. Each begins with its user, so that none is a word of the language. */
  readonly #names = new Map<Step, string>();
  /** The expression for each form of a secret, the longest first. */
  readonly #secrets: readonly (readonly [text: string, expression: string])[];

  constructor(steps: readonly Step[], variables: ReadonlyMap<string, string>) {
    this.#secrets = [...variables]
      .flatMap(([value, name]) => {
        const variable = `process.env${formatAccess(name)}`;
        return [
          [value, variable],
          [encodeText(value), `encodeURIComponent(${variable})`],
        ] as const;
      })
      .sort(([a], [b]) => b.length - a.length);
    const used = new Set(steps.flatMap(listSources));
    const counts = new Map<string, number>();
    for (const step of steps.filter((one) => !one.given && (one.credential || used.has(one)))) {
      const path = step.operation?.path ?? '';
      const noun = step.credential
        ? 'login'
        : step.isMailbox
          ? 'mails'
          : `${findNoun(path) || 'result'} ${Array.isArray(step.data) ? 'list' : ''}`;
      const name =
        step.user.name +
        toWords(noun)
          .map((word) => word.replace(/./, (first) => first.toUpperCase()))
          .join('');
      counts.set(name, (counts.get(name) ?? 0) + 1);
      this.#names.set(step, counts.get(name) === 1 ? name : `${name}${counts.get(name)}`);
    }
  }

  format(step: Step): readonly string[] {
    const { user, method, target, headers, body, encoding, credential } = step;
    const start = `${this.#names.has(step) ? `const ${this.#names.get(step)} = ` : ''}await `;
    if (step.grant?.kind === 'sqlite')
      return [
        `// Set-up: some operations are denied to the other users, so this one gets a role from a trigger. ${step.grant.service} needs`,
        `//   ready: ${JSON.stringify({ command: step.grant.ready })}`,
      ];
    if (step.grant)
      return [
        '// Set-up: some operations are denied to the other users, so this one gets a role in the database.',
        ...this.#formatGrant(step.grant),
      ];
    if (step.isMailbox) return [`${start}readMail(${this.#formatValue(toOrigin(user, user.email))});`];
    const call = `${start}${user.name}.send(${quote(method)}, ${this.#formatTarget(target)}`;
    const fields = body === undefined ? 'undefined' : this.#formatValue(body, '', MAX_WIDTH - call.length);
    const content =
      body === undefined || encoding === 'json'
        ? fields
        : `fill(new ${encoding === 'form' ? 'URLSearchParams' : 'FormData'}(), ${fields})`;
    const rest = headers?.size ? [content, this.#formatValue(headers)] : body === undefined ? [] : [content];
    const given = step.given && `given[${step.given.index}]`;
    const line = given
      ? `${user.name}.adopt(${given}.headers${step.reply.headers.length > 0 ? `, ${given}.replyHeaders` : ''});`
      : `${[call, ...rest].join(', ')});`;
    if (credential === undefined) return [line];
    const token = this.#formatValue(credential.token);
    return [
      line,
      `${user.name}.headers${formatAccess(credential.header)} = ${credential.prefix ? `\`${credential.prefix}\${${token}}\`` : token};`,
    ];
  }

  #formatGrant({ server, port, database, command }: ServerGrant): readonly string[] {
    const { use, service, user = use === 'postgres' ? use : 'root', password = '' } = server;
    const login = use === 'mongodb' && password === '' ? '' : `${encodeText(user)}:${encodeText(password)}@`;
    const url = `${use}://${login}${service}:${port}`;
    const run = (program: string, ...args: readonly string[]): readonly string[] => [
      `execFileSync(${quote(program)}, ${this.#formatValue(args)});`,
    ];
    if (use === 'postgres') return run('psql', `${url}/${encodeText(database)}`, '-c', command);
    if (use === 'mysql')
      return run(
        'mysql',
        '-h',
        service,
        '-P',
        `${port}`,
        '-u',
        user,
        `--password=${password}`,
        '-e',
        command,
      );
    return [
      "const { MongoClient } = createRequire(process.cwd() + '/')('mongodb');",
      `const mongo = await MongoClient.connect(${this.#formatText(url)});`,
      `await mongo.db(${quote(database)}).command(${command});`,
      'await mongo.close();',
    ];
  }

  #formatText(text: string): string {
    const [secret, expression = ''] = this.#secrets.find(([one]) => text.includes(one)) ?? [];
    if (secret === undefined) return quote(text);
    return text
      .split(secret)
      .flatMap((part) => [expression, ...(part === '' ? [] : [this.#formatText(part)])])
      .slice(1)
      .join(' + ');
  }

  /** Encoded text has no backtick, backslash or brace. */
  #formatTarget(target: Step['target']): string {
    if (target.every((part) => typeof part === 'string')) return this.#formatText(target.join(''));
    if (target[0] instanceof Reference) return this.#formatValue(target[0]);
    const parts = target.map((part) => {
      if (typeof part === 'string')
        return this.#formatText(part) === quote(part) ? part : `\${${this.#formatText(part)}}`;
      return encodeText(part.value) === `${part.value}`
        ? `\${${this.#formatValue(part)}}`
        : `\${encodeURIComponent(${this.#formatValue(part)})}`;
    });
    return `\`${parts.join('')}\``;
  }

  #formatValue(value: Value, indent = '', width = MAX_WIDTH - 20): string {
    if (value === IMAGE) return 'createImage()';
    if (typeof value !== 'object') return typeof value === 'string' ? this.#formatText(value) : `${value}`;
    if (value instanceof Reference)
      return `${value.step.expression ?? this.#names.get(value.step)}${value.keys.map(formatAccess).join('')}${value.pattern ? `.match(${value.pattern})[1]` : ''}`;
    if (!(value instanceof Map))
      return `[${[...value.values()].map((item) => this.#formatValue(item, indent)).join(', ')}]`;
    const formatKey = (key: string): string =>
      key === '__proto__' ? `[${quote(key)}]` : IDENTIFIER.test(key) ? key : quote(key);
    const members = [...value].map(
      ([key, member]) => `${formatKey(key)}: ${this.#formatValue(member, `${indent}  `)}`,
    );
    if (members.length === 0) return '{}';
    return members.join(', ').length + 8 <= width
      ? `{ ${members.join(', ')} }`
      : `{\n${members.map((member) => `${indent}  ${member},\n`).join('')}${indent}}`;
  }
}
