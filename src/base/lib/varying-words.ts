/** Masks the words in which a program's lines differ from run to run. Keys of failures depend on the result. */

/** A word or several that punctuation joins, such as a number, time, address, ID or source position. */
const TOKEN = /\w+(?:[-.:\u00b5]\w+)*/g;
/** Two panics with the same message are told apart by their lines. */
const SOURCE_LINE = /^.+\.(?:[cm]?[jt]sx?|go|rs|py|rb|php|java|kt|scala|cs|c|cc|cpp|h|erl|exs?|zig):\d+/;
/** What `drawRandomValue` returns. Values are known by their form, since those of a preload are in no trace. */
const RANDOM_VALUE = /(?:^|_)[a-z]{14}(?:_|$)/;
/** Such as `authentication`. Fewer than one random value in 1000 looks like this, and then gets a key of its own. */
const ENGLISH_WORD =
  /^(?!.*[^aeiouy]{5}).*(?:ion|ing|ble|ity|ies|ness|[ae]n(?:t|ce)|ive|ous|ure|[rstz]ed|[ltz]er|tor|[elst]ly|[cn]al|[ht]ic)s?$/;

/**
 * Replaces numbers, times, addresses and IDs by `#`, and keeps source lines.
 * @param hasWorkload whether the line may quote the random values of a workload, which are then masked too
 */
export function maskVaryingWords(line: string, { hasWorkload = true } = {}): string {
  const varies = (word: string): boolean =>
    /\d/.test(word) || (hasWorkload && RANDOM_VALUE.test(word) && !ENGLISH_WORD.test(word));
  return line
    .replaceAll(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b[a-f]{8,}\b/gi, '0')
    .replaceAll(
      TOKEN,
      (token) =>
        SOURCE_LINE.exec(token)?.[0] ??
        token.replaceAll(/[\w\u00b5]+/g, (word) => (varies(word) ? '#' : word)),
    )
    .replaceAll(/(?:(?<!\w)-)?#(?:[-.:,/ ]+#)*/g, '#');
}
