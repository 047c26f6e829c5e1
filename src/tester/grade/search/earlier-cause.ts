/** A cause that an earlier grading has found: which runs look for it, and what they have shown. */

import { joinWithAnd } from '../../../base/lib/words.ts';
import { hasShortKey } from '../../../runner/search/accepted/failure-key.ts';
import { type Gap, listGaps, type Purpose } from './gaps.ts';
import type { RunGrade } from './graded-run.ts';
import type { PlannedRun, Retest, SavedFaults } from './planned-run.ts';
import type { Row } from './row.ts';
import type { Diagnosis, RowFailure, RunFailure } from './run-failure.ts';

/** A failure in `findings.json`. One of 0.6.0 has no diagnosis. */
export interface EarlierFailure extends Readonly<Record<'situation' | 'checker' | 'key' | 'file', string>> {
  /** The name of its row. Before 0.12.0, a failure had only the title, in `situation`. */
  readonly row?: string | undefined;
  readonly promised: boolean;
  readonly diagnosis?: Diagnosis | undefined;
  /** The IDs of the gaps that its run had then, and may so have now. */
  readonly unneeded?: readonly string[] | undefined;
  /** The functions of the workload that must succeed in its saved runs. */
  readonly functions?: readonly string[] | undefined;
}

/** The next of a row's own runs, or a retest. It is planned when a worker becomes free. */
export interface DueRun {
  readonly row: Row;
  readonly retest?: Retest | undefined;
}

/** Where a grading looks for an earlier failure. `saved` is absent if its faults are not repeated. */
interface Place {
  readonly earlier: EarlierFailure;
  readonly row: Row;
  readonly saved?: SavedFaults | undefined;
}

interface PlayedRun {
  readonly grade: RunGrade;
  readonly failures: readonly RunFailure[];
}

/** A saved run that was played on today's scenario with its saved baseline, or why it could not be played. */
export type SavedRun = PlayedRun | { readonly obstacle: string };

/** `other`: it breaks a promise, but not by this cause. */
export type SavedRunAnswer =
  | { readonly verdict: 'passed' | 'failed' }
  | { readonly verdict: 'other' | 'undecided'; readonly reason: string };

/** A cause that only mixed or aimed faults have shown is rarer, so it gets more runs. */
export const RUNS = { planned: 4, mixed: 16, unpromised: 2 };

export function hasSameCause(earlier: EarlierFailure, now: RunFailure): boolean {
  const { diagnosis, key, checker } = earlier;
  const [id, newId] = [diagnosis?.id ?? checker, now.diagnosis?.id];
  // These two differ only in whether a rerun was made.
  const areUnrestored = [id, newId].every((one) => one === 'unrestored' || one === 'change-lost');
  if (id === newId || areUnrestored || hasShortKey(now, id)) return true;
  return diagnosis === undefined && [now.key, ...now.releasedKeys.slice(1)].includes(key);
}

