import type { IncomingMessage, ServerResponse } from 'node:http';
import { assert } from '../../../base/lib/assert.ts';
import { getEffectiveMethod } from '../compat/legacy-request.ts';
import type { RouteDescription } from './openapi.ts';
import { methodNotAllowed, Problem } from './problem.ts';
import { type HttpReply, sendError, sendReply } from './reply.ts';
import { checkHeaders, getHeaderRules, type HeaderRules } from './request-headers.ts';

/** A request and its response, with the URL split into path and query. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly method: string;
  readonly path: string;
  readonly query: string;
  /** Responds to an error; see `sendError`. */
  readonly fail: (error: unknown) => void;
}

/** The argument of a route handler. */
export interface RouteCall extends Exchange {
  /** The value of the route's `{id}` or `{key}` placeholder, still percent-encoded. */
  readonly pathParameter: string;
}

/** A route: its handler, plus the OpenAPI description and access rule that it inherits. */
export interface Route<Context> extends RouteDescription {
  /** Returns the reply, or nothing if it writes the response itself. Throws or rejects with `Problem`. */
  readonly handle: (
    context: Context,
    call: RouteCall,
  ) => HttpReply | Promise<HttpReply> | void | Promise<void>;
}

const METHODS = ['GET', 'HEAD', 'PUT', 'POST', 'DELETE'];

/** Splits the URL into path and query. Accepts the absolute URLs of proxies too (RFC 9112, §3.2.2). */
export function createExchange(
  request: IncomingMessage,
  response: ServerResponse,
  reportError: (error: unknown) => void,
): Exchange {
  const { method = 'GET', url = '/' } = request;
  // Replaces the scheme and host with `/`. Any other target, such as `*`, just gets that prefix.
  const target = url.startsWith('/') ? url : url.replace(/^(https?:\/\/[^/?#]*\/?)?/i, '/');
  const queryIndex = target.indexOf('?');
  const path = queryIndex === -1 ? target : target.slice(0, queryIndex);
  const query = queryIndex === -1 ? '' : target.slice(queryIndex + 1);
  const fail = (error: unknown): void =>
    sendError(response, getEffectiveMethod(method, path), error, reportError);
  return { request, response, method, path, query, fail };
}

interface TableEntry<Context> {
  readonly route: Route<Context>;
  /** The method and the template. */
  readonly name: string;
  readonly headerRules: HeaderRules;
  /** The route's path pattern, such as `/partition/{key}`. */
  readonly template: string;
}

interface RouteMatch<Context> extends TableEntry<Context> {
  readonly pathParameter: string;
}

/**
 * Dispatches HTTP requests to routes. Routes are keyed by method and path, such as `GET /partition/{key}`,
 * and a path has at most one placeholder. Used by both nodes and the cluster controller.
 */
export class RouteTable<Context> {
  readonly #exactRoutes = new Map<string, RouteMatch<Context>>();
  readonly #patterns: { readonly pattern: RegExp; readonly entry: TableEntry<Context> }[] = [];

  constructor(routes: Readonly<Record<string, Route<Context>>>) {
    for (const [name, route] of Object.entries(routes)) {
      const [method = '', template = ''] = name.split(' ');
      const entry = { route, name, headerRules: getHeaderRules(method, route), template };
      if (template.includes('{')) this.#patterns.push({ pattern: createPattern(name), entry });
      else this.#exactRoutes.set(name, { ...entry, pathParameter: '' });
    }
  }

  /** Returns the matching route, if any. HEAD matches GET routes. */
  find(method: string, path: string): RouteMatch<Context> | undefined {
    const name = `${method === 'HEAD' ? 'GET' : method} ${path}`;
    const exactMatch = this.#exactRoutes.get(name);
    if (exactMatch !== undefined) return exactMatch;
    for (const { pattern, entry } of this.#patterns) {
      const pathParameter = pattern.exec(name)?.[1];
      if (pathParameter === undefined) continue;
      // Faster than a spread.
      const { route, headerRules, template } = entry;
      return { route, name: entry.name, headerRules, template, pathParameter };
    }
    return undefined;
  }

  /** Whether a request needs no token. A wrong method on a public path needs none, and gets 405, not 401. */
  isPublic(method: string, path: string): boolean {
    return (this.find(method, path) ?? this.find('GET', path))?.route.isPublic === true;
  }

  /** Runs the matching route and sends its reply. Rejects with `Problem` if the request fails. */
  async serve(context: Context, exchange: Exchange): Promise<void> {
    const match = this.find(exchange.method, exchange.path);
    if (match === undefined) return this.#replyWithoutRoute(exchange);
    checkHeaders(exchange.request.headers, match.headerRules, match.name);
    const reply = await match.route.handle(context, { ...exchange, pathParameter: match.pathParameter });
    if (reply !== undefined) sendReply(exchange.response, reply);
  }

  /** For a request without a route: answers OPTIONS, and throws a 404 or 405 `Problem` otherwise. */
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

/** Compiles a route name to a pattern. `{id}` matches up to ten digits; `{key}` may contain slashes. */
function createPattern(name: string): RegExp {
  const pattern = name
    .replace('{id}', '(\\d{1,10})')
    // Match an empty key too, so that the client gets "the key is empty" instead of a 404.
    .replace('/kv/{key}', '/kv/(.*)')
    .replace('{name}', '(.*)')
    .replace('{key}', '(.+)');
  assert(!/\{[a-z]/.test(pattern), 'a path has one parameter, {id}, {key} or {name}:', name);
  return new RegExp(`^${pattern}$`);
}
