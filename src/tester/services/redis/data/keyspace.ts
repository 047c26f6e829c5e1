import { CommandError } from './command-error.ts';
import { type CommandClock, Database } from './database.ts';

const DATABASE_COUNT = 16;

/** The numbered databases of a Redis server, which clients choose among with SELECT. */
export class Keyspace {
  readonly databases: readonly Database[];
  readonly clock: CommandClock = { now: 0 };

  constructor(onChange: (database: Database, key: string) => void) {
    this.databases = Array.from(
      { length: DATABASE_COUNT },
      (_, index) => new Database(index, this.clock, onChange),
    );
  }

  select(index: number): Database {
    const database = this.databases[index];
    if (database === undefined) throw new CommandError('ERR DB index is out of range');
    return database;
  }
}
