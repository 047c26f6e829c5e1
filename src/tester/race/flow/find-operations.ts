/** Collects the operations of a running application, from its OpenAPI description and from its route table. */
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { badInput } from '../../../base/os/user-error.ts';
import type { Description, DescriptionText } from './description.ts';
import {
  extractDescription,
  findDescriptionFile,
  parseDescription,
  readDescriptionFile,
  SERVED_PATHS,
} from './find-description.ts';
import { addRoutes, describeRoutes, ROUTES_FILE } from './routes.ts';
import type { SimulatedServer } from './simulated-server.ts';

export interface FoundOperations {
  readonly description: Description;
  /** The file or URL from which `race` can read them. It is empty if only the owner's requests are known. */
  readonly source: string;
  /** The whole route table, if it has added any operation. */
  readonly routes?: Description | undefined;
}

export interface OperationSources {
  readonly folder: string;
  readonly subfolder: string | undefined;
  /** The path or URL at which the application serves its description. */
  readonly served: string | undefined;
  /** A description that has been read already. */
  readonly given: FoundOperations | undefined;
  readonly usesRoutes: boolean;
}

/** @throws UserError */
export async function findOperations(
  server: SimulatedServer,
  sources: OperationSources,
): Promise<FoundOperations> {
  const routes = await describeRoutes(
    sources.usesRoutes ? await runInMacrotask(() => server.listRoutes()) : [],
  );
  const found = sources.given ?? (await parseFound(await runInMacrotask(() => discover(server, sources))));
  if (found !== undefined) {
    const description = addRoutes(found.description, routes);
    const hasMore = description.operations.some((one) => one.isUndescribed);
    return { description, source: found.source, routes: hasMore ? routes : undefined };
  }
  if (routes !== undefined) return { description: routes, source: ROUTES_FILE, routes };
  if (server.givenCommand) {
    const warnings = ['no other routes are known; list their paths and methods in a file for --openapi'];
    return { description: { basePaths: [], operations: [], keyHeaders: [], warnings }, source: '' };
  }
  throw badInput(
    `${server.url.origin} has no routes of Express, Fastify, NestJS, Koa, Hono, Next.js, Flask or Django, and no OpenAPI description is in the usual places; name one with --openapi, in which paths and methods are enough, or write the flow by hand`,
  );
}

/** @throws UserError */
export async function parseFound(text: DescriptionText | undefined): Promise<FoundOperations | undefined> {
  return text && { description: await parseDescription(text), source: text.source };
}

/** What the application serves is never out of date, so that comes first. */
function discover(
  server: SimulatedServer,
  { served, folder, subfolder }: OperationSources,
): DescriptionText | undefined {
  for (const [url, { status, body }] of server.browse(served === undefined ? SERVED_PATHS : [served])) {
    const text = status === 200 ? extractDescription(body) : undefined;
    if (text !== undefined) return { source: url.href, text };
    if (served !== undefined)
      throw badInput(
        `GET ${url} gets ${status || 'no response'}, and no OpenAPI description; give another --openapi`,
      );
  }
  const file = findDescriptionFile(folder, subfolder);
  return file === undefined ? undefined : readDescriptionFile(folder, file);
}
