/**
 * The request headers that change what a request means: conditions, and those of this API. A route declares the ones
 * that it uses, and any other is refused, since to ignore it would do what the client has not asked for.
 */
import { isSafeMethod } from './access-control.ts';
import type { HeaderValues, ParameterDescription, RouteDescription } from './openapi.ts';
import { badRequest } from './problem.ts';

/** By the header's name in lower case. */
export type HeaderRules = ReadonlyMap<string, HeaderValues>;

const NAMES = [
  'If-Match',
  'If-None-Match',
  'If-Modified-Since',
  'If-Unmodified-Since',
  'If-Range',
  'Idempotency-Key',
  'Idempotency-Repeated',
  'Last-Event-ID',
  'Record-Version',
  'Record-Expires',
] as const;
const NAME_BY_LOWER_CASE = new Map(NAMES.map((name) => [name.toLowerCase(), name]));
/** Any other name with these is a misspelling. */
const OUR_PREFIXES = /^(if|idempotency)-/;

const ETAG_LIST = String.raw`(W/)?"[^"]*"([ \t]*,[ \t]*(W/)?"[^"]*")*`;

export const HEADER_VALUES = {
  any: { pattern: /^/, allowed: 'any text' },
  etags: {
    pattern: new RegExp(String.raw`^\s*(\*|${ETAG_LIST})\s*$`),
    allowed: 'ETags with their quotes, or *',
  },
  star: { pattern: /^\*$/, allowed: '*' },
  rev: { pattern: /^(W\/)?"?[^"*,\s]+"?$/, allowed: 'one rev' },
  idempotencyKey: {
    pattern: /^[\x21-\x7e]{8,64}$/,
    allowed: '8 to 64 printable characters, never used before',
  },
  // OpenAPI has no flag for ignoring case.
  switch: { pattern: /^([01]|[Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee])$/, allowed: 'true, false' },
} as const satisfies Readonly<Record<string, HeaderValues>>;

/**
 * Browsers and caching proxies add these to any read. A whole response is the right answer to each where there is no
 * such ETag, date or range (RFC 9110, §13.1.2, §13.1.3, §13.1.5).
 */
const REVALIDATION_RULES: HeaderRules = new Map([
  ['if-none-match', { pattern: new RegExp(`^${ETAG_LIST}$`), allowed: 'ETags with their quotes' }],
  ['if-modified-since', HEADER_VALUES.any],
  ['if-range', HEADER_VALUES.any],
]);

/** A client may add these to every request. A read is safe to repeat, and a declared first attempt needs no protection. */
const UNPROTECTED_RULES = {
  read: [
    ['idempotency-key', HEADER_VALUES.idempotencyKey],
    ['idempotency-repeated', HEADER_VALUES.switch],
  ],
  write: [
    ['idempotency-key', { ...HEADER_VALUES.idempotencyKey, needs: 'Idempotency-Repeated' }],
    [
      'idempotency-repeated',
      { pattern: /^(0|false)$/i, allowed: 'false, since this request could happen twice' },
    ],
  ],
} as const;

export const headerParameter = (
  name: (typeof NAMES)[number],
  values: HeaderValues,
  description: string,
): ParameterDescription => ({
  name,
  in: 'header',
  schema: { type: 'string', ...(values !== HEADER_VALUES.any && { pattern: values.pattern.source }) },
  description,
  values,
});

export function getHeaderRules(method: string, { parameters = [] }: Partial<RouteDescription>): HeaderRules {
  const rules = new Map<string, HeaderValues>(
    isSafeMethod(method) ? [...REVALIDATION_RULES, ...UNPROTECTED_RULES.read] : UNPROTECTED_RULES.write,
  );
  for (const { name, values } of parameters) if (values !== undefined) rules.set(name.toLowerCase(), values);
  return rules;
}

/**
 * Throws a 400 `Problem` for a header that `rules` lacks, or whose value they do not allow.
 * @param subject names the request in the message
 */
export function checkHeaders(
  headers: Readonly<Record<string, unknown>>,
  rules: HeaderRules,
  subject: string,
): void {
  for (const lowerCase in headers) {
    const name = NAME_BY_LOWER_CASE.get(lowerCase) ?? (OUR_PREFIXES.test(lowerCase) ? lowerCase : undefined);
    if (name === undefined || headers[lowerCase] === undefined) continue;
    const [text, values] = [String(headers[lowerCase]), rules.get(lowerCase)];
    if (values === undefined) throw badRequest(`${subject} takes no ${name}: leave it out`);
    if (values.needs !== undefined && headers[values.needs.toLowerCase()] === undefined)
      throw badRequest(`${subject} could happen twice, despite its ${name}: leave the header out`);
    if (!values.pattern.test(text))
      throw badRequest(`${name} is ${text || 'empty'}; allowed: ${values.allowed}`);
  }
}
