import { RANDOM_VALUE_LENGTH } from '../../../sim/clients/draw-operation.ts';

/** A message hardly shares so many letters with a random value by chance: at the value's start, and anywhere. */
const MIN_PREFIX_LENGTH = 5;
const MIN_PART_LENGTH = 7;
const RANDOM_VALUE = new RegExp(`^[a-z]{${RANDOM_VALUE_LENGTH}}$`);

/** The values that a run has sent, without their padding. They tell a value from a message in its place. */
export class WrittenValues {
  readonly #all = new Set<string>();
  readonly deletedKeys = new Set<string>();
  readonly #keys = new Set<string>();
  readonly #randomByKey = new Map<string, Set<string>>();

  add(key: string, value: string | null): void {
    // A key without a digit could be a word of a message.
    if (/^\D.*\d/.test(key)) this.#keys.add(key);
    if (value === null) return;
    this.#all.add(value);
    if (RANDOM_VALUE.test(value))
      this.#randomByKey.set(key, (this.#randomByKey.get(key) ?? new Set<string>()).add(value));
  }

  /** A value of another key counts too, and so does one with any padding. */
  has(text: string): boolean {
    return this.#all.has(text) || this.#all.has(text.replace(/\.[a-z]+$/, ''));
  }

  hasStart(key: string, text: string): boolean {
    return [...(this.#randomByKey.get(key) ?? [])].some((value) => value.startsWith(text));
  }

  /** Returns a value that is a word of the text. The values of counters are too common for that. */
  findIn(text: string): string | undefined {
    return text.match(/\b[a-z]\w*(?:\.\w+)*/g)?.find((word) => this.has(word));
  }

  /** Whether the text has another key or a part of a value, and otherwise only the words of requests. */
  isOfOtherRequest(key: string, text: string): boolean {
    const words = (text.match(/\w+/g) ?? []).filter(
      (word) => word !== key && !this.has(word) && !/^(?:set|put|get|del(?:ete)?)$/i.test(word),
    );
    const isPart = (word: string): boolean =>
      word.length >= MIN_PART_LENGTH &&
      [...this.#all].some((value) => RANDOM_VALUE.test(value) && value.includes(word));
    return words.length > 0 && words.every((word) => this.#keys.has(word) || isPart(word));
  }

  /** Whether the text has a part of a value of this key, but no whole value among readable words. */
  isDamaged(key: string, text: string): boolean {
    const sharesPart = (value: string): boolean =>
      (text.length >= MIN_PREFIX_LENGTH && value.startsWith(text)) ||
      [...value.slice(MIN_PART_LENGTH - 1)].some((_, at) =>
        text.includes(value.slice(at, at + MIN_PART_LENGTH)),
      );
    return (
      (this.findIn(text) === undefined || /(?!\s)[\p{Cc}\ufffd]/u.test(text)) &&
      [...(this.#randomByKey.get(key) ?? [])].some(sharesPart)
    );
  }
}
