import { tryParseJson } from '../../base/lib/json.ts';
import { isScenarioChange } from '../../runner/report/recording/change.ts';
import type { RunRequest } from '../../runner/report/session/simulator.ts';
import type { Fork } from '../branches/branch.ts';
import { InvalidInput } from '../simulator/run-source.ts';
import { compressText, decompressText } from './compress.ts';

/**
 * A run encoded in a shareable link. Runs are deterministic, so the URL fragment only needs to carry the
 * inputs: `#v=1&file=…&seed=…&text=…&changes=…&forks=…&digest=…`, where `text`, `changes` and `forks` are compressed.
 */
export interface LinkedRun extends RunRequest {
  /** All open forks. If the run with `changes` is not among them, it is a fork of the original run. */
  readonly forks?: readonly Fork[];
  /** The hash of the run's events when the link was created, to verify that the link reproduces the run. */
  readonly digest: string | undefined;
}

/** The version of the link format. */
const VERSION = '1';
const MAX_NAME_LENGTH = 200;

/** Encodes a run as a URL fragment, including the leading `#`. */
export async function formatFragment({
  file,
  text,
  seed,
  changes,
  forks = [],
  digest,
  protocol,
  flags,
}: LinkedRun): Promise<string> {
  const fields = new URLSearchParams({ v: VERSION, file });
  if (protocol !== undefined) fields.set('protocol', protocol);
  if (flags !== undefined) fields.set('flags', flags);
  if (seed !== undefined) fields.set('seed', `${seed}`);
  fields.set('text', await compressText(text));
  if (changes.length > 0) fields.set('changes', await compressText(JSON.stringify(changes)));
  if (forks.length > 0) fields.set('forks', await compressText(JSON.stringify(forks)));
  if (digest !== undefined) fields.set('digest', digest);
  return `#${fields}`;
}

/**
 * Decodes the run in a URL fragment.
 * @returns undefined if the fragment does not describe a run
 * @throws InvalidInput
 */
export async function parseFragment(fragment: string): Promise<LinkedRun | undefined> {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  if (!fields.has('v') && !fields.has('text')) return undefined;
  if (fields.get('v') !== VERSION)
    throw new InvalidInput('this link was made by another version of the page');
  const file = fields.get('file') ?? '';
  if (file === '' || file.length > MAX_NAME_LENGTH) throw new InvalidInput('this link names no testcase');
  const digest = fields.get('digest') ?? undefined;
  if (digest !== undefined && !/^[0-9a-f]{16}$/.test(digest))
    throw new InvalidInput('the digest of this link is damaged');
  const [protocol, flags] = [fields.get('protocol'), fields.get('flags')];
  return {
    file,
    ...(protocol !== null && { protocol }),
    ...(flags !== null && { flags }),
    text: await decompress(fields.get('text') ?? ''),
    seed: parseSeed(fields.get('seed')),
    changes: await parseList(fields.get('changes'), isScenarioChange),
    forks: await parseList(fields.get('forks'), isFork),
    digest,
  };
}

function parseSeed(text: string | null): number | undefined {
  if (text === null) return undefined;
  const seed = Number(text);
  if (/^\d{1,16}$/.test(text) && Number.isSafeInteger(seed)) return seed;
  throw new InvalidInput('the seed of this link is no whole number from 0 to 9007199254740991');
}

async function decompress(compressed: string): Promise<string> {
  if (compressed === '') return '';
  return decompressText(compressed).catch(() => {
    throw new InvalidInput('this link is damaged: it was cut short, or changed on its way');
  });
}

const MAX_CHANGES = 1000;

/** Checks only the shape of changes and forks. The scenario builder validates their content. */
async function parseList<Item>(
  compressed: string | null,
  isItem: (value: unknown, index: number) => value is Item,
): Promise<readonly Item[]> {
  const list = tryParseJson((await decompress(compressed ?? '')) || '[]');
  if (Array.isArray(list) && list.length <= MAX_CHANGES && list.every(isItem)) return list;
  throw new InvalidInput('the changes of this link are damaged');
}

function isFork(value: unknown, index: number): value is Fork {
  const { parent = -1, added }: Partial<Fork> = value ?? {};
  const hasParent = Number.isInteger(parent) && parent >= 0 && parent <= index;
  return hasParent && Array.isArray(added) && added.length <= MAX_CHANGES && added.every(isScenarioChange);
}
