import { deflateRawSync } from 'node:zlib';

/** Everything the browser player needs to reproduce a run. */
export interface LinkedRun {
  /** The testcase's file name. Its extension selects the parser. */
  readonly file: string;
  /** The testcase file's content. */
  readonly text: string;
  /** The file of an own node. */
  readonly protocol?: string | undefined;
  /** Set if `text` is what these flags have made of the testcase under `seed`. */
  readonly flags?: string;
  readonly seed: number;
  /** The digest of a saved run, which the player compares with its own. */
  readonly digest: string | undefined;
  /** Faults to add to the run, as entries of the scenario's `faults`. */
  readonly changes?: readonly object[];
}

/** Encodes a run as a URL fragment for the player. The parser is in src/web/link. */
export function formatFragment(run: LinkedRun): string {
  const { file, text, protocol, flags, seed, digest, changes = [] } = run;
  const fields = new URLSearchParams({
    // The version of the link format.
    v: '1',
    file,
    ...(protocol !== undefined && { protocol }),
    ...(flags !== undefined && { flags }),
    seed: `${seed}`,
    text: compress(text),
    ...(changes.length === 0 ? {} : { changes: compress(JSON.stringify(changes)) }),
    ...(digest === undefined ? {} : { digest }),
  });
  return `#${fields}`;
}

function compress(text: string): string {
  return deflateRawSync(text, { level: 9 }).toString('base64url');
}
