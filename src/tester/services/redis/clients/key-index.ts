import type { Database } from '../data/database.ts';

const NO_MEMBERS: ReadonlySet<never> = new Set<never>();

/** Maps each Redis key to a set in insertion order: the clients that watch it, or are blocked on it. */
export class KeyIndex<T> {
  readonly #members = new Map<Database, Map<string, Set<T>>>();

  add(database: Database, key: string, member: T): void {
    const keys = this.#members.get(database) ?? new Map<string, Set<T>>();
    const members = keys.get(key) ?? new Set<T>();
    this.#members.set(database, keys.set(key, members.add(member)));
  }

  delete(database: Database, key: string, member: T): void {
    const keys = this.#members.get(database);
    const members = keys?.get(key);
    members?.delete(member);
    if (members?.size === 0) keys?.delete(key);
  }

  get(database: Database, key: string): ReadonlySet<T> {
    return this.#members.get(database)?.get(key) ?? NO_MEMBERS;
  }
}
