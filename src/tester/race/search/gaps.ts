/** What a search has left out, and whether it may still pass. */

import { maskKey } from '../../../base/os/secrets.ts';
import type { RacePlan, RaceSettings } from '../../plan/services.ts';
import { isRefused } from '../check/observation.ts';
import { isNamed, type KnownRequest } from '../operations.ts';
import type { Survey } from '../play/survey.ts';
import { getStrategy } from '../strategies/all-strategies.ts';
import type { RaceTask } from '../tasks.ts';
import { nameActors, type TrialStep } from './trials.ts';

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

  copy(): Gaps {
    const gaps = new Gaps(this.#accepted);
    gaps.isIncomplete = this.isIncomplete;
    for (const line of this.#lines) gaps.note(line);
    return gaps;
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
    this.note(
      subject === undefined
        ? text
        : `${text}\nto pass without it, accept the key: ${maskKey(`skip ${subject}`)}`,
    );
  }

  addError(request: Survey['requests'][number] | undefined, error: string): void {
    this.add(`${request?.summary}: ${error}`, request?.route);
  }

  addStep({ requests }: Survey, step: TrialStep): void {
    if (step.kind === 'trial' && step.trial.state.kind === 'done')
      for (const note of step.trial.state.notes ?? []) this.note(note);
    if (step.kind !== 'gap') return;
    const [{ from }, error] = [step.cast, step.error];
    if (from.copiedHost === undefined) this.addError(requests[from.before], error);
    else this.add(`a second host, since on one host a request waits for the other: ${error}`, SECOND_HOST);
  }

  /** Records the tasks that were not done. */
  addLackOfTime(tasks: readonly RaceTask[]): void {
    const titles = tasks.flatMap((task) => {
      if (task.kind !== 'try') return [];
      const names = nameActors(task.cast, task.knowledge);
      return [getStrategy(task.cast.strategy).formatTitle(task.cast, names)];
    });
    const trials = [...new Set(titles)];
    const more = trials.length > MAX_LISTED ? [`and ${trials.length - MAX_LISTED} more`] : [];
    const what = trials.length === 0 ? 'all trials' : 'these trials and any after them';
    this.add([`${what}, for lack of time; raise --time`, ...trials.slice(0, MAX_LISTED), ...more].join('\n'));
  }

  /** A misspelt name must not pass for a tested one. */
  addSettings({ repeated = [], unordered = [] }: RaceSettings, requests: readonly KnownRequest[]): void {
    const count = (...names: readonly string[]): number =>
      requests.filter((request) => names.some((name) => isNamed(request, name))).length;
    const known = [...new Set(requests.map(({ name }) => name))].join(', ');
    for (const name of [...repeated, ...unordered])
      if (count(name) === 0)
        this.add(`${name}, which race names: the flow has no such request, only ${known}`);
    if (count(...unordered) === 1) this.add('race.unordered: the flow needs two such requests');
  }

  /** Records the data that is not compared, and the requests that give nothing to try. */
  addSurvey(
    { restless, stores, unreadStores, unclear = [], unseenRequests = [] }: Survey,
    requests: readonly KnownRequest[],
    only: RacePlan,
  ): void {
    for (const { name, reason } of [...unreadStores, ...unclear])
      this.add(`the data of ${name}: ${reason}`, name);
    for (const text of unseenRequests) this.add(text, 'own process');
    const writers = requests.filter(({ isWriter }) => isWriter);
    // Responses and calls can still show a race, but are too little for a pass.
    if (stores.length === 0)
      this.add(
        'the data: the services use no PostgreSQL, MySQL, MongoDB, Redis or SQLite, and change no file; SQLite in memory is not seen, so give it a file',
        'data',
      );
    else if (writers.every(({ isTemporary }) => isTemporary))
      this.add('the data: no request of the flow writes any', 'data');
    const idle = new Set(requests.map(({ name }) => name));
    for (const { name } of writers) idle.delete(name);
    if (idle.size > 0 && only.route === undefined)
      this.note(`routes that never wrote: ${[...idle].join(', ')}`);
    for (const route of new Set([only.route, only.beside ?? only.route])) {
      const chosen = writers.filter((request) => isNamed(request, route));
      if (route !== undefined && !requests.some((request) => isNamed(request, route)))
        this.add(`${route}: the flow has no such request`);
      // Such as a flow with a wrong token, whose requests only reach a log.
      if (chosen.length > 0 && chosen.every(({ status }) => isRefused(status)))
        this.add(`${route ?? 'the flow'}: all requests that write are refused`, 'refused requests');
    }
    for (const { route, tables, unseen } of writers) {
      if (tables.writes.length > 0 && tables.writes.every((table) => restless.includes(table)))
        this.add(`${route}: it only writes what also changes without any request`, route);
      // A store that cannot be read at all has its own line.
      for (const table of unreadStores.length === 0 ? unseen : [])
        this.add(`the data of ${table}: ${route} has committed rows there, and none can be read`, table);
    }
  }
}
