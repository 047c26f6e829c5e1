/** Reads what a refusal says about the fields of a request. No standard covers that, so this knows the common validators. */

import { isObject, isScalar, type Scalar, type Schema } from './description.ts';
import type { Report } from './hook/report.ts';
import { toWords } from './known-values.ts';
import type { Step, Value } from './step.ts';

const MAX_DEPTH = 6;
const MAX_LENGTH = 4000;
/** Their values repeat the request, or are no message. */
const ECHO = /^(?:input|value|stack|trace|url|timestamp)$/;
const FIELD_KEYS = ['loc', 'field', 'param', 'property', 'path'];
/** The messages of Joi, Ajv, class-validator and Mongoose. */
const DEMAND =
  /required property '(\w+)'|(\w+)["'`]? (?:is required|is a required|should not be empty|must be|cannot be (?:null|empty))/g;

/** A column that must have a value, in the words of PostgreSQL, MySQL and SQLite. */
const NULL_COLUMN =
  /null value in column "(\w+)"|Field '(\w+)' doesn't have a default|NOT NULL constraint failed: \w+\.(\w+)/g;
const CHOICE =
  /(?:one of(?: the following values)?:? \[?["']?|(?:should|must) be (?:either )?(?:["']|(?=[a-z_]+(?:, [a-z_]+)*,? or ))|Expected ')([\w-]+)/;
/** The kinds of values that a message may ask for. */
const TYPES: readonly (readonly [RegExp, readonly Scalar[]])[] = [
  [/\bboolean\b/i, [true]],
  [/\b(?:date|datetime|timestamp|iso.?8601)\b/i, ['2020-02-03T12:00:00Z', '2020-02-03']],
  [/(?<!phone |one )\b(?:number|integer|numeric|decimal|float|double|bigint)\b/i, [1]],
];

export interface Complaints {
  /** Whether the text of the response is about its input. Otherwise only the reports count. */
  readonly isRefusal: boolean;
  /** What the hook has seen of the request. */
  readonly reports: readonly Report<Schema>[];
  /** The fields that it asks for, which the description may lack. */
  readonly demanded: readonly string[];
  /** @param sent the value of the field, which a message may quote in place of its name */
  mentions(field: string, sent?: unknown): boolean;
  /** The values that it says a field must have. */
  listChoices(field: string, sent: unknown): readonly Value[];
}

export function readComplaints({ data, reply }: Step, isRefusal = true): Complaints {
  const { reports = [], cause = '', body } = reply;
  const messages = isRefusal
    ? [data ?? body.replace(/<br>.*/s, ''), cause.replace(' for type ', ' for ')].flatMap((one) =>
        listMessages(one, '', 0),
      )
    : [];
  const find = (field: string, sent: unknown): readonly string[] =>
    messages
      .map((message) => message.join(' '))
      .filter(
        (text) =>
          ` ${toWords(text).join(' ')} `.includes(` ${toWords(field).join(' ')} `) ||
          (typeof sent === 'string' && sent.length > 3 && text.includes(sent)),
      );
  const listSearched = (field: string): readonly string[] =>
    reports.flatMap((one) =>
      isRefusal && one.kind === 'choices' && one.path.at(-1) === field ? one.choices : [],
    );
  const columns = messages.flatMap(([, text]) =>
    [...text.matchAll(NULL_COLUMN)].map((match) => match.slice(1).join('')),
  );
  return {
    isRefusal,
    reports,
    demanded: messages
      .flatMap(([field, text]) =>
        field !== '' && /required|missing|blank|empty/i.test(text)
          ? [field]
          : [...text.matchAll(DEMAND)].map(([, a, b]) => a ?? b ?? ''),
      )
      .concat(
        columns.flatMap((name) => [name, name.replaceAll(/_(.)/g, (_, letter) => letter.toUpperCase())]),
      )
      .filter((name) => /^[a-z_]\w*$/.test(name) && !/^(?:body|field|value|argument|header)$/.test(name)),
    mentions: (field, sent) => find(field, sent).length + listSearched(field).length > 0,
    listChoices: (field, sent) => [
      ...listSearched(field),
      ...find(field, sent).flatMap((text) => listWanted(text, field, sent)),
    ],
  };
}

function listWanted(message: string, field: string, sent: unknown): readonly Value[] {
  const choice = CHOICE.exec(message.slice(Math.max(0, message.indexOf(field))))?.[1];
  if (choice !== undefined) return [choice];
  if (!isScalar(sent)) return [];
  const text = message.replace(field, '').replace(/\b(?:received|got)\b.*/, '');
  if (/\b(?:array|list)\b/i.test(text)) return [[sent]];
  if (typeof sent !== 'string') return /\bstring\b/i.test(text) ? [`${sent}`] : [];
  return TYPES.find(([pattern]) => pattern.test(text))?.[1].filter((value) => value !== sent) ?? [];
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
    // As in Zod's `fieldErrors: { message: […] }`, a field may have such a name too.
    const isOfField =
      field !== '' && Array.isArray(member) && !/^_?(?:errors|details|issues|messages)$/.test(key);
    const isGeneral =
      /^(?:messages?|msg|errors?|details?|issues|code|type|data)$/.test(key) ||
      (depth === 0 && !Array.isArray(member));
    return listMessages(member, named ?? (isGeneral && !isOfField ? field : key), depth + 1);
  });
}
