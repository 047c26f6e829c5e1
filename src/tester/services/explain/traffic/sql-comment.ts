/** Reads where a statement comes from in the comment that sqlcommenter appends: pairs like `route='%2Fcart'`, with commas between. */

import { attempt } from '../../../../base/lib/attempt.ts';

const PAIR = /(?:^|,)\s*(\w+)='((?:\\.|[^'\\])*)'/g;
const MAX_LENGTH = 120;

/** Returns the file, or else the controller and its action, or else the route. */
export function readSqlComment(statement: string): string | undefined {
  const comment = /^\/\*(.*)\*\/[\s;]*$/.exec(statement.slice(statement.lastIndexOf('/*')))?.[1] ?? '';
  const tags = new Map([...comment.matchAll(PAIR)].map(([, key, value = '']) => [key, decode(value)]));
  const action = [tags.get('controller'), tags.get('action')].filter(Boolean).join('#');
  const place = tags.get('file') || tags.get('source_location') || action || tags.get('route');
  return place ? place.replace(/\p{Cc}/gu, ' ').slice(0, MAX_LENGTH) : undefined;
}

function decode(value: string): string {
  const text = value.replaceAll("\\'", "'");
  return attempt(() => decodeURIComponent(text)) ?? text;
}
