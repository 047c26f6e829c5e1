/** Derives the `value`, `missing` and `ok` of a route from responses whose meaning is known. */
import type { Json } from '../../../../base/lib/json.ts';
import type { ResponsePattern } from '../../../plan/store-api.ts';
import { listJsonFields, type StoreResponse } from '../../../services/responses/response-kind.ts';
import { generalizeText, listValuePlaces } from '../../../services/responses/templates.ts';

/** A response to a request for `key`. */
export interface Sample extends StoreResponse {
  readonly key: string;
}

/** Other fields, such as the name of the leader, may change in a run although they are steady at its start. */
const OUTCOME_FIELDS = ['ok', 'success', 'status', 'result', 'committed'];

/** Returns the scalars of a JSON body by their paths, with `{key}` for the key. Returns undefined for other bodies. */
function listFields({ body, key }: Sample): ReadonlyMap<string, Json> | undefined {
  return listJsonFields(body.replaceAll(key, '{key}'));
}

/** A value within a longer text of JSON shows that the store has kept a whole body that was guessed wrongly. */
export function findValuePlace(sample: Sample, value: string): string | undefined {
  const isJson = listFields(sample) !== undefined;
  return listValuePlaces(sample, value).find((place) => !isJson || !place.includes('{value}'));
}

/** Describes a missing key narrowly, by how its response differs from `found`, so that an error does not match. */
export function describeMissing(missing: Sample, found: Sample, valuePlace: string): ResponsePattern {
  const status = [missing.status];
  if (missing.status === 404) return { status };
  const [fields, foundFields] = [listFields(missing), listFields(found)];
  const telling = [...(fields ?? [])].flatMap(([path, value]) =>
    value === '{key}' || (typeof value !== 'number' && value !== foundFields?.get(path))
      ? [[path, typeof value === 'string' ? generalizeText(value, missing.key) : value] as const]
      : [],
  );
  if (telling.length === 0) return { status, body: generalizeText(missing.body.trim(), missing.key) };
  const lacksValue = foundFields?.has(valuePlace) === true && !fields?.has(valuePlace);
  return { status, json: Object.fromEntries(telling), ...(lacksValue && { lacks: valuePlace }) };
}

/** Describes what the responses to a first and a second write of a key have in common. */
export function describeSuccess(first: Sample, second: Sample): ResponsePattern | undefined {
  const [fields, others] = [listFields(first), listFields(second)];
  if (fields === undefined || fields.has('.'))
    return first.body === second.body ? { body: generalizeText(first.body.trim(), first.key) } : undefined;
  const steady = [...fields].filter(
    ([path, value]) => OUTCOME_FIELDS.includes(path) && value === others?.get(path),
  );
  if (steady.length > 0) return { json: Object.fromEntries(steady) };
  return fields.has('error') ? { json: { error: fields.get('error') ?? null } } : { lacks: 'error' };
}
