/** Sorts the values of a request by where its client has them from. */

import { isSafeMethod } from '../../services/explain/traffic/effects.ts';
import { decodePercents } from '../../services/traffic/http.ts';
import type { Row } from '../../services/traffic/stored-data.ts';
import { toFieldName } from '../check/edits.ts';
import type { RequestValues } from '../check/observation.ts';
import type { FlowRequest } from './flow.ts';
import { findHeader, IDEMPOTENCY_KEY, parseMessage, toRequestRow, toResponseRow } from './http-message.ts';

const CREDENTIAL_HEADER = /auth|cookie|token|session|key/;
/** A write is compared with this many GETs before it. */
const MAX_READS = 10;
const TOKEN = /^[\w.+/=|~:-]{16,}$/;

export function listRequestValues(
  { bytes, route, index }: FlowRequest,
  flow: readonly FlowRequest[],
): RequestValues {
  const message = parseMessage(bytes);
  const [path = '', ...values] = toRequestRow(message).flatMap(([, value]) => value || []);
  const tokens = values.filter(
    (value) =>
      TOKEN.test(value) &&
      flow
        .slice(0, index)
        .some(({ response }) => response.includes(value) || parseMessage(response).body.includes(value)),
  );
  const headers = message.headers.filter(
    ([name]) => CREDENTIAL_HEADER.test(name) && !IDEMPOTENCY_KEY.test(name),
  );
  return {
    isSafe: isSafeMethod(route),
    ...(route.startsWith('DELETE ') && { isDelete: true }),
    ...(/^(?:PUT|PATCH) /.test(route) && { isEdit: true }),
    named: [...path.split('/').filter(Boolean).map(decodePercents), ...values],
    credentials: [...headers.map(([, value]) => decodePercents(value)), ...tokens],
    inputs: values.filter((value) => !tokens.includes(value)),
  };
}

/** What a write sends back of the responses to earlier GETs. */
export interface Echo {
  /** By the last part of each field's name. */
  readonly fields: Row;
  readonly hasEtag: boolean;
}

export function findEcho(
  { bytes, route, index }: FlowRequest,
  flow: readonly FlowRequest[],
): Echo | undefined {
  if (isSafeMethod(route)) return undefined;
  const message = parseMessage(bytes);
  const read = flow
    .slice(0, index)
    .filter((other) => isSafeMethod(other.route))
    .slice(-MAX_READS)
    .map(({ response }) => parseMessage(response));
  const toFields = (row: Row): Row => row.map(([path, value]) => [toFieldName(path), value]);
  const returned = new Set(toFields(read.flatMap(toResponseRow)).map(String));
  const fields = toFields(toRequestRow(message).slice(1)).filter(
    ([name, value]) =>
      value &&
      (returned.has(`${[name, value]}`) || read.some(({ body }) => body.includes(`value="${value}"`))),
  );
  const hasEtag = read.length > 0 && (findHeader(message.headers, /^if-match$/) ?? '*') !== '*';
  return fields.length > 0 || hasEtag ? { fields, hasEtag } : undefined;
}
