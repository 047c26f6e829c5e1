/** Gives a request the bytes that the script's `send` would give it, and the marks for the hook. */

import { formatRequest } from '../play/fetch.ts';
import { BODY_END, WATCH_HEADER } from './hook/report.ts';
import { encodeText, IMAGE, IMAGE_BASE64, type Request, type Step, TOKEN_HEADER, toPlain } from './step.ts';

const BOUNDARY = 'orrery-boundary';

/** @param earlier the steps so far, from which its user has cookies and credentials */
export function encodeRequest(request: Request, host: string, earlier: readonly Step[]): string {
  const { user, method, target, isMailbox } = request;
  const headers = isMailbox
    ? new Map<string, string>()
    : collectHeaders(earlier.filter((step) => step.user === user));
  const [type, body] = encodeBody(request) ?? [];
  if (type !== undefined) headers.set('content-type', type);
  for (const [name, value] of request.headers ?? [])
    headers.set(
      name,
      name === 'cookie' ? addCookies(headers.get(name), String(value)) : String(toPlain(value)),
    );
  if (request.isWatched) headers.set(WATCH_HEADER, '1');
  const parts = target.map((part, index) =>
    typeof part === 'string' ? part : index === 0 ? part.value : encodeText(part.value),
  );
  return formatRequest(`${method} ${parts.join('')}`, host, [...headers], body);
}

/** A cookie that the application has set beats a made-up one. */
function addCookies(kept: string | undefined, added: string): string {
  const pairs = [added, kept ?? []].flat().flatMap((text) => text.split('; '));
  return [...new Map(pairs.map((pair) => [pair.split('=')[0], pair])).values()].join('; ');
}

export function collectHeaders(steps: readonly Step[]): Map<string, string> {
  const [headers, cookies] = [new Map<string, string>(), new Map<string, string>()];
  for (const { reply, credential, given } of steps) {
    for (const [name, value] of Object.entries(given?.headers ?? {})) headers.set(name, value);
    const sent = given?.headers['cookie']?.split(/; */).map((pair) => ['set-cookie', pair] as const) ?? [];
    for (const [header, text] of [...sent, ...reply.headers]) {
      if (TOKEN_HEADER.test(header)) headers.set(header, text);
      if (header !== 'set-cookie') continue;
      const [pair = '', name = '', value = ''] = /([^=;]*)=?([^;]*)/.exec(text) ?? [];
      headers.set('cookie', [...cookies.set(name, pair).values()].join('; '));
      if (/[cx]srf/i.test(name)) headers.set(`x-${name.toLowerCase()}`, unescape(value));
    }
    if (credential) headers.set(credential.header, credential.prefix + credential.token.value);
  }
  return headers;
}

function encodeBody({
  body,
  encoding,
  isWatched,
}: Request): readonly [type: string, body: Buffer] | undefined {
  if (body === undefined) return undefined;
  if (encoding === 'json')
    return ['application/json', Buffer.from(`${JSON.stringify(toPlain(body))}${isWatched ? BODY_END : ''}`)];
  const fields = Object.entries(Object(toPlain(body))).flatMap(([name, value]) =>
    [value].flat().map((item) => [name, item] as const),
  );
  if (encoding === 'form')
    return [
      'application/x-www-form-urlencoded',
      Buffer.from(fields.map((pair) => pair.map(encodeText).join('=')).join('&')),
    ];
  const parts = fields.flatMap(([name, value]) => [
    `--${BOUNDARY}\r\nContent-Disposition: form-data; name="${name.replaceAll(/["\r\n]/g, encodeText)}"`,
    ...(value === IMAGE
      ? ['; filename="image.png"\r\nContent-Type: image/png\r\n\r\n', Buffer.from(IMAGE_BASE64, 'base64')]
      : [`\r\n\r\n${typeof value === 'object' ? JSON.stringify(value) : value}`]),
    '\r\n',
  ]);
  return [
    `multipart/form-data; boundary=${BOUNDARY}`,
    Buffer.concat([...parts, `--${BOUNDARY}--\r\n`].map((part) => Buffer.from(part))),
  ];
}
