/** All that a search needs from the stores of an application. */
import {
  diffTables,
  type Footprint,
  type Table,
  type TableChange,
  toKeyShape,
} from '../../../base/model/stored-data.ts';
import type { DataAccess } from '../../../sim/traffic/exchange.ts';
import { StoreError } from '../../../systems/stores/wire.ts';
import type { LiveExchange, Session } from '../play/session.ts';
import { advanceStore, readStore, readStores, type Store } from './read-stores.ts';

export interface UnreadStore {
  readonly name: string;
  readonly reason: string;
}

/** Brings a new session to one and the same state, and closes it after `use`. Only one may be open at a time. */
export type Visit = <Result>(use: (session: Session) => Result) => Result;

/** The data at one state. */
export interface Baseline {
  /** Every table, also the empty ones. A large one may lack rows. */
  readonly tables: readonly Table[];
  /** Reads a session that has gone on from that state. Call the result once the session is closed. */
  readChanges(session: Session): () => readonly TableChange[];
}

export class Stores {
  readonly readable: readonly Store[];
  readonly unread: readonly UnreadStore[];

  /** @param session one that has played the whole flow */
  constructor(session: Session, stores: readonly Store[]) {
    const unread: UnreadStore[] = [];
    this.readable = stores.filter((store) => {
      try {
        return readStore(session, store);
      } catch (error) {
        if (!(error instanceof StoreError)) throw error;
        unread.push({ name: store.name, reason: error.message });
        return false;
      }
    });
    this.unread = unread;
  }

  /** Returns the tables that a statement uses. It may also be one to a server that is no store. */
  getFootprint({ exchange: { reads, writes, protocol } }: LiveExchange): Footprint {
    const list = (accesses: readonly DataAccess[]): readonly string[] => [
      ...new Set(accesses.map(({ name }) => toKeyShape(name))),
    ];
    return { reads: list(reads), writes: list(writes), isUnknown: protocol === 'unknown' };
  }

  /** @throws StoreError */
  readBaseline(visit: Visit): Baseline {
    const tables = visit((session) => readStores(session, this.readable));
    return {
      tables,
      readChanges: (session) => {
        const later = readStores(session, this.readable);
        return () => diffTables(tables, later);
      },
    };
  }

  /** Lets every sequence skip some numbers, so that no two of them go on with the same. Changes no row. */
  advanceSequences(session: Session): void {
    for (const store of this.readable) advanceStore(session, store);
  }
}
