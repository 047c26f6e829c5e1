/**
 * Names crash points. A name must be the same on each replica and under each seed, so it depends on nothing but the two
 * calls. `*` stands for what looks like a number, a key or a random part.
 */
import { assert } from '../../../../base/lib/assert.ts';
import type { PointCall } from '../../../../sim/trace/crash-form.ts';
import type { FileStep } from '../../kernel/crash-points.ts';

/** As in `wal`, `MANIFEST`, `raftState` and `WiredTigerHS`. */
const WORD = /^(?:[a-z]+|[A-Z]+|[A-Z]?[a-z]{2,}(?:[A-Z][a-z]{2,})*|(?:[A-Z][a-z]{3,})+[A-Z]{2})$/;
/** One letter, hexadecimal digits, a workload's key in base 32, and letters that nobody could pronounce. */
const NO_WORD = /^.$|^(?!db$)[a-f]+$|^nm|^(?=.{6}).*(?:[^aeiouy]{5}|[jqxz].*[jqxz]|j[^aeious]|q[^ul])/i;
const MAX_CACHED_PATHS = 10_000;

export class PointNames {
  readonly #replicaNames: readonly string[];
  readonly #maskSecrets: (text: string) => string;
  readonly #masked = new Map<string, string>();

  /** @param replicaNames the services that run the same program as another */
  constructor(replicaNames: readonly string[], maskSecrets: (text: string) => string) {
    this.#maskSecrets = maskSecrets;
    this.#replicaNames = replicaNames;
  }

  /**
   * Messages come between any two changes, so they neither have a previous change nor count as one. Only the point of a
   * write has the parts of files in its name. Its `general` name lacks them, and so stands for a write to any part.
   * That of a sync lacks the previous change.
   */
  format(step: FileStep, previous: FileStep | undefined, detail: 'exact' | 'general' = 'exact'): string {
    const formatCall = ({ call, path, target, folder, part }: FileStep): string => {
      const verb = call === 'print' ? 'write' : call === 'empty' ? 'truncate' : call;
      const place = part && step.call === 'write' && detail === 'exact' ? `${part} of ` : '';
      return `${verb} ${place}${this.formatPath(path, folder)}${target ? ` to ${this.formatPath(target, folder)}` : ''}`;
    };
    const call = formatCall(step);
    if (step.call === 'print' || (step.call === 'sync' && detail === 'general')) return call;
    return `${call} after ${previous ? formatCall(previous) : 'start'}`;
  }

  describe(step: FileStep, previous: FileStep | undefined): PointCall {
    const { call, path, target, folder, part } = step;
    assert(call !== 'map', 'a mapping has no crash point');
    return {
      name: this.format(step, previous),
      call: call === 'empty' ? 'truncate' : call,
      file: this.formatPath(target || path, folder),
      part,
      isFirstWrite: previous?.path === path && ['create', 'empty', 'truncate'].includes(previous.call),
    };
  }

  formatPath(absolute: string, folder: string): string {
    const path = `${absolute}/`.startsWith(`${folder}/`)
      ? absolute.slice(folder.length + 1) || '.'
      : absolute;
    if (this.#masked.size > MAX_CACHED_PATHS) this.#masked.clear();
    return this.#masked.getOrInsertComputed(path, () => this.#mask(path));
  }

  #mask(path: string): string {
    return (
      this.#maskSecrets(path)
        // The temporary files of Python, Rust and mktemp(1).
        .replaceAll(/(tmp[.-]?)(?:\w{8}|[^\W_]{6}|[^\W_]{10})\b/g, '$1*')
        // A hash in base 64 has separators among its digits.
        .replaceAll(/[\w+-]{20,}/g, (part) => ((part.match(/[a-z\d][A-Z]/g) ?? []).length > 2 ? '*' : part))
        .replaceAll(/[a-z\d]+/gi, (part) => this.#maskPart(part))
        .replaceAll(/[^\w./-]/g, '*')
        .replaceAll(/\b[a-z]{1,2}_\*|\*_[a-z]{0,2}\b/g, '*')
        .replaceAll(/\*(?:[_./-]*\*)+/g, '*')
    );
  }

  #maskPart(part: string): string {
    const letters = part.replace(/(?<=^\D{3,})\d+$/, '');
    if (!WORD.test(letters) || NO_WORD.test(letters) || this.#replicaNames.includes(letters)) return '*';
    return letters === part ? part : `${letters}*`;
  }
}
