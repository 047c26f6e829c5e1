/** A real server, to which a test sends statements from the host of a client. */
import type { ExecutionContext } from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { dropSnapshots } from '../../../../src/runner/run/snapshots.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { toPlainScenario } from '../../../../src/tester/race/play/flow.ts';
import { Session } from '../../../../src/tester/race/play/session.ts';
import { listStores, openWire } from '../../../../src/tester/race/stores/read-stores.ts';
import { type Baseline, Stores, type Visit } from '../../../../src/tester/race/stores/stores.ts';
import type { Wire } from '../../../../src/tester/services/readers/wire.ts';
import type { Footprint, Row } from '../../../../src/tester/services/traffic/stored-data.ts';
import { writeProject } from '../../services/hosting/run-project.ts';

const [SERVER, CLIENT] = [1, 2];

export interface Server<Statement> {
  readonly service: object;
  readonly port: number;
  readonly files?: Readonly<Record<string, string>>;
  /** They lead to the start state. */
  readonly setUp: readonly Statement[];
  /** Logs in, and returns a function that runs a statement and returns its values. */
  connect(wire: Wire): (statement: Statement) => readonly unknown[];
}

export interface Run<Statement> {
  readonly session: Session;
  send(statement: Statement): readonly unknown[];
  /** Of the latest statement. */
  getFootprint(): Footprint;
}

export interface Bench<Statement> {
  readonly stores: Stores;
  readonly baseline: Baseline;
  /** From the start state. */
  run<Result>(use: (run: Run<Statement>) => Result): Result;
  /** Runs the statements, and returns the rows that differ, as in `wallets + id=1 balance=70`. */
  listChanges(...statements: readonly Statement[]): readonly string[];
  /** A footprint is written as `reads > writes`, with `?` if it is unknown. */
  checkFootprints(cases: readonly (readonly [Statement, string])[]): void;
}

export function withServer<Statement>(
  t: ExecutionContext,
  server: Server<Statement>,
  use: (bench: Bench<Statement>) => void,
): Promise<void> {
  const text = JSON.stringify({
    services: { db: server.service },
    clients: { user: { command: 'sleep 1000', after: 'db' } },
  });
  const scenario = toPlainScenario(loadTestcase(writeProject(t, text, server.files)).build(1));
  t.teardown(() => dropSnapshots(scenario));
  const connect = (session: Session) => server.connect(openWire(session, SERVER, server.port, CLIENT));
  const visit: Visit = (useSession) => {
    const session = new Session(scenario);
    try {
      session.playUntil(() => session.world.host(CLIENT).node !== undefined || session.isOver);
      const send = connect(session);
      for (const statement of server.setUp) send(statement);
      session.saveSnapshot();
      return useSession(session);
    } finally {
      session.close();
    }
  };
  return runInMacrotask(() => {
    const stores = visit((session) => new Stores(session, listStores(session)));
    t.deepEqual(stores.unread, []);
    const baseline = stores.readBaseline(visit);
    const run: Bench<Statement>['run'] = (useRun) =>
      visit((session) =>
        useRun({
          session,
          send: connect(session),
          getFootprint: () => stores.getFootprint(must(session.exchanges.at(-1), 'a statement')),
        }),
      );
    use({
      stores,
      baseline,
      run,
      listChanges: (...statements) =>
        run(({ send, session }) => {
          for (const statement of statements) send(statement);
          return baseline.readChanges(session);
        })()
          .flatMap(({ name, added, removed }) => [
            ...removed.map((row) => `${name} - ${formatRow(row)}`),
            ...added.map((row) => `${name} + ${formatRow(row)}`),
          ])
          .sort(),
      checkFootprints: (cases) =>
        run(({ send, getFootprint }) => {
          const found = cases.map(([statement]) => {
            send(statement);
            const { reads, writes, isUnknown } = getFootprint();
            return [statement, [...reads.toSorted(), '>', ...writes, ...(isUnknown ? ['?'] : [])].join(' ')];
          });
          t.deepEqual(found, cases);
        }),
    });
  });
}

function formatRow(row: Row): string {
  return row.map(([column, value]) => `${column}=${value}`).join(' ');
}