export class EarlierCause {
  readonly failures: readonly EarlierFailure[];
  /** The failures of rows that are left out have no place. */
  readonly places: Place[] = [];
  /** The failures of this grading that have this cause, and the saved faults with which each has shown. */
  readonly seen: (Omit<Place, 'earlier'> & { readonly failure: RowFailure })[] = [];
  /** What its saved run has shown, the promises that it has broken, and the failure whose file has that run. */
  savedRun:
    | {
        readonly earlier: EarlierFailure;
        readonly answer: SavedRunAnswer;
        readonly broken: readonly RunFailure[];
      }
    | undefined;
  /** The runs that have looked for it. Only those with the saved faults of their place have a form. */
  readonly #runs: {
    readonly place: Place;
    readonly form?: Retest['form'] | undefined;
    readonly gap?: Gap | undefined;
  }[] = [];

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
    const isCleared = !this.#needsRun && this.#mainPlaces.every((place) => this.#isCleared(place));
    return isCleared ? this.#mainRuns.filter(({ gap }) => gap === undefined).length : 0;
  }

  /** Says why the runs do not show that it is gone, and what would. */
  get remainingGap(): string | undefined {
    if (this.cleanRuns > 0 || this.savedRun?.answer.verdict !== 'passed') return undefined;
    const { place, gap } =
      this.#runs.find(
        ({ place, form, gap }) =>
          gap && form && form !== 'reseeded' && !this.#hasPassed(place, form) && place.earlier.promised,
      ) ?? {};
    if (place && gap)
      return `in a retest, ${gap.reason}; change that, or delete ${place.earlier.file} if its faults no longer apply`;
    const open = this.#mainRuns.find((run) => run.gap)?.gap;
    if (open && !this.#needsRun) return `${open.reason}; change that, or add --seeds`;
    const rows = [...new Set(this.failures.map(({ situation }) => `"${situation}"`))];
    return `it needs more runs of ${joinWithAnd(rows)}; let a grading with such rows finish`;
  }

  /** Whether its saved run breaks a promise with the saved baseline, and has not passed with today's. */
  get isDisputed(): boolean {
    const place = this.#savedRunPlace;
    const [form] = place ? listForms(place) : [];
    return Boolean(this.savedRun?.broken.length) && !(place && form && this.#hasPassed(place, form));
  }

  get isOnlyMixed(): boolean {
    return !this.#mainPlaces.some(({ row }) => row.situation.plan);
  }

  get #savedRunPlace(): Place | undefined {
    return this.places.find(({ earlier }) => earlier === this.savedRun?.earlier);
  }

  /** Only the runs in these places count. A row without a star says little about one that has it. */
  get #mainPlaces(): readonly Place[] {
    const open = this.places.filter(({ row }) => !row.situation.obstacle);
    const promised = open.filter(({ row }) => row.situation.isPromised);
    return promised.length > 0 ? promised : open;
  }

  get #mainRuns(): readonly { readonly gap?: Gap | undefined }[] {
    return this.#runs.filter(({ place }) => this.#mainPlaces.includes(place));
  }

  get #needsRun(): boolean {
    const kind = this.#mainPlaces[0]?.row.situation.isPromised ? 'planned' : 'unpromised';
    return this.#mainRuns.length < RUNS[this.isOnlyMixed ? 'mixed' : kind];
  }

  #findRun(place: Place, form: Retest['form']): { readonly gap?: Gap | undefined } | undefined {
    return this.#runs.find((run) => run.place === place && run.form === form);
  }

  /** A run whose crash point is gone no longer applies, once its row has tried the points of today. */
  #hasPassed(place: Place, form: Retest['form']): boolean {
    const run = this.#findRun(place, form);
    return run !== undefined && (!run.gap || (run.gap.kind === 'crash-point' && place.row.hasPassed));
  }

  /** The saved runs of a broken promise must pass. Those of another failure need only be played. */
  #isCleared(place: Place): boolean {
    return listForms(place).every((form) =>
      place.earlier.promised ? this.#hasPassed(place, form) : this.#findRun(place, form),
    );
  }

  /** Whether the next grading may forget a failure: this one has found it anew, or has looked for it in vain. */
  mayBeDropped(place: Place, isFinished: boolean): boolean {
    const { earlier, row, saved } = place;
    const { seen, isConfirmed, cleanRuns } = this;
    if (earlier.promised && saved) {
      // Another run with the same symptom may show another bug, so it does not replace these faults.
      const isListed = seen.some((one) => one.saved === saved && row.failures.includes(one.failure));
      return isListed || ((cleanRuns > 0 || isConfirmed) && this.#isCleared(place));
    }
    if (seen.some((one) => one.row === row && (isFinished || isConfirmed))) return true;
    if (isFinished && isConfirmed) return true;
    const isTested = earlier.promised
      ? this.#runs.some((run) => run.place === place && !run.gap)
      : row.runs.length + row.repeats.length > 0;
    return cleanRuns > 0 && isTested;
  }

  /** Returns the earlier failure whose saved faults have shown this one. */
  findRepeated(failure: RowFailure): EarlierFailure | undefined {
    const { saved } = this.seen.find((one) => one.failure === failure) ?? {};
    return saved && this.places.find((place) => place.saved === saved)?.earlier;
  }

  /** Returns a cut or whole run of these rows that is still to be played. */
  findRetest(rows: readonly Row[]): DueRun | undefined {
    for (const place of this.places) {
      const { row, saved } = place;
      if (!saved || !rows.includes(row) || row.situation.obstacle) continue;
      const forms = listForms(place);
      const form = forms.find((one) => !this.#findRun(place, one));
      const isWanted =
        !this.isConfirmed || (this.isDisputed && place === this.#savedRunPlace && form === forms[0]);
      if (form && isWanted) return { row, retest: { kind: 'saved', saved, form } };
    }
    return undefined;
  }

  /** Its rows take turns, and so do the saved faults and a row's own runs. */
  findFurtherRun(rows: readonly Row[]): DueRun | undefined {
    const places = this.#mainPlaces.filter(({ row }) => rows.includes(row));
    const { row, saved } = places[this.#mainRuns.length % places.length] ?? {};
    if (!row || this.isConfirmed || !this.#needsRun) return undefined;
    return saved && (row.situation.isExtra || saved.begunCount <= row.attemptCount)
      ? { row, retest: { kind: 'saved', saved, form: 'reseeded' } }
      : { row };
  }

  addSavedRun(earlier: EarlierFailure, run: SavedRun): void {
    const broken = 'obstacle' in run ? [] : run.failures.filter(({ breaksPromise }) => breaksPromise);
    this.savedRun = { earlier, answer: judgeSavedRun(earlier, run, broken), broken };
  }

  /** A saved run that has passed need not be played again, and counts as the first run with those faults. */
  countSavedRun(): void {
    const place = this.#savedRunPlace;
    if (!place?.saved || this.savedRun?.answer.verdict !== 'passed') return;
    place.saved.begunCount = 1;
    this.#runs.push({ place, form: listForms(place)[0] });
  }

  /** A run counts for all causes of its row, unless it has the mixed faults of another finding, or only those that one needs. */
  addRun(row: Row, run: PlannedRun, played: PlayedRun): void {
    const { saved, form } = run.kind === 'saved' ? run : ({} as Partial<Retest>);
    const owners = this.places.filter((place) => saved && place.saved === saved);
    const isShared = owners.length === 0 && (!saved || (row.situation.plan && form !== 'cut'));
    for (const place of isShared ? this.places.filter((one) => one.row === row).slice(0, 1) : owners)
      if (form !== 'cut' || place.earlier.promised)
        this.#runs.push({
          place,
          form: isShared ? undefined : form,
          gap: findGap(place.earlier, played, saved ? 'saved' : row),
        });
  }
}

/** Returns the runs that repeat a finding under its own seed. A cut run has only the faults that its broken promises need. */
function listForms({ earlier, saved }: Place): readonly Retest['form'][] {
  if (saved === undefined) return [];
  return saved.near.cut && earlier.promised ? ['cut', 'whole'] : ['whole'];
}

function judgeSavedRun(
  earlier: EarlierFailure,
  run: SavedRun,
  broken: readonly RunFailure[],
): SavedRunAnswer {
  if ('obstacle' in run) return { verdict: 'undecided', reason: run.obstacle };
  if (broken.some((now) => hasSameCause(earlier, now))) return { verdict: 'failed' };
  if (broken[0]) return { verdict: 'other', reason: broken[0].diagnosis?.summary ?? broken[0].key };
  const { reason } = findGap(earlier, run, 'saved') ?? {};
  return reason === undefined ? { verdict: 'passed' } : { verdict: 'undecided', reason };
}

/** Says why a run does not show that a failure is gone. */
function findGap(
  { checker, promised, unneeded = [], functions = [] }: EarlierFailure,
  { grade, failures }: PlayedRun,
  purpose: Purpose,
): Gap | undefined {
  const own = failures.filter((failure) => failure.checker === checker);
  // The reads may have failed a stronger model than the promised one.
  const isMild = promised && own.length > 0 && own.every(({ breaksPromise }) => !breaksPromise);
  if ((own.length > 0 || grade.failed.includes(checker)) && !isMild)
    return { kind: 'evidence', id: checker, reason: `the checker ${checker} has failed` };
  const isNeeded = ({ kind, id }: Gap): boolean =>
    purpose !== 'saved' || (kind === 'function' ? functions.includes(id) : !unneeded.includes(id));
  return listGaps(grade, purpose, (one) => one === checker).find(isNeeded);
}
