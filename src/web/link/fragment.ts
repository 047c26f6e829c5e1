import { tryParseJson } from '../../base/lib/json.ts';
import { isScenarioChange, type ScenarioChange } from '../../runner/report/recording/change.ts';
import type { RunRequest } from '../../runner/report/session/simulator.ts';
import { compressText, decompressText } from './compress.ts';

/**
 * A run encoded in a shareable link. Runs are deterministic, so the URL fragment only needs to carry the
 * inputs: `#v=1&file=…&seed=…&text=…&changes=…&digest=…`, where `text` and `changes` are compressed.
 */
export interface LinkedRun extends Omit<RunRequest, 'changes'> {
  /** The faults added or removed by a fork, as JSON; '' for the original run. */
  readonly changes: string;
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
  digest,
  protocol,
}: LinkedRun): Promise<string> {
  const fields = new URLSearchParams({ v: VERSION, file });
  if (protocol !== undefined) fields.set('protocol', protocol);
  if (seed !== undefined) fields.set('seed', `${seed}`);
  fields.set('text', await compressText(text));
  if (changes !== '') fields.set('changes', await compressText(changes));
  if (digest !== undefined) fields.set('digest', digest);
  return `#${fields}`;
}

/** Thrown for a malformed link. The message is shown to the user. */
export class InvalidLink extends Error {
  override readonly name = 'InvalidLink';
}

/**
 * Decodes the run in a URL fragment.
 * @returns undefined if the fragment does not describe a run
 * @throws InvalidLink
 */
export async function parseFragment(fragment: string): Promise<LinkedRun | undefined> {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  if (!fields.has('v') && !fields.has('text')) return undefined;
  if (fields.get('v') !== VERSION) throw new InvalidLink('this link was made by another version of the page');
  const file = fields.get('file') ?? '';
  if (file === '' || file.length > MAX_NAME_LENGTH) throw new InvalidLink('this link names no testcase');
  const digest = fields.get('digest') ?? undefined;
  if (digest !== undefined && !/^[0-9a-f]{16}$/.test(digest))
    throw new InvalidLink('the digest of this link is damaged');
  const protocol = fields.get('protocol');
  return {
    file,
    ...(protocol !== null && { protocol }),
    text: await decompress(fields.get('text') ?? ''),
    seed: parseSeed(fields.get('seed')),
    changes: await decompress(fields.get('changes') ?? ''),
    digest,
  };
}

function parseSeed(text: string | null): number | undefined {
  if (text === null) return undefined;
  const seed = Number(text);
  if (/^\d{1,16}$/.test(text) && Number.isSafeInteger(seed)) return seed;
  throw new InvalidLink('the seed of this link is no whole number from 0 to 9007199254740991');
}

async function decompress(compressed: string): Promise<string> {
  if (compressed === '') return '';
  return decompressText(compressed).catch(() => {
    throw new InvalidLink('this link is damaged: it was cut short, or changed on its way');
  });
}

const MAX_CHANGES = 1000;

/**
 * Parses the `changes` field of a link. Checks only the shape; the scenario builder validates the content.
 * @throws InvalidLink
 */
export function parseChanges(text: string): readonly ScenarioChange[] {
  if (text === '') return [];
  const changes = tryParseJson(text);
  if (Array.isArray(changes) && changes.length <= MAX_CHANGES && changes.every(isScenarioChange))
    return changes;
  throw new InvalidLink('the changes of this link are damaged');
}
