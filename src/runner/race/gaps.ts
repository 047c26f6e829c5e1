/** What a search has left out, and whether it may still pass. */
import { isRefused } from '../../check/races/compare.ts';
import type { RacePlan } from '../../sim/scenario/services.ts';
import type { Profile, Survey } from './experiment.ts';
import type { CutPlan, PairPlan } from './finding.ts';
import type { RaceTask } from './tasks.ts';

export const SECOND_HOST = 'second host';
const MAX_LISTED = 10;

export class Gaps {
  /** Whether a gap may hide a bug, and the owner has not accepted it. */
  isIncomplete = false;
  readonly #accepted: ReadonlySet<string>;
  readonly #lines = new Set<string>();

  constructor(accepted: ReadonlySet<string>) {
    this.#accepted = accepted;
  }

  get lines(): readonly string[] {
    return [...this.#lines];
  }

  isSkipped(subject: string): boolean {
    return this.#accepted.has(`skip ${subject}`);
  }

  /** Records a limit that every search of this flow has. */
  note(text: string): void {
    this.#lines.add(text);
  }

  /** Records what keeps the search from passing. With a `subject`, the owner can accept that. */
  add(text: string, subject?: string): void {
    if (subject !== undefined && this.isSkipped(subject)) return this.note(text);
    this.isIncomplete = true;
    this.note(subject === undefined ? text : `${text}\nto pass without it, accept the key: skip ${subject}`);
  }

  addError(request: Survey['requests'][number] | undefined, error: string): void {
    this.add(`${request?.summary}: ${error}`, request?.route);
  }

  /** Records the tasks that were not begun. */
  addLackOfTime(tasks: readonly RaceTask[], { requests }: Survey): void {
    const describe = ({ held, ...plan }: PairPlan | CutPlan): string => {
      const route = requests[held]?.route;
      if (plan.kind === 'cut') return `${route}, cut off`;
      if (plan.beside !== held) return `${route}, beside ${requests[plan.beside]?.route}`;
      return `${route}, twice at once${plan.field === undefined ? '' : ' with a changed field'}`;
    };
    const trials = [...new Set(tasks.flatMap((task) => (task.kind === 'try' ? [describe(task.plan)] : [])))];
    const more = trials.length > MAX_LISTED ? [`and ${trials.length - MAX_LISTED} more`] : [];
    const what = trials.length === 0 ? 'all trials' : 'these trials and any after them';
    this.add([`${what}, for lack of time; raise --time`, ...trials.slice(0, MAX_LISTED), ...more].join('\n'));
  }

  /** Records the data that is not compared, and the requests that give nothing to try. */
  addSurvey(survey: Survey, profiles: readonly (Profile | undefined)[], only: RacePlan): void {
    const { requests, restless, unreadStores } = survey;
    for (const { name, reason } of unreadStores) this.add(`the data of ${name}: ${reason}`, name);
    if (restless.length > 0) this.note(`what changes without any request: ${restless.join(', ')}`);
    const getWrites = (index: number): readonly string[] => profiles[index]?.writes ?? [];
    // A request without a profile has its own line.
    const writers = requests.filter((_, index) => profiles[index]?.writes.length !== 0);
    const idle = new Set(requests.map(({ route }) => route));
    for (const { route } of writers) idle.delete(route);
    if (idle.size > 0 && only.route === undefined)
      this.note(`routes that never wrote: ${[...idle].join(', ')}`);
    for (const route of new Set([only.route, only.beside ?? only.route])) {
      const chosen = writers.filter((request) => route === undefined || request.route === route);
      if (chosen.length === 0 && route !== undefined)
        this.add(`${route}: the flow has no such request that writes`);
      // Such as a flow with a wrong token, whose requests only reach a log.
      if (chosen.length > 0 && chosen.every(({ status }) => isRefused(status)))
        this.add(`${route ?? 'the flow'}: all requests that write are refused`, 'refused requests');
    }
    for (const [index, { route }] of requests.entries()) {
      const isUnseen =
        getWrites(index).length > 0 && getWrites(index).every((table) => restless.includes(table));
      if (isUnseen) this.add(`${route}: it only writes what also changes without any request`, route);
    }
  }
}
