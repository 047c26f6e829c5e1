/** Compares a flow with the description of its application, for the coverage and the keys of `race`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../../base/os/user-error.ts';
import { isRefused } from '../check/observation.ts';
import type { KnownRoutes } from '../find-races.ts';
import type { Survey, SurveyedRequest } from '../play/survey.ts';
import type { FlowCoverage } from '../search/coverage.ts';
import { type Description, isWriting, nameOperation, type Operation } from './description.ts';
import {
  extractDescription,
  findDescriptionFile,
  isUrl,
  parseDescription,
  readDescriptionFile,
} from './find-description.ts';
import { addRoutes, ROUTES_FILE } from './routes.ts';

/** Returns undefined without a description, and a sentence if it cannot be read. */
export async function readKnownRoutes(
  folder: string,
  named: string | undefined,
  { requests, served = '' }: Survey,
): Promise<KnownRoutes | string | undefined> {
  const routesFile = existsSync(join(folder, ROUTES_FILE)) ? ROUTES_FILE : undefined;
  const source = named ?? findDescriptionFile(folder) ?? routesFile;
  if (source === undefined) return undefined;
  try {
    const found = isUrl(source)
      ? { source, text: extractDescription(served) ?? '' }
      : readDescriptionFile(folder, source);
    const routes =
      routesFile === undefined || routesFile === source
        ? undefined
        : await parseDescription(readDescriptionFile(folder, routesFile));
    const description = addRoutes(await parseDescription(found), routes);
    return {
      coverage: measureFlow(description, requests),
      declare: (route) => declareRoute(description, route),
    };
  } catch (error) {
    if (error instanceof UserError) return error.message;
    throw error;
  }
}

export function measureFlow(
  description: Description,
  requests: readonly Pick<SurveyedRequest, 'summary' | 'status'>[],
): FlowCoverage {
  const accepted = requests.flatMap(({ summary, status }) => (isRefused(status) ? [] : [summary]));
  return {
    lacking: listUnused(description, accepted),
    knownWriterCount: description.operations.filter(isWriting).length,
  };
}

/** Returns the writing operations that none of the requests, such as `POST /v1/pets/7?all=1`, is for. */
export function listUnused({ operations }: Description, requests: readonly string[]): readonly string[] {
  const used = requests.map((request) => {
    const [method = '', path = ''] = request.split(/[ ?]/);
    return findOperation(operations, method, path);
  });
  return operations
    .filter((operation) => isWriting(operation) && !used.includes(operation))
    .map(nameOperation);
}

/** Puts `?` for the parameters of a route, such as `POST /ponds/lily/visits`. */
export function declareRoute({ operations, basePaths }: Description, route: string): string {
  const [method = '', path = ''] = route.split(' ');
  const sent = toSegments(path);
  // Without a fixed start, as in `/{slug}`, a template fits the end of unrelated routes, whose keys must stay apart.
  const isAnchored = (operation: Operation): boolean => {
    const start = `${sent.slice(toSegments(operation.path).length)}`;
    return (
      !operation.path.startsWith('/{') ||
      ['', operation.basePath ?? '', ...basePaths].some((base) => `${toSegments(base)}` === start)
    );
  };
  const declared = toSegments(findOperation(operations.filter(isAnchored), method, path)?.path ?? '');
  let index = sent.length;
  // In `{name}:cancel`, the end of the segment tells operations apart.
  return `${method} ${path.replaceAll(/[^/]+/g, (segment) => {
    index -= 1;
    return /^\{[^{}]*\}$/.test(declared[index] ?? '') ? '?' : segment;
  })}`;
}

/** Paths are compared from their ends, since a description often lacks their common start. */
function toSegments(path: string): readonly string[] {
  return path.split('/').filter(Boolean).reverse();
}

export function findOperation(
  operations: readonly Operation[],
  method: string,
  path: string,
): Operation | undefined {
  const sent = toSegments(path);
  const fits = (segment: string, index: number): boolean =>
    segment.includes('{')
      ? sent[index]?.endsWith(segment.slice(segment.lastIndexOf('}') + 1)) === true
      : segment === sent[index];
  const countFixed = (operation: Operation): number =>
    toSegments(operation.path).filter((segment) => !segment.includes('{')).length;
  return operations
    .filter((operation) => operation.method === method && toSegments(operation.path).every(fits))
    .sort((a, b) => countFixed(b) - countFixed(a) || b.path.length - a.path.length)[0];
}
