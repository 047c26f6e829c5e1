/** The entry of `flow-hook.cjs`, which Node loads before the application. */
import { type IncomingMessage, Server, type ServerResponse } from 'node:http';
import { followExpress } from './frameworks/express.ts';
import { followFastify } from './frameworks/fastify.ts';
import { listHonoRoutes } from './frameworks/hono.ts';
import { listKoaRoutes } from './frameworks/koa.ts';
import { listNextRoutes } from './frameworks/next.ts';
import { beforeCall } from './patch.ts';
import { BODY_END, ROUTES_PATH, WATCH_HEADER } from './report.ts';
import { followClassValidator } from './validators/class-validator.ts';
import { followJoi } from './validators/joi.ts';
import { followMulter } from './validators/multer.ts';
import { beginRequest, copyIfWatched, report, reportChoices, watch } from './watch.ts';

/** NestJS runs on one of the first two. The last two search the heap, which takes longer. */
const ROUTE_TABLES = [followExpress(), followFastify(), listNextRoutes, listKoaRoutes, listHonoRoutes];

async function reportRoutes(): Promise<void> {
  for (const list of ROUTE_TABLES) {
    const routes = await list();
    if (routes.length > 0) return report({ kind: 'routes', routes });
  }
}

let watchesSearches = false;

function watchRequest(request: IncomingMessage): void {
  beginRequest();
  request.headers = watch(request.headers, 'header');
  // Middleware parses forms into these, and may replace them with clean copies.
  for (const place of ['body', 'query'] as const) {
    let assigned: unknown;
    Object.defineProperty(request, place, {
      configurable: true,
      enumerable: true,
      get: () => assigned ?? watch(Reflect.get(Object.getPrototypeOf(request), place, request), place),
      set: (value: unknown) => {
        assigned = watch(value, place);
      },
    });
  }
  // Arrays are patched only now, so that the application starts at its usual speed.
  if (!watchesSearches)
    for (const name of ['includes', 'indexOf']) beforeCall(Array.prototype, name, reportChoices);
  watchesSearches = true;
}

Server.prototype.emit = new Proxy(Server.prototype.emit, {
  apply(emit, server, args: [string, IncomingMessage, ServerResponse]): unknown {
    const [event, request, response] = args;
    if (event === 'request' && request.url === ROUTES_PATH)
      return reportRoutes()
        .catch(console.error)
        .finally(() => response.end());
    if (event === 'request' && WATCH_HEADER in request.headers) watchRequest(request);
    return Reflect.apply(emit, server, args);
  },
});

JSON.parse = new Proxy(JSON.parse, {
  apply(parse, self, args: unknown[]): unknown {
    const value: unknown = Reflect.apply(parse, self, args);
    return `${args[0]}`.endsWith(BODY_END) ? watch(value, 'body') : value;
  },
});

// A proxy cannot be cloned.
globalThis.structuredClone = new Proxy(structuredClone, {
  apply: (clone, self, args): unknown => copyIfWatched(args[0]) ?? Reflect.apply(clone, self, args),
});

followJoi();
followClassValidator();
followMulter();
