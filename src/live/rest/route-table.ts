import type { IncomingMessage, ServerResponse } from 'node:http';
import { assert } from '../../lib/assert.ts';
import type { RouteDescription } from './openapi.ts';
import { methodNotAllowed, Problem } from './problem.ts';
import type { HttpReply } from './reply.ts';
import { sendReply } from './reply.ts';

/** A request with its parsed URL, and its reply. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly method: string;
  readonly path: string;
  readonly query: string;
}

/** An exchange that matches a route. */
export interface RouteCall extends Exchange {
  /** The parameter of the path, percent-encoded. */
  readonly parameter: string;
}

/** What `/openapi.json` and the docs say of a route, who may use it, and its handler. */
export interface Route<Context> extends RouteDescription {
  /** @returns nothing if it replies itself. @throws Problem, or rejects with one */
  readonly handle: (
    context: Context,
    call: RouteCall,
  ) => HttpReply | Promise<HttpReply> | void | Promise<void>;
}

const METHODS = ['GET', 'HEAD', 'PUT', 'POST', 'DELETE'];

/** Splits the URL of a request. Proxies send it whole, with scheme and host (RFC 9112, §3.2.2). */
export function openExchange(request: IncomingMessage, response: ServerResponse): Exchange {
  const { method = 'GET', url = '/' } = request;
  const target = url.startsWith('/') ? url : url.replace(/^(https?:\/\/[^/?#]*\/?)?/i, '/');
  const queryIndex = target.indexOf('?');
  const path = queryIndex === -1 ? target : target.slice(0, queryIndex);
  const query = queryIndex === -1 ? '' : target.slice(queryIndex + 1);
  return { request, response, method, path, query };
}

interface RouteMatch<Context> {
  readonly route: Route<Context>;
  /** The path as the route has it, such as `/partition/{key}`. */
  readonly template: string;
  readonly parameter: string;
}

/** The routes of a server, by method and path, such as `GET /partition/{key}`. A path has at most one parameter. */
export class RouteTable<Context> {
  readonly #fixed = new Map<string, RouteMatch<Context>>();
  readonly #patterns: {
    readonly pattern: RegExp;
    readonly route: Route<Context>;
    readonly template: string;
  }[] = [];

  constructor(routes: Readonly<Record<string, Route<Context>>>) {
    for (const [name, route] of Object.entries(routes)) {
      const template = name.slice(name.indexOf(' ') + 1);
      if (template.includes('{')) this.#patterns.push({ pattern: createPattern(name), route, template });
      else this.#fixed.set(name, { route, template, parameter: '' });
    }
  }

  /** HEAD is handled as GET. */
  find(method: string, path: string): RouteMatch<Context> | undefined {
    const name = `${method === 'HEAD' ? 'GET' : method} ${path}`;
    const fixed = this.#fixed.get(name);
    if (fixed !== undefined) return fixed;
    for (const { pattern, route, template } of this.#patterns) {
      const parameter = pattern.exec(name)?.[1];
      if (parameter !== undefined) return { route, template, parameter };
    }
    return undefined;
  }

  /** Whether a request needs no token. One without a route needs none where GET needs none, so that it gets its 405. */
  isPublic(method: string, path: string): boolean {
    return (this.find(method, path) ?? this.find('GET', path))?.route.isPublic === true;
  }

  /** Passes a request to its route, and sends the reply. Rejects with a Problem if it is refused. */
  async serve(context: Context, exchange: Exchange): Promise<void> {
    const match = this.find(exchange.method, exchange.path);
    if (match === undefined) return this.#replyWithoutRoute(exchange);
    const reply = await match.route.handle(context, { ...exchange, parameter: match.parameter });
    if (reply !== undefined) sendReply(exchange.response, reply);
  }

  /** Replies to OPTIONS. @throws Problem for any other method, or if there is no such path */
  #replyWithoutRoute({ method, path, response }: Exchange): void {
    const methods = METHODS.filter((candidate) => this.find(candidate, path) !== undefined);
    if (methods.length === 0)
      throw new Problem(
        404,
        'No such page',
        `there is no ${method} ${path}; GET /openapi.json lists all routes`,
      );
    const allowed = [...methods, 'OPTIONS'];
    if (method !== 'OPTIONS') throw methodNotAllowed(method, allowed);
    response.writeHead(204, { allow: allowed.join(', ') }).end();
  }
}

/** Numbers of nodes have up to ten digits. Keys may contain slashes. */
function createPattern(name: string): RegExp {
  const pattern = name
    .replace('{id}', '(\\d{1,10})')
    // An empty key matches here, so that its refusal says what is wrong.
    .replace('/kv/{key}', '/kv/(.*)')
    .replace('{key}', '(.+)');
  assert(!/\{[a-z]/.test(pattern), 'a path has one parameter, {id} or {key}:', name);
  return new RegExp(`^${pattern}$`);
}
