import type { Key } from '../../../base/model/ids.ts';
import { parseKey, type QueryParameters } from '../rest/parameters.ts';
import { badRequest } from '../rest/problem.ts';

/** Legacy routes that modify state although they use GET. A read-only token must not allow them. */
const WRITING_PATHS: ReadonlySet<string> = new Set([
  '/setKey',
  '/pop',
  '/setkey',
  '/api/addSlave',
  '/api/popSlave',
  '/api/testKeys',
]);

/** Returns the method to check access for: PUT for a legacy route that writes, otherwise the actual one. */
export function getEffectiveMethod(method: string, path: string): string {
  return WRITING_PATHS.has(path) ? 'PUT' : method;
}

/** Returns the `key` parameter. Throws `Problem` if it is missing or invalid. */
export function requireKey(query: QueryParameters): Key {
  return parseKey(requireParameter(query, 'key'));
}

/** Returns a query parameter. Throws `Problem` if it is missing. */
export function requireParameter(query: QueryParameters, name: string): string {
  const value = query.getText(name);
  if (value === undefined) throw badRequest(`?${name}= is missing`);
  return value;
}
