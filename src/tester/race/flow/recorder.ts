/**
 * The part of a flow that runs the owner's script. The flow reads the script's traffic each time that it runs, and so holds
 * none of its values. Whatever else the script does, such as a statement with `psql`, happens too.
 */
import type { Header } from '../../services/traffic/exchange.ts';
import { RECORDING_PROXY_PORT } from '../play/in-process.ts';
import type { Encoding } from './description.ts';

/** An item of `given` in the flow. */
export interface Recorded {
  readonly method: string;
  readonly origin: string;
  /** With the query. */
  readonly path: string;
  readonly segments: readonly string[];
  /** Without those that describe only this one request. */
  readonly headers: Readonly<Record<string, string>>;
  readonly encoding: Encoding;
  readonly fields?: unknown;
  /** The fields with other values of the same form, for a second user. */
  readonly varied?: unknown;
  readonly status: number;
  readonly replyHeaders: readonly Header[];
  readonly text: string;
  readonly data?: unknown;
}

export interface Recording {
  readonly given: readonly Recorded[];
  /** Set if the script has failed. */
  readonly error?: string;
}

export const RECORDING_URL = new URL('http://localhost:29471');
export const RECORDING_MARK = 'orrery-flow-recorded';

export const RECORD = String.raw`/** Runs a script through a proxy, and returns its requests with their responses. */
async function record([program, ...args], given = []) {
  const [{ spawn }, http] = [await import('node:child_process'), await import('node:http')];
  const own = /^(host|connection|user-agent|expect)$|^(accept|content-|transfer-|proxy-|sec-|if-)|idempotency|request-id/;
  const shift = (sign) => (/\d/.test(sign) ? (+sign + 5) % 10 : { q: 'z', Q: 'Z' }[sign] ?? (sign < 'a' ? 'Q' : 'q'));
  const vary = (_, value) => (typeof value === 'number' ? value + 5 : value?.replace?.(/\w(?=@|$)/, shift) ?? value);
  async function forward(request, response) {
    const { method, headers: { 'accept-encoding': _, 'proxy-connection': __, expect, ...headers } } = request;
    const { origin, pathname, search } = new URL(request.url, 'http://' + headers.host);
    const one = { method, origin, path: pathname + search, segments: pathname.split('/').map(unescape), status: 0, replyHeaders: [], text: '' };
    one.headers = Object.fromEntries(Object.entries(headers).filter(([name]) => !own.test(name)));
    given.push(one);
    const body = Buffer.concat(await request.toArray());
    const form = /^\s*[{[]/.test(body) ? undefined : await new Response(body, { headers }).formData().catch(() => {});
    one.encoding = !form ? 'json' : /multipart/.test(headers['content-type']) ? 'multipart' : 'form';
    one.fields = form ? Object.fromEntries(form) : parse(String(body));
    one.varied = one.fields && JSON.parse(JSON.stringify(one.fields), vary);
    const reply = await new Promise((resolve, reject) =>
      http.request(origin + one.path, { method, headers, agent: false }, resolve).on('error', reject).end(body));
    const content = Buffer.concat(await reply.toArray());
    one.replyHeaders = Object.entries(reply.headersDistinct).flatMap(([name, all]) => all.map((value) => [name, value]));
    Object.assign(one, { status: reply.statusCode, text: String(content), data: parse(String(content), reply.headers.location) });
    response.writeHead(reply.statusCode, reply.rawHeaders).end(content);
  }
  const proxy = http.createServer((request, response) => forward(request, response).catch(() => response.destroy()));
  await new Promise((resolve) => proxy.listen(${RECORDING_PROXY_PORT}, '127.0.0.1', resolve));
  // Node ignores http_proxy.
  const redirect = ({ Socket: { prototype } }, from, port, { connect } = prototype) => {
    prototype.connect = function (...all) {
      const [options, listener] = all.flat();
      return connect.apply(this, +options.port === from ? [{ ...options, host: '127.0.0.1', port }, listener] : all);
    };
  };
  const { port } = proxy.address();
  const preload = '(' + redirect + ')(await import("node:net"), ' + [new URL(BASE).port || 80, port] + ')';
  const NODE_OPTIONS = (process.env.NODE_OPTIONS ?? '') + ' --import=data:text/javascript,' + encodeURIComponent(preload);
  const env = { ...process.env, http_proxy: 'http://127.0.0.1:' + port, no_proxy: '', NO_PROXY: '', NODE_OPTIONS };
  const child = spawn(program, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const errors = child.stderr.toArray().catch(() => []);
  const status = await new Promise((resolve, reject) => child.on('close', resolve).on('error', reject));
  proxy.close();
  if (status !== 0) throw new Error('exit status ' + status + '\n' + (await errors).join(''));
  return given;
}`;

/** Returns statements that run the script, and then serve their `Recording`. */
export function formatRecordingServer(command: readonly string[]): string {
  return `const given = [];
const error = await record(${JSON.stringify(command)}, given).then(() => {}, ({ message }) => message);
(await import('node:http')).createServer((_, response) => response.end(JSON.stringify({ given, error })))
  .listen(${RECORDING_URL.port}, '127.0.0.1', () => console.log('${RECORDING_MARK}'));`;
}
