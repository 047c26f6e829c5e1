/**
 * Finds secrets in text. The decoders cut long values, and what they keep decides verdicts, so it cannot be masked
 * first. The masker therefore recognizes the pieces that a cut leaves, as well as whole secrets.
 */

export const MASK = '***';
/** Ends a masked key, and must survive when the key is masked again on its way out. */
export const KEY_TAG = String.raw` \[[\da-f]{8}\]`;
const PASSWORD = '(?:password|passwd|pwd|secret|api[_-]?key)';
export const SECRET_FIELD = new RegExp(`(?:${PASSWORD}|authorization)$`, 'i');
export const URL_PASSWORD = /(:\/\/[^\s/:@]*:)([^\s/]+)(?=@)/g;
/** The first group of each is what precedes the secret. A code for a colour ends the secret. */
const PATTERNS: readonly RegExp[] = [
  URL_PASSWORD,
  // The same in a text that was cut before the `@`. Digits alone are a port.
  /(:\/\/[^\s/:@]*:)(?!\d*\u2026)[^\s/@\u2026]+(?=\u2026)/g,
  // `"password":"x"`, also inside a JSON string, and `password = 'x'`.
  new RegExp(
    String.raw`((?:${PASSWORD}|authorization)(?:\\?["'])?\s*(?:=>?|:)\s*(\\?["'\x60]))(?:(?!\2|${KEY_TAG})(?:\\.|[^\\\n\x1b]))+`,
    'gi',
  ),
  // `password=x` in a query or a connection string, but not a placeholder of SQL or of a scenario.
  new RegExp(String.raw`(${PASSWORD}=)(?!\$[\d{]|[?=>'"\\\x60])[^\s&;,)'"\x60\x1b]+`, 'gi'),
  /(authorization: *)(?:basic|bearer|digest|token) [^'"\p{Cc}]+/giu,
];

/** A piece of this length is masked wherever it stands. Shorter ones would match ordinary words. */
const PIECE_LENGTH = 12;
/** Beside the mark of a cut, this length is enough. */
export const MIN_SECRET_LENGTH = 4;
/** Such pieces occur by chance inside of digests, words and numbers. */
const WHOLE_WORD_ONLY = /^(?:[\da-f]{0,5}|[A-Z]?[a-z]{0,5}|\d{0,8})$/;
const CUT_MARKS = ['…', '...'];
/** A secret is indexed by anchors of `MIN_SECRET_LENGTH` characters, so far apart that each piece contains one. */
const ANCHOR_DISTANCE = PIECE_LENGTH - MIN_SECRET_LENGTH + 1;
export const UNPRONOUNCEABLE = /[b-df-hj-np-tv-xz]{6}/;
/** A word that can make a piece with the signs around it, or the domain of a mail address. */
const ORDINARY_PART = /(?<=@)[a-z\d.-]+\.[a-z]{2,}(?=>?$)|(?<![A-Za-z\d])[A-Za-z][a-z]{9,14}(?![A-Za-z\d])/g;

/** Masks the values that a text itself labels as secrets, as in `password=x`. */
export function maskLabelled(text: string): string {
  return PATTERNS.reduce((rest, pattern) => rest.replace(pattern, `$1${MASK}`), text);
}

export class Masker {
  readonly #secrets = new Set<string>();
  readonly #ordinaryParts = new Set<string>();
  /** By anchor, the parts of secrets around it, each with the anchor's offset in it. */
  readonly #surroundings = new Map<string, (readonly [part: string, offset: number])[]>();

  add(secret: string): void {
    if (this.#secrets.has(secret)) return;
    this.#secrets.add(secret);
    if (!secret.includes('\n'))
      for (const [part] of secret.matchAll(ORDINARY_PART))
        if (!UNPRONOUNCEABLE.test(part)) this.#ordinaryParts.add(part);
    for (const form of listForms(secret)) {
      const last = form.length - MIN_SECRET_LENGTH;
      for (let at = 0; at < last; at += ANCHOR_DISTANCE) this.#addAnchor(form, at);
      this.#addAnchor(form, last);
    }
  }

  #addAnchor(form: string, at: number): void {
    const anchor = form.slice(at, at + MIN_SECRET_LENGTH);
    const offset = Math.min(at, PIECE_LENGTH);
    const part = form.slice(at - offset, at + PIECE_LENGTH);
    const known = this.#surroundings.get(anchor);
    if (known === undefined) this.#surroundings.set(anchor, [[part, offset]]);
    else if (!known.some((other) => other[0] === part && other[1] === offset)) known.push([part, offset]);
  }

  mask(text: string): string {
    let result = '';
    let maskedUntil = 0;
    for (const [start, end] of mergeRanges(this.#find(text))) {
      if (this.#isOrdinary(text, start, end)) continue;
      if (start > maskedUntil || result === '') result += text.slice(maskedUntil, start) + MASK;
      maskedUntil = end;
    }
    return maskLabelled(result + text.slice(maskedUntil));
  }

  /** Whether a match is only a word or a domain that a secret has too, as `bob@example.com` shares with a sender's address. */
  #isOrdinary(text: string, start: number, end: number): boolean {
    const match = text.slice(start, end);
    return (
      // The names of two addresses may end alike.
      this.#ordinaryParts.has(match.replace(/^[a-z]{0,3}@|^[\W_]|[\W_]$/g, '')) &&
      !CUT_MARKS.some((mark) => text.endsWith(mark, start) || text.startsWith(mark, end)) &&
      ![...this.#secrets].some((secret) => match.includes(secret))
    );
  }

  /** Returns ranges, which may overlap, in the order of their starts. */
  #find(text: string): readonly (readonly [number, number])[] {
    if (this.#secrets.size === 0) return [];
    const ranges: [number, number][] = [];
    for (let at = 0; at + MIN_SECRET_LENGTH <= text.length; at += 1)
      for (const [part, offset] of this.#surroundings.get(text.slice(at, at + MIN_SECRET_LENGTH)) ?? []) {
        const range = matchAround(text, at, part, offset);
        if (range !== undefined) ranges.push(range);
      }
    return ranges.sort(([a], [b]) => a - b);
  }
}

function mergeRanges(sorted: readonly (readonly [number, number])[]): readonly (readonly [number, number])[] {
  const merged: [number, number][] = [];
  for (const [start, end] of sorted) {
    const last = merged.at(-1);
    if (last === undefined || start >= last[1]) merged.push([start, end]);
    else last[1] = Math.max(last[1], end);
  }
  return merged;
}

/** Extends the match of an anchor in both directions, and returns its range if that is to be masked. */
function matchAround(text: string, at: number, part: string, offset: number): [number, number] | undefined {
  const [first, last] = [at - offset, at - offset + part.length];
  let [start, end] = [at, at];
  while (start > first && text[start - 1] === part[start - 1 - first]) start -= 1;
  while (end < last && text[end] === part[end - first]) end += 1;
  // A shorter match can reach an end of the part only if the secret ends there too.
  const isSecret =
    end - start >= PIECE_LENGTH ||
    ((start === first || CUT_MARKS.some((mark) => text.endsWith(mark, start))) &&
      (end === last || CUT_MARKS.some((mark) => text.startsWith(mark, end))) &&
      (!WHOLE_WORD_ONLY.test(part) || isWholeWord(text, start, end)));
  return isSecret ? [start, end] : undefined;
}

/** A word also begins after an escape, such as `\n`, `%20` or the code for a colour. */
function isWholeWord(text: string, start: number, end: number): boolean {
  const before = text.slice(Math.max(0, start - 4), start);
  return /(?:^|[^a-z\d]|\\\w|%\w\w|\[\d+m)$/i.test(before) && !/[a-z\d]/i.test(text.charAt(end));
}

/** Lists the ways in which programs, and Orrery itself, write a secret. */
function listForms(secret: string): ReadonlySet<string> {
  const bytes = Buffer.from(secret);
  const json = JSON.stringify(secret).slice(1, -1);
  const percent = encodeURIComponent(bytes.toString());
  const toHex = (sign: string): string => sign.charCodeAt(0).toString(16);
  const toEscape = (sign: string): string => `\\u${toHex(sign).padStart(4, '0')}`;
  const strictPercent = percent.replace(/[!'()*]/g, (sign) => `%${toHex(sign).toUpperCase()}`);
  const asciiJson = json.replace(/[^ -~]/g, toEscape);
  const forms = [
    secret,
    ...secret.split('\n').map((line) => line.trim()),
    json,
    JSON.stringify(json).slice(1, -1),
    // The JSON of Python, of PHP and of Go.
    asciiJson,
    asciiJson.replaceAll('/', '\\/'),
    json.replace(/[<>&]/g, toEscape),
    percent,
    percent.replace(/%../g, (code) => code.toLowerCase()),
    strictPercent,
    strictPercent.replaceAll('%2F', '/'),
    strictPercent.replaceAll('%20', '+'),
    new URLSearchParams({ '': secret }).toString().slice(1),
    encodeURI(bytes.toString()),
    // Literals of a shell and of SQL.
    secret.replaceAll("'", `'\\''`),
    secret.replaceAll("'", "''"),
    secret.replace(/['"\\]/g, '\\$&'),
    // Packets, as bytes and in hexadecimal.
    bytes.toString('latin1'),
    bytes.toString('hex'),
    // The key of a failure has no numbers.
    secret.replace(/\d+/g, '#'),
    ...listBase64(bytes, 'base64'),
    ...listBase64(bytes, 'base64url'),
  ];
  return new Set(forms.filter((form) => form.length >= MIN_SECRET_LENGTH));
}

/** Within longer data the bytes have one of three alignments, and share a character at each end with their neighbours. */
function listBase64(bytes: Buffer, encoding: 'base64' | 'base64url'): readonly string[] {
  const within = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString(encoding)
      .slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
  );
  return [bytes.toString(encoding), ...within];
}
