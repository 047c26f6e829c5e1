/** What a server knows about the names in statements. Names have no schema. */
import type { RowChange } from '../traffic/exchange.ts';
import type { SqlDialect } from '../traffic/sql/tokens.ts';

export interface Relation {
  readonly name: string;
  /**
   * - `table`: the reader lists it
   * - `unlisted`: a view, partition, sequence, or temporary or system table
   * - `opaque`: its data may be anywhere
   */
  readonly kind: 'table' | 'unlisted' | 'opaque';
  /** A query of the relations that are read and written through it. */
  readonly source?: string | null;
  /** A query with the expressions that any use evaluates. */
  readonly policies?: string | null;
  /** A query with the defaults and checks of new rows. */
  readonly checks?: string | null;
  /** The changes that run a trigger or rule. */
  readonly triggers?: readonly RowChange[];
}

export interface ForeignKey {
  readonly table: string;
  readonly columns: readonly string[];
  readonly target: string;
  readonly targetColumns: readonly string[];
  /** What becomes of the referring rows. Null if they are only checked. */
  readonly onDelete: RowChange | null;
  readonly onUpdate: RowChange | null;
}

export interface Catalog {
  /** Absent for a store whose collections exist once they are used. */
  readonly dialect?: SqlDialect;
  readonly relations: readonly Relation[];
  readonly foreignKeys: readonly ForeignKey[];
  /** The functions that may use data. */
  readonly functions: readonly string[];
}
