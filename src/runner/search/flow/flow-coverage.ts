/** Compares a flow with the description of its application, for the coverage of `race`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../../base/os/user-error.ts';
import { isRefused } from '../../../check/races/observation.ts';
import type { Survey, SurveyedRequest } from '../race/play/survey.ts';
import type { FlowCoverage } from '../race/search/coverage.ts';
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
export async function readFlowCoverage(
  folder: string,
  named: string | undefined,
  { requests, served = '' }: Survey,
): Promise<FlowCoverage | string | undefined> {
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
    return measureFlow(addRoutes(await parseDescription(found), routes), requests);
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
  const toSegments = (path: string): readonly string[] => path.split('/').filter(Boolean).reverse();
  const countFixed = ({ path }: Operation): number =>
    toSegments(path).filter((segment) => !segment.includes('{')).length;
  // Paths are compared from their ends, since a description often lacks their common start.
  const ranked = operations.toSorted(
    (a, b) => countFixed(b) - countFixed(a) || b.path.length - a.path.length,
  );
  const used = requests.map((request) => {
    const [method, target = ''] = request.split(/[ ?]/);
    const sent = toSegments(target);
    const fits = (segment: string, index: number): boolean =>
      segment.includes('{')
        ? sent[index]?.endsWith(segment.slice(segment.lastIndexOf('}') + 1)) === true
        : segment === sent[index];
    return ranked.find((operation) => operation.method === method && toSegments(operation.path).every(fits));
  });
  return operations
    .filter((operation) => isWriting(operation) && !used.includes(operation))
    .map(nameOperation);
}
