/** The limits of all inputs. Sizes count characters. `docs/reference/limits.md` lists them for users. */

const MEGA = 1 << 20;

export const LIMITS = {
  /** A line of a history or of a log, and a record of CSV or EDN. */
  record: 8 * MEGA,
  /** It may wrap a whole history. */
  jsonObject: 64 * MEGA,
  /** A line of a backup, or standard input. It holds a value of the store, which has at most 64 MiB. */
  storeValue: 65 * MEGA,
  /** In bytes: a store's response, also after decompression, and the output of its client or of `replay --exec`. */
  response: 16 * MEGA,
  /** In bytes: the values that a workload is certain to write. */
  workloadData: 4096 * MEGA,
  /** A file that people write, and all compose files of a project together. */
  textFile: MEGA,
  envFile: MEGA / 4,
  envExpansion: MEGA,
  /** What the aliases, variables and `extends` of one input expand to. */
  expansion: 32 * MEGA,
  yamlTokens: 1_500_000,
  yamlValues: 200_000,
  yamlKeys: 20_000,
  yamlAliases: 10_000,
  composeFiles: 500,
  openApiFiles: 2000,
  /** Of any nesting. It stays well clear of a stack overflow. */
  depth: 200,
} as const;

/** An input is past a limit. Whoever knows its file turns this into an error for the user. */
export class LimitError extends Error {
  override readonly name: string = 'LimitError';
  readonly line: number | undefined;

  constructor(problem: string, line?: number) {
    super(problem);
    this.line = line;
  }
}

/** Counts something that all parts of an input share. */
export class Quota {
  readonly #limit: number;
  readonly #unit: string;
  #spent = 0;

  constructor(limit: number, unit: string) {
    this.#limit = limit;
    this.#unit = unit;
  }

  /** @throws LimitError */
  spend(amount: number): void {
    this.#spent += amount;
    if (this.#spent > this.#limit) throw new LimitError(`more than ${this.#limit} ${this.#unit}`);
  }
}

/** The budget of one input, however many files it has. */
export class InputBudget {
  readonly expansion: Quota = new Quota(
    LIMITS.expansion,
    'characters when aliases and references are expanded',
  );
  readonly #files: Quota;
  readonly #characters: Quota;

  constructor(maxCharacters: number = LIMITS.textFile, maxFiles = 1) {
    this.#files = new Quota(maxFiles, 'files to read');
    this.#characters = new Quota(maxCharacters, 'characters in all files together');
  }

  /** Returns `text`. */
  addFile(text: string): string {
    this.#files.spend(1);
    this.#characters.spend(text.length);
    return text;
  }
}

/** @throws LimitError */
export function requireDepth(depth: number, line?: number): void {
  if (depth > LIMITS.depth) throw new LimitError(`nested more than ${LIMITS.depth} deep`, line);
}

/** @throws LimitError if a parsed value is nested too deeply */
export function requireShallow(value: unknown, line?: number, depth = 1): void {
  if (typeof value !== 'object' || value === null) return;
  requireDepth(depth, line);
  for (const item of Array.isArray(value) ? value : Object.values(value))
    requireShallow(item, line, depth + 1);
}
