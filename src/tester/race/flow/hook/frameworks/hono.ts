import { findObjects } from '../patch.ts';
import type { Route } from '../report.ts';

export async function listHonoRoutes(): Promise<readonly Route[]> {
  const applications = await findObjects<{ readonly routes: readonly Route[] }>(
    'routes',
    'router',
    '_basePath',
  );
  // The outermost application has the routes of all others, with their whole paths.
  const [routes = []] = applications
    .map((one) => one.routes.map(({ method, path }) => ({ method, path })))
    .sort((a, b) => JSON.stringify(b).length - JSON.stringify(a).length);
  // Such as `/:id{[0-9]+}`.
  return routes.map(({ method, path }) => ({ method, path: path.replaceAll(/\{.*?\}(?=\??(?:\/|$))/g, '') }));
}
