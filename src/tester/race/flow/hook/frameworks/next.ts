import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { Route } from '../report.ts';

/** Lists the route handlers in the build of a Next.js application. Each exports a function for each of its methods. */
export async function listNextRoutes(): Promise<readonly Route[]> {
  const manifest = resolve('.next/server/app-paths-manifest.json');
  if (!existsSync(manifest)) return [];
  const load = createRequire(manifest);
  const routes: Route[] = [];
  for (const [name, file] of Object.entries<string>(load(manifest))) {
    if (!name.endsWith('/route')) continue;
    // A folder in parentheses only groups routes.
    const path = name.replaceAll(/\/\([^/]*\)|\/route$/g, '').replaceAll(/\[(\w+)\]/g, ':$1');
    const methods = await Promise.resolve()
      .then(async () => Object.keys((await load(`./${file}`)).routeModule.userland))
      // The handler is built for the edge runtime, or fails when it is loaded. A request will tell.
      .catch(() => ['POST']);
    routes.push(...methods.map((method) => ({ method, path })));
  }
  return routes;
}
