import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readText } from '../../../base/os/read-text.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { AcceptedKeys } from './accepted-keys.ts';

export const ACCEPTED_FILE = 'orrery-accepted.txt';

/** The searches share the file, and each prints its own form of keys. */
const KEY_FORMS = {
  race: /^(?:race|crash|retry|leak|order|ignore|skip) /,
  explore: /^[\w-]+-[\da-f]{8}(?:\s|$)/,
  sweep: /^[\w-]+: /,
};
export type SearchName = keyof typeof KEY_FORMS;
const FREE_TEXT_KEY = /^(?:protocol|assertion|always|sometimes):\s|^(?:recovery|clients): [^#]*: /;
const MAX_SHOWN_LINES = 20;
const MAX_SHOWN_LENGTH = 120;
/** No key is longer. */
const MAX_KEY_LENGTH = 1000;

/** @param file by default the one beside the scenario, if it exists */
export function findAcceptedFile(scenarioFile: string, file?: string): string | undefined {
  return file ?? [join(dirname(scenarioFile), ACCEPTED_FILE)].find(existsSync);
}

/** The keys of known findings, one a line. */
export class AcceptedFile {
  readonly keys: AcceptedKeys;
  readonly #path: string | undefined;
  readonly #lines: readonly string[];

  constructor(path: string | undefined) {
    this.#path = path;
    const text = path === undefined ? '' : readText(path, 'configuration');
    this.#lines = text.split(/\r\n?|[\n\x85\u2028\u2029]/).map((line) => line.trim());
    this.keys = new AcceptedKeys(this.#lines.flatMap(listReadings));
  }

  /** After a search, names the keys that have accepted failures with different causes. */
  formatTooBroad(): readonly string[] {
    return [...this.keys.coveredKeys]
      .filter(([, keys]) => keys.size > 1)
      .flatMap(([broad, keys]) => [
        `${this.#path}: “${shorten(broad, MAX_SHOWN_LENGTH)}” accepts ${keys.size} different failures; replace it with those that you know:`,
        ...[...keys].slice(0, MAX_SHOWN_LINES).map((key) => `  ${key}`),
      ]);
  }

  /** After a search, names the lines that it has not used, unless they belong to another search. */
  formatUnused(search: SearchName): readonly string[] {
    const notes = this.#lines.flatMap((line, index) => {
      const readings = listReadings(line);
      if (readings.length === 0 || readings.some((key) => this.keys.isUsed(key))) return [];
      const hasForm = (form: RegExp): boolean => form.test(toPlainSpaces(line));
      const start = `${this.#path}:${index + 1}: “${shorten(line, MAX_SHOWN_LENGTH)}” has no effect`;
      if (hasForm(KEY_FORMS[search]))
        return `${start} in this search; correct it, or remove it if it is out of date`;
      return Object.values(KEY_FORMS).some(hasForm)
        ? []
        : `${start}; write the key of a finding, ignore NAME or skip NAME`;
    });
    const moreCount = notes.length - MAX_SHOWN_LINES;
    return [
      ...notes.slice(0, MAX_SHOWN_LINES),
      ...(moreCount > 0 ? [`${this.#path}: and ${moreCount} more without effect`] : []),
    ];
  }
}

/** Lists the keys that a line may mean. A `#` after a space begins a comment, but in a key it also stands for a number. */
function listReadings(line: string): readonly string[] {
  if (line === '' || line.startsWith('#')) return [];
  const [, word, name = ''] = /^(ignore|skip)\s+(.+)/.exec(line) ?? [];
  if (word !== undefined) return [`${word} ${name.split(/\s#/, 1)[0]?.trimEnd()}`];
  // These keys quote the application. Read as a comment, their `#` would also accept a failure with a shorter text.
  const commentStart = FREE_TEXT_KEY.test(line) ? /(?:\s\s|\t)#/g : /\s#/g;
  const starts = Array.from(line.slice(0, MAX_KEY_LENGTH).matchAll(commentStart), ({ index }) =>
    line.slice(0, index).trimEnd(),
  );
  return [line, ...starts].flatMap((key) => [key, toPlainSpaces(key)]);
}

function toPlainSpaces(text: string): string {
  return text.replace(/\s+/g, ' ');
}
