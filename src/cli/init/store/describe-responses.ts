/** Derives the `value`, `missing` and `ok` of a route from responses whose meaning is known. */
import { type Json, tryParseJson } from '../../../base/lib/json.ts';
import type { ResponsePattern } from '../../../sim/scenario/http-api.ts';
import type { StoreResponse } from '../../../systems/node/http/store-routes.ts';

/** A response to a request for `key`. */
export interface Sample extends StoreResponse {
  readonly key: string;
}

/** Other fields, such as the name of the leader, may change in a run although they are steady at its start. */
const OUTCOME_FIELDS = ['ok', 'success', 'status', 'result', 'committed'];

/** Returns the scalars of a JSON body by their paths, with `{key}` for the key. Returns undefined for other bodies. */
function listFields({ body, key }: Sample): ReadonlyMap<string, Json> | undefined {
  const walk = (json: Json, path: readonly string[]): readonly (readonly [string, Json])[] =>
    typeof json === 'object' && json !== null
      ? Object.entries(json).flatMap(([name, item]) => walk(item, [...path, name]))
      : [[path.join('.') || '.', json]];
  const json = tryParseJson(body.replaceAll(key, '{key}')) as Json | undefined;
  return json === undefined ? undefined : new Map(walk(json, []));
}

/** Numbers in a message are those of a node, a version or a time. */
function generalize(text: string, key: string): string {
  return text.replaceAll(key, '{key}').replace(/\d+/g, '*');
}

export function findValuePlace(sample: Sample, value: string): string | undefined {
  const fields = listFields(sample);
  if (fields !== undefined) {
    // A deeper copy is likely that of a single replica.
    const paths = [...fields.keys()].filter((path) => fields.get(path) === value);
    return paths.sort((a, b) => a.split('.').length - b.split('.').length)[0];
  }
  const parts = sample.body.trim().split(value);
  return parts.length === 2 ? parts.map((part) => generalize(part, sample.key)).join('{value}') : undefined;
}

/** Describes a missing key narrowly, by how its response differs from `found`, so that an error does not match. */
export function describeMissing(missing: Sample, found: Sample, valuePlace: string): ResponsePattern {
  const status = [missing.status];
  if (missing.status === 404) return { status };
  const [fields, foundFields] = [listFields(missing), listFields(found)];
  const telling = [...(fields ?? [])].flatMap(([path, value]) =>
    value === '{key}' || (typeof value !== 'number' && value !== foundFields?.get(path))
      ? [[path, typeof value === 'string' ? generalize(value, missing.key) : value] as const]
      : [],
  );
  if (telling.length === 0) return { status, body: generalize(missing.body.trim(), missing.key) };
  const lacksValue = foundFields?.has(valuePlace) === true && !fields?.has(valuePlace);
  return { status, json: Object.fromEntries(telling), ...(lacksValue && { lacks: valuePlace }) };
}

/** Describes what the responses to a first and a second write of a key have in common. */
export function describeSuccess(first: Sample, second: Sample): ResponsePattern | undefined {
  const [fields, others] = [listFields(first), listFields(second)];
  if (fields === undefined || fields.has('.'))
    return first.body === second.body ? { body: generalize(first.body.trim(), first.key) } : undefined;
  const steady = [...fields].filter(
    ([path, value]) => OUTCOME_FIELDS.includes(path) && value === others?.get(path),
  );
  if (steady.length > 0) return { json: Object.fromEntries(steady) };
  return fields.has('error') ? { json: { error: fields.get('error') ?? null } } : { lacks: 'error' };
}
