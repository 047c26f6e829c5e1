/** Reads what a response of 400 or 422 says about the fields of a request. No standard covers that, so this knows the common validators. */
import { isObject } from './description.ts';
import { toWords } from './known-values.ts';
import type { Step } from './step.ts';

const MAX_DEPTH = 6;
const MAX_LENGTH = 4000;
/** Their values repeat the request, or are no message. */
const ECHO = /^(?:input|value|stack|trace|url|timestamp)$/;
const FIELD_KEYS = ['loc', 'field', 'param', 'property', 'path'];
/** The messages of Joi, Ajv, class-validator and Mongoose. */
const DEMAND =
  /required property '(\w+)'|(\w+)["'`]? (?:is required|is a required|should not be empty|must be|cannot be (?:null|empty))/g;

export interface Complaints {
  /** The fields that it asks for, which the description may lack. */
  readonly demanded: readonly string[];
  mentions(field: string): boolean;
  /** The values that it says a field must have. */
  listChoices(field: string): readonly string[];
}

export function readComplaints({ data, reply }: Step): Complaints {
  const messages = listMessages(data ?? reply.body, '', 0);
  const find = (field: string): readonly string[] =>
    messages
      .map((message) => message.join(' '))
      .filter((text) => ` ${toWords(text).join(' ')} `.includes(` ${toWords(field).join(' ')} `));
  return {
    demanded: messages
      .flatMap(([field, text]) =>
        field !== '' && /required|missing|blank|empty/i.test(text)
          ? [field]
          : [...text.matchAll(DEMAND)].map(([, a, b]) => a ?? b ?? ''),
      )
      .filter((name) => /^[a-z_]\w*$/.test(name) && !/^(?:body|field|value)$/.test(name)),
    mentions: (field) => find(field).length > 0,
    listChoices: (field) =>
      find(field).flatMap(
        (text) =>
          /(?:one of(?: the following values)?:? \[?["']?|should be '|Expected ')([\w-]+)/.exec(
            text.slice(Math.max(0, text.indexOf(field))),
          )?.[1] ?? [],
      ),
  };
}

function listMessages(
  data: unknown,
  field: string,
  depth: number,
): readonly (readonly [field: string, text: string])[] {
  if (typeof data === 'string') return [[field, data.slice(0, MAX_LENGTH)]];
  if (depth > MAX_DEPTH) return [];
  if (Array.isArray(data)) return data.flatMap((item) => listMessages(item, field, depth + 1));
  if (!isObject(data)) return [];
  const named = FIELD_KEYS.flatMap((key) => data[key]).findLast(
    (name): name is string => typeof name === 'string' && /^\w+$/.test(name),
  );
  return Object.entries(data).flatMap(([key, member]) => {
    if (
      typeof member !== 'object'
        ? ECHO.test(key) || FIELD_KEYS.includes(key)
        : /^(?:input|target|_original|loc)$/.test(key)
    )
      return [];
    const isGeneral =
      /^(?:messages?|msg|errors?|details?|issues|code|type|data)$/.test(key) ||
      (depth === 0 && !Array.isArray(member));
    return listMessages(member, named ?? (isGeneral ? field : key), depth + 1);
  });
}
