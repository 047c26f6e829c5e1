/**
 * Decides where and how the hosts crash next. Of several awaited points the most frequent one comes first, so a point
 * is awaited only when all that are more urgent have been tried, or are overdue.
 */

import { hashText } from '../../base/lib/hash.ts';
import type { CrashForm } from '../../sim/trace/crash-form.ts';
import type { CrashPoint } from '../plan/rounds/scripts.ts';
import {
  findTrigger,
  isDangerous,
  isOfRepair,
  isTearable,
  listCalls,
  listOpenForms,
  nameCall,
} from './tried-points.ts';

/** A point is overdue after so many misses. It is still awaited, but no longer keeps others waiting. */
const MAX_MISSES = 3;
/** A point is rare if another has been passed more than so many times as often. */
const RARITY = 4;
/** Each call is tried once before any gets a second variant or state of the disk. */
const RANKS = { dangerousCall: 0, call: 1, dangerous: 2, variant: 3, state: 4 };

export interface Candidate extends Readonly<CrashPoint> {
  /**
   * What leads to it. `later` is the load, once the point has been passed: the first snapshot has no predecessor to
   * destroy. `chance` is for a point that may come only once, or only with what some crash has left behind.
   */
  readonly way: 'load' | 'later' | 'chance' | 'crash' | 'shutdown';
  /** How often this run has tried that way in vain. */
  readonly misses: number;
}

export interface NextCrash {
  readonly form: CrashForm;
  /** The hosts stop at the first of these that they reach. */
  readonly names: readonly string[];
  /** The points that this attempt is made for. */
  readonly aims: readonly Candidate[];
}

export function testRarity(points: readonly CrashPoint[]): (point: CrashPoint) => boolean {
  const most = Math.max(...points.map(({ passes }) => passes));
  return ({ passes }) => RARITY * passes < most;
}

interface SearchState {
  readonly kind: string;
  readonly seed: number;
  readonly isRecovering: boolean;
  readonly lastHit?: CrashPoint['trigger'];
}

export function chooseNextCrash(
  points: readonly Candidate[],
  { kind, seed, isRecovering, lastHit }: SearchState,
): NextCrash | undefined {
  const [rank, isRare] = [createRanking(points), testRarity(points)];
  const getDelay = ({ misses }: Candidate): number => Math.floor(misses / MAX_MISSES);
  // Other crashes often lead to a point of the recovery at no cost.
  const mayWait = (point: Candidate): boolean =>
    point.way === 'crash' && (!isDangerous(point) || rank(point) > RANKS.dangerous);
  const open = points
    .filter((point) => listOpenForms(point, kind).length > 0)
    .sort(
      (a, b) =>
        getDelay(a) - getDelay(b) ||
        Number(mayWait(a)) - Number(mayWait(b)) ||
        rank(a) - rank(b) ||
        Number(a.way === 'crash') - Number(b.way === 'crash') ||
        Number(a.way === 'later') - Number(b.way === 'later') ||
        Number(isRare(b)) - Number(isRare(a)) ||
        hashText(a.name, seed) - hashText(b.name, seed),
    );
  // Waiting is cheap, but a restart is not repeated for an overdue point.
  const first = open.find(
    (point) =>
      point.way === 'load' ||
      point.way === 'chance' ||
      (getDelay(point) === 0 && (point.way !== 'later' || isDangerous(point))),
  );
  const isFree = !first || getDelay(first) > 0 || (isRecovering && rank(first) > RANKS.dangerous);
  const due = open.filter((point) => isFree || rank(point) <= rank(first));
  const lead = isRecovering ? chooseInRecovery(due, points, lastHit) : first;
  if (
    isRecovering &&
    lead?.trigger &&
    lead.trigger.name !== lastHit?.name &&
    isNested(lead, points) &&
    getDelay(lead) === 0
  )
    return { form: lead.trigger.form, names: [lead.trigger.name], aims: [lead] };
  const [form] = lead ? listOpenForms(lead, kind) : [];
  if (!lead || !form) return undefined;
  const list = (...ways: readonly Candidate['way'][]): readonly Candidate[] =>
    due.filter((point) => ways.includes(point.way) && listOpenForms(point, kind).includes(form));
  if (isRecovering) return { form, names: listNames(list('crash', 'chance')), aims: [] };
  if (lead.way === 'shutdown') return { form, names: listNames(list('shutdown')), aims: list('shutdown') };
  if (lead.way !== 'crash') {
    const aims = list('load', 'later', 'chance');
    // A temporary file is truncated only if a crash has left it behind.
    const overdue = aims.filter(
      (one) => one.call === 'truncate' && one.tried.length === 0 && getDelay(one) > 0,
    );
    const causes = points.filter(
      ({ call, file }) => call === 'create' && overdue.some((one) => one.file === file),
    );
    return { form, names: listNames([...list('load', 'crash', 'chance'), ...causes]), aims };
  }
  // Any crash leads to a plain start, and one at the most frequent point comes soonest. Other points need a certain damage.
  const trigger = findTrigger(lead, points);
  const aims = due.filter(
    (point) => point.way === 'crash' && findTrigger(point, points)?.name === trigger?.name,
  );
  if (trigger) return { form: trigger.form, names: [trigger.name], aims };
  const frequent = points.filter((point) => !isRare(point) && !isTearable(point));
  return { form: form === 'torn' ? 'lost' : form, names: listNames(frequent), aims };
}

