/** A cause that an earlier grading has found: which runs look for it, and what they have shown. */

import { hasShortKey } from '../accepted/failure-key.ts';
import type { NearFinding } from '../explore/near.ts';
import type { RunGrade } from './graded-run.ts';
import { findDiskGap, PRECONDITIONS, type Row, type RowFailure } from './row.ts';
import type { Diagnosis, RunFailure } from './run-failure.ts';

/** A failure in `findings.json`. One of 0.6.0 has no diagnosis. */
export interface EarlierFailure extends Readonly<Record<'situation' | 'checker' | 'key' | 'file', string>> {
  readonly promised: boolean;
  readonly diagnosis?: Diagnosis | undefined;
  /** Another release may have given the same cause another ID. */
  readonly ofOtherRelease?: boolean | undefined;
}

/** All causes of one saved scenario share its runs. */
export interface SavedFaults {
  readonly near: NearFinding;
  begunCount: number;
}

/** The next of a row's own runs, or a run with saved faults. */
export interface DueRun {
  readonly row: Row;
  readonly saved?: SavedFaults | undefined;
}

/** A cause that only mixed or aimed faults have shown is rarer, so it gets more runs. */
const RUNS = { planned: 4, mixed: 16, unpromised: 2 };

export function hasSameCause(earlier: EarlierFailure, now: RunFailure): boolean {
  const { diagnosis, key, checker, ofOtherRelease } = earlier;
  const [id, newId] = [diagnosis?.id ?? checker, now.diagnosis?.id];
  // These two differ only in whether a rerun was made.
  const areUnrestored = [id, newId].every((one) => one === 'unrestored' || one === 'change-lost');
  if (id === newId || areUnrestored || hasShortKey(now, id)) return true;
  if (!ofOtherRelease) return false;
  // A cause that has been split keeps its ID before a colon.
  return [now.key, ...now.releasedKeys.slice(1)].includes(key) || newId?.startsWith(`${id}:`) === true;
}

export class EarlierCause {
  readonly failures: readonly EarlierFailure[];
  /** Where this grading looks for each failure. Those of rows that are left out have no place. */
  readonly places: (DueRun & { readonly earlier: EarlierFailure })[] = [];
  /** The failures of this grading that have this cause. */
  readonly seen: {
    readonly row: Row;
    readonly failure: RowFailure;
    readonly hasSavedFaults?: boolean | undefined;
  }[] = [];
  readonly #runs: (DueRun & { readonly isClean: boolean })[] = [];

  constructor(failures: readonly EarlierFailure[]) {
    this.failures = failures;
  }

  /** Neither a form of the cause that breaks no promise, nor an accepted key, ends the search for another. */
  get isConfirmed(): boolean {
    const needsPromise = this.places.some(({ earlier, row }) => earlier.promised && row.situation.isPromised);
    return this.seen.some(
      ({ row, failure: { breaksPromise, isAccepted, key } }) =>
        !needsPromise ||
        (row.situation.isPromised &&
          breaksPromise &&
          (!isAccepted || this.failures.every((one) => one.key === key))),
    );
  }

  /** How many runs could have shown it, and did not. It is 0 until the cause has had all its runs. */
  get cleanRuns(): number {
    const isRepeated = this.#mainPlaces.every(
      ({ saved }) => !saved || this.#runs.some((run) => run.saved === saved),
    );
    return isRepeated && !this.#needsRun ? this.#runs.filter(({ isClean }) => isClean).length : 0;
  }

  get isOnlyMixed(): boolean {
    return !this.#mainPlaces.some(({ row }) => row.situation.plan);
  }

  /** Only the runs in these places count. A row without a star says little about one that has it. */
  get #mainPlaces(): EarlierCause['places'] {
    const open = this.places.filter(({ row }) => !row.situation.obstacle);
    const promised = open.filter(({ row }) => row.situation.isPromised);
    return promised.length > 0 ? promised : open;
  }

  get #needsRun(): boolean {
    const kind = this.#mainPlaces[0]?.row.situation.isPromised ? 'planned' : 'unpromised';
    return this.#runs.length < RUNS[this.isOnlyMixed ? 'mixed' : kind];
  }

  findUnrepeated(rows: readonly Row[]): DueRun | undefined {
    return this.places.find(
      ({ row, saved }) => rows.includes(row) && !row.situation.obstacle && saved?.begunCount === 0,
    );
  }

  /** Its rows take turns, and so do the saved faults and a row's own runs. */
  findFurtherRun(rows: readonly Row[]): DueRun | undefined {
    const places = this.#mainPlaces.filter(({ row }) => rows.includes(row));
    const { row, saved } = places[this.#runs.length % places.length] ?? {};
    if (!row || !this.#needsRun) return undefined;
    return saved && (row.situation.isExtra || saved.begunCount <= row.begunCount) ? { row, saved } : { row };
  }

  /** A run counts for all causes of its row. Mixed faults have too little in common for that. */
  addRun({ row, saved }: DueRun, grade: RunGrade): void {
    const place = this.#mainPlaces.find(
      (one) => one.row === row && (row.situation.plan || !saved || one.saved === saved),
    );
    if (place === undefined) return;
    const open = [...grade.failed, ...grade.idle, ...Object.keys(grade.reasons)];
    const isDecided = ![place.earlier.checker, ...PRECONDITIONS].some((checker) => open.includes(checker));
    const hasTested = Boolean(grade.tested?.writesReadBack) && !findDiskGap(row.situation, [grade]);
    this.#runs.push({ row, saved, isClean: isDecided && hasTested });
  }
}
