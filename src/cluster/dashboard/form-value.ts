import { stringifyDeep } from '../../base/lib/json.ts';

/** A value in the key form. Only the user changes its type, so that no edit is read in another way than the original. */
export interface FormValue {
  readonly type: 'text' | 'json';
  readonly text: string;
}

/** A text field turns a carriage return into a line feed, and shows the others as nothing or all alike. */
const UNEDITABLE = /(?![\t\n])[\p{Cc}\p{Cs}]/u;

export function toFormValue(value: unknown): FormValue {
  return typeof value === 'string' && !UNEDITABLE.test(value)
    ? { type: 'text', text: value }
    : { type: 'json', text: stringifyDeep(value) };
}

/**
 * Returns the body of a write. JSON is passed verbatim, so that a node can refuse a number that it would change.
 * @throws SyntaxError
 */
export function formatValueBody({ type, text }: FormValue): string {
  if (type === 'text') return JSON.stringify({ value: text });
  JSON.parse(text);
  return `{"value":${text}}`;
}
