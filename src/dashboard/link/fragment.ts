import type { Change } from '../../explore/recorded/change.ts';
import { isChange } from '../../explore/recorded/change.ts';
import { tryParseJson } from '../../lib/json.ts';
import { compressText, decompressText } from './compress.ts';

/** The run encoded in a link: all its inputs, and its expected digest. */
export interface LinkedRun {
  /** The name of the testcase file. Its extension determines how the text is parsed. */
  readonly file: string;
  readonly text: string;
  /** undefined: the seed of the testcase. */
  readonly seed: number | undefined;
  /** The changes of a fork as JSON; '' for none. */
  readonly changes: string;
  /** The digest of the run when the link was made. */
  readonly digest: string | undefined;
}

/** The version of the link format. */
const VERSION = '1';
const MAX_NAME_LENGTH = 200;

/** Formats the fragment of a URL, with its `#`. */
export async function formatFragment({ file, text, seed, changes, digest }: LinkedRun): Promise<string> {
  const fields = new URLSearchParams({ v: VERSION, file });
  if (seed !== undefined) fields.set('seed', `${seed}`);
  fields.set('text', await compressText(text));
  if (changes !== '') fields.set('changes', await compressText(changes));
  if (digest !== undefined) fields.set('digest', digest);
  return `#${fields}`;
}

/** A damaged link. The message says what is wrong with it. */
export class InvalidLink extends Error {
  override readonly name = 'InvalidLink';
}

/** Parses the run in a fragment. @returns undefined if it has none @throws InvalidLink */
export async function parseFragment(fragment: string): Promise<LinkedRun | undefined> {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  if (!fields.has('v') && !fields.has('text')) return undefined;
  if (fields.get('v') !== VERSION) throw new InvalidLink('this link was made by another version of the page');
  const file = fields.get('file') ?? '';
  if (file === '' || file.length > MAX_NAME_LENGTH) throw new InvalidLink('this link names no testcase');
  const digest = fields.get('digest') ?? undefined;
  if (digest !== undefined && !/^[0-9a-f]{16}$/.test(digest))
    throw new InvalidLink('the digest of this link is damaged');
  return {
    file,
    text: await decompress(fields.get('text') ?? ''),
    seed: parseSeed(fields.get('seed')),
    changes: await decompress(fields.get('changes') ?? ''),
    digest,
  };
}

function parseSeed(word: string | null): number | undefined {
  if (word === null) return undefined;
  const seed = Number(word);
  if (/^\d{1,16}$/.test(word) && Number.isSafeInteger(seed)) return seed;
  throw new InvalidLink('the seed of this link is no whole number from 0 to 9007199254740991');
}

async function decompress(compressed: string): Promise<string> {
  if (compressed === '') return '';
  return decompressText(compressed).catch(() => {
    throw new InvalidLink('this link is damaged: it was cut short, or changed on its way');
  });
}

const MAX_CHANGES = 1000;

/** Parses the changes in a link. Whether they are possible is checked when the scenario is built. @throws InvalidLink */
export function parseChanges(text: string): readonly Change[] {
  if (text === '') return [];
  const changes = tryParseJson(text);
  if (Array.isArray(changes) && changes.length <= MAX_CHANGES && changes.every(isChange)) return changes;
  throw new InvalidLink('the changes of this link are damaged');
}
