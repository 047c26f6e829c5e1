import { findObjects } from '../patch.ts';
import type { Route } from '../report.ts';

/** A route of `@koa/router` or `koa-router`. */
interface Layer {
  readonly methods: readonly string[];
  readonly path: unknown;
  readonly stack: readonly object[];
}

export async function listKoaRoutes(): Promise<readonly Route[]> {
  const routers = await findObjects<{ readonly stack: readonly Layer[] }>(
    'stack',
    'methods',
    'params',
    'opts',
  );
  const layers = routers
    .flatMap(({ stack }) => stack)
    .filter(({ path, methods }) => typeof path === 'string' && !methods.includes('ACL'));
  // An outer router has a copy of each layer, with a longer path and the same handlers.
  const isInner = ({ stack, path, methods }: Layer): boolean =>
    layers.some(
      (other) =>
        other.stack.at(-1) === stack.at(-1) &&
        `${other.methods}` === `${methods}` &&
        other.path !== path &&
        (path === '/' || `${other.path}`.endsWith(`${path}`)),
    );
  return layers
    .filter((layer) => !isInner(layer))
    .flatMap(({ methods, path }) => methods.map((method) => ({ method, path: `${path}` })));
}
