import { afterLoad, beforeCall } from '../patch.ts';
import type { Route } from '../report.ts';

interface Router {
  readonly stack?: readonly Layer[];
}

interface Layer {
  readonly route?: { readonly methods: object };
  readonly handle: Router;
}

interface Application {
  /** Express 4 has these two, and throws if `router` is read. */
  readonly lazyrouter?: unknown;
  readonly _router?: Router;
  readonly router: Router;
  path(): string;
}

/** Returns a function that lists the routes of Express 4 and 5. */
export function followExpress(): () => readonly Route[] {
  const applications = new Set<Application>();
  // A layer keeps only the compiled form of its path.
  const paths = new WeakMap<Layer, unknown>();
  afterLoad<new (...args: unknown[]) => Layer>(
    /\/(?:express\d*\/lib\/router|router\/lib)\/layer\.js$/,
    (module) => {
      module.exports = new Proxy(module.exports, {
        construct(Original, args) {
          const layer = new Original(...args);
          paths.set(layer, args[0]);
          return layer;
        },
      });
    },
  );
  afterLoad<object>(/\/express\d*\/lib\/application\.js$/, ({ exports }) =>
    beforeCall(exports, 'init', (application: Application) => applications.add(application)),
  );
  return () => listRoutes(applications, paths);
}

function listRoutes(
  applications: ReadonlySet<Application>,
  paths: WeakMap<Layer, unknown>,
): readonly Route[] {
  const routers = new Map<unknown, Router | undefined>(
    [...applications].map((one) => [one, one.lazyrouter ? one._router : one.router]),
  );
  const mounted = new Set<unknown>();
  const list = (router: Router | undefined, prefix: string): readonly Route[] =>
    (router?.stack ?? []).flatMap((layer) => {
      // Several paths of one layer lead to the same handler.
      const [own] = [paths.get(layer)].flat();
      const path = own === '/' ? prefix : `${prefix}/${typeof own === 'string' ? own : `(${own})`}`;
      mounted.add(layer.handle);
      if (layer.route === undefined) return list(routers.get(layer.handle) ?? layer.handle, path);
      const methods = Object.keys(layer.route.methods);
      // `all` adds every method there is, and is mostly used for middleware.
      return methods.includes('acl') ? [] : methods.map((method) => ({ method, path }));
    });
  // An application knows its own path, unless a router has mounted it.
  return [...applications]
    .map((one) => [one, list(routers.get(one), one.path())] as const)
    .flatMap(([one, routes]) => (mounted.has(one) ? [] : routes));
}