/** All awaited points share one form, so a point that few starts pass must not decide it for the others. */
function chooseInRecovery(
  due: readonly Candidate[],
  points: readonly Candidate[],
  lastHit: CrashPoint['trigger'],
): Candidate | undefined {
  const isRare = testRarity(points.filter(({ way }) => way === 'crash'));
  const possible = due.filter(({ way }) => way === 'crash' || way === 'chance');
  const isPrepared = ({ trigger }: Candidate): boolean =>
    trigger !== undefined && trigger.name === lastHit?.name;
  return (
    possible.find((point) => isNested(point, points) && isPrepared(point)) ??
    possible.find((point) => isNested(point, points) || isPrepared(point) || !isRare(point)) ??
    possible[0]
  );
}

/** Whether it is an untried dangerous point that has first come after an interrupted recovery, such as the removal of a leftover. */
function isNested(point: Candidate, points: readonly Candidate[]): boolean {
  const trigger = points.find(({ name }) => name === point.trigger?.name);
  return (
    point.way === 'crash' && isDangerous(point) && point.tried.length === 0 && trigger?.isOfRecovery === true
  );
}

/** What an attempt adds to the misses of an aim. A point of the recovery needs time for its trigger, but few such crashes. */
export function countMisses({ way, trigger }: Candidate, isHit: boolean): number {
  if (way !== 'crash') return isHit ? 0 : 1;
  if (isHit) return MAX_MISSES / 2;
  // Few writes can be torn.
  return trigger?.form === 'torn' ? 1 / 16 : 1 / 4;
}

function listNames(points: readonly Candidate[]): readonly string[] {
  return points.map(({ name }) => name);
}

/** A variant is a call that has been tried after another change. A lower rank is more urgent. */
export function createRanking(
  points: readonly CrashPoint[],
): (point: CrashPoint & Partial<Pick<Candidate, 'way'>>) => number {
  const triedCalls = new Set(listCalls(points).tried);
  return (point) => {
    if (isOfRepair(point, points)) return RANKS.state;
    const isNew = !triedCalls.has(nameCall(point));
    if (point.tried.length > 0) return isDangerous(point) ? RANKS.variant : RANKS.state;
    if (!isNew) return isDangerous(point) ? RANKS.dangerous : RANKS.variant;
    return isDangerous(point) && point.way !== 'later' ? RANKS.dangerousCall : RANKS.call;
  };
}
