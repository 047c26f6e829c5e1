/**
 * Follows the names in a statement through a catalogue, to the tables that it may use. A name stands for all
 * relations that have it, in any schema and letter case, so no search path or setting of a connection matters.
 */

import type { Command, RowChange } from '../traffic/exchange.ts';
import { describeSql } from '../traffic/sql/describe-sql.ts';
import type { Footprint } from '../traffic/stored-data.ts';
import type { Catalog, Relation } from './catalog.ts';

/** A footprint in the making. */
interface Walk {
  readonly reads: Set<string>;
  readonly writes: Set<string>;
  readonly visited: Set<string>;
  isUnknown: boolean;
}

/** The columns that an update sets. */
type Columns = readonly string[] | 'any';

export class FootprintResolver {
  readonly #catalog: Catalog;
  readonly #relations = new Map<string, readonly Relation[]>();
  readonly #functions: ReadonlySet<string>;

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
    this.#functions = new Set(catalog.functions.map((name) => this.#fold(name)));
    for (const relation of catalog.relations) {
      const name = this.#fold(relation.name);
      this.#relations.set(name, [...(this.#relations.get(name) ?? []), relation]);
    }
  }

  has(name: string): boolean {
    return this.#relations.has(this.#fold(name));
  }

  resolve(command: Command): Footprint {
    const walk: Walk = { reads: new Set(), writes: new Set(), visited: new Set(), isUnknown: false };
    const { changes = [], assigned = [] } = command.outline ?? {};
    this.#readAll(walk, command);
    for (const { name } of command.writes)
      for (const change of changes.length > 0 ? changes : (['delete'] as const))
        this.#write(walk, name, change, assigned);
    return { reads: [...walk.reads], writes: [...walk.writes], isUnknown: walk.isUnknown };
  }

  #fold(name: string): string {
    return this.#catalog.dialect === undefined ? name : name.toLowerCase();
  }

  /** Returns the relations of a name, unless the walk has already used them in this way. */
  #visit(walk: Walk, name: string, use: string): readonly Relation[] {
    if (walk.visited.has(`${use} ${name}`)) return [];
    walk.visited.add(`${use} ${name}`);
    const relations = this.#relations.get(this.#fold(name)) ?? [
      { name, kind: this.#catalog.dialect === undefined ? 'table' : 'opaque' },
    ];
    walk.isUnknown ||= relations.some(({ kind }) => kind === 'opaque');
    return relations.toSorted((a, b) => Number(b.name === name) - Number(a.name === name));
  }

  /** Returns the relations that a command reads, and notes whether it may use others. */
  #listSources(walk: Walk, command: Command | string | null | undefined): readonly string[] {
    if (!command) return [];
    const { reads, outline, isOpaque } =
      typeof command === 'string' ? describeSql(command, [], this.#catalog.dialect ?? 'postgres') : command;
    if (isOpaque || outline?.calls.some((name) => this.#functions.has(this.#fold(name))))
      walk.isUnknown = true;
    return [...reads.map(({ name }) => name), ...(outline?.sources.filter((name) => this.has(name)) ?? [])];
  }

  #readAll(walk: Walk, command: Command | string | null | undefined): void {
    for (const name of this.#listSources(walk, command)) this.#read(walk, name);
  }

  #read(walk: Walk, wanted: string): void {
    for (const { name, kind, source, policies } of this.#visit(walk, wanted, 'read')) {
      if (kind === 'table') walk.reads.add(name);
      this.#readAll(walk, source);
      this.#readAll(walk, policies);
    }
  }

  #write(walk: Walk, wanted: string, change: RowChange, columns: Columns): void {
    for (const { name, kind, source, policies, checks, triggers } of this.#visit(
      walk,
      wanted,
      `${change} ${columns}`,
    )) {
      if (kind === 'table') walk.writes.add(name);
      // An update can move a row to another partition, which deletes and inserts it.
      if (triggers?.some((event) => event === change || (change === 'update' && source)))
        walk.isUnknown = true;
      // A view may rename columns.
      for (const other of this.#listSources(walk, source)) this.#write(walk, other, change, 'any');
      this.#readAll(walk, policies);
      if (change !== 'delete') this.#readAll(walk, checks);
      this.#followKeys(walk, name, change, columns);
    }
  }

  #followKeys(walk: Walk, name: string, change: RowChange, assigned: Columns): void {
    const updates = (columns: readonly string[]): boolean =>
      change === 'update' &&
      (assigned === 'any' ||
        columns.some((column) => assigned.some((other) => this.#fold(other) === this.#fold(column))));
    for (const { table, columns, target, targetColumns, onDelete, onUpdate } of this.#catalog.foreignKeys) {
      if (table === name && (change === 'insert' || updates(columns))) this.#read(walk, target);
      if (target !== name || !(change === 'delete' || updates(targetColumns))) continue;
      const action = change === 'delete' ? onDelete : onUpdate;
      if (action === null) this.#read(walk, table);
      else this.#write(walk, table, action, columns);
    }
  }
}
