import type { ExecutionContext } from 'ava';
import { logIn, parseRecord, query } from '../../../../src/tester/services/readers/postgres-client.ts';
import { testWith } from '../../services/servers/installed.ts';
import { type Bench, type Server, withServer } from './bench.ts';

const LARGE_COUNT = process.env['SOAK'] === undefined ? 25_000 : 1_000_000;
const SCHEMA = `
CREATE TABLE "Users" (id serial PRIMARY KEY, name text, notes text);
CREATE TABLE posts (id serial PRIMARY KEY, author int REFERENCES "Users" ON DELETE CASCADE ON UPDATE CASCADE);
CREATE TABLE notes (post int REFERENCES posts, data jsonb, bytes bytea);
INSERT INTO "Users" (name) VALUES ('ann'); INSERT INTO posts (author) VALUES (1);
CREATE VIEW named AS SELECT id, name FROM "Users";
CREATE VIEW feed AS SELECT name FROM named JOIN posts ON author = named.id;
CREATE TABLE events (day int) PARTITION BY LIST (day); CREATE TABLE events_1 PARTITION OF events DEFAULT;
CREATE TABLE secrets AS SELECT 2 AS owner; ALTER TABLE secrets ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON secrets USING (owner IN (SELECT id FROM "Users"));
CREATE SCHEMA other; CREATE TABLE other.events (day int);
CREATE TABLE large AS SELECT n AS id, 0 AS t FROM generate_series(1, ${LARGE_COUNT}) n; ALTER TABLE large ADD PRIMARY KEY (id);
CREATE TABLE medium AS SELECT generate_series(1, 500) AS id;
CREATE FUNCTION bump() RETURNS int LANGUAGE sql AS 'UPDATE large SET t = t + 1 WHERE id = 9 RETURNING t';
CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM bump(); RETURN NEW; END';
CREATE TABLE watched (n int); CREATE TRIGGER fire AFTER INSERT ON watched FOR EACH ROW EXECUTE FUNCTION fire();
CREATE TABLE numbered (n int DEFAULT bump());
CREATE SEQUENCE short MAXVALUE 3; CREATE SEQUENCE restarted; ALTER SEQUENCE restarted RESTART 1000;
CREATE ROLE web LOGIN PASSWORD 'other'; GRANT ALL ON SCHEMA public, other TO web;
GRANT ALL ON ALL TABLES IN SCHEMA public, other TO web; GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO web;`;

const SERVER: Server<string> = {
  service: { use: 'postgres', password: 'secret', init: 'schema.sql', args: ['-c', 'max_connections=7'] },
  port: 5432,
  files: { 'schema.sql': SCHEMA },
  setUp: [],
  connect(wire) {
    logIn(wire, 'web', 'postgres', 'other');
    return (sql) => query(wire, [sql]).flat().flatMap(parseRecord);
  },
};

/** The footprint of each is exactly the tables that it locks. */
const KNOWN = [
  'SELECT name, notes FROM "public"."Users" AS "User" WHERE "User"."id" = 1 ORDER BY id, notes LIMIT 1 FOR UPDATE',
  'SELECT count(*), now(), pg_advisory_xact_lock(1) FROM POSTS',
  "SELECT lower(replace(name, 'a', 'b')), extract(day FROM now()) FROM feed",
  'SELECT 1 FROM "Users" u LEFT JOIN ((posts p JOIN notes n ON n.post = p.id) CROSS JOIN watched) ON true',
  'SELECT 1 FROM "Users" JOIN posts USING (id), notes',
  'SELECT id FROM posts UNION ALL SELECT post FROM notes',
  '(SELECT id FROM posts) EXCEPT (TABLE watched)',
  'WITH posts AS (SELECT * FROM posts) SELECT * FROM posts, LATERAL (SELECT 1 FROM notes) n',
  'WITH medium AS (DELETE FROM medium RETURNING id) INSERT INTO events SELECT id FROM medium',
  "SELECT 1 /* a /* b */ ' */ FROM notes",
  'SELECT * FROM secrets, pg_class LIMIT 1',
  'INSERT INTO events_1 VALUES (1)',
  'INSERT INTO posts (author) VALUES (1) RETURNING id',
  `INSERT INTO "Users" (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET name = 'x'`,
  `UPDATE "Users" SET name = 'x' WHERE id = 1`,
  `UPDATE "Users" SET (name, id) = ('x', 5)`,
  'UPDATE named SET id = 5',
  'UPDATE watched SET n = 1 FROM posts JOIN notes ON true',
  'DELETE FROM "Users"',
  'SAVEPOINT a',
];

function checkAgainstLocks(t: ExecutionContext, { run }: Bench<string>): void {
  run(({ send, getFootprint }) => {
    const listLocked = (mode: string) =>
      send(`SELECT DISTINCT relname FROM pg_locks JOIN pg_class c ON c.oid = coalesce(pg_partition_root(relation), relation)
      WHERE pid = pg_backend_pid() AND c.oid >= 16384 AND relkind IN ('r', 'p') AND mode LIKE '${mode}' ORDER BY 1`);
    for (const sql of KNOWN) {
      send('BEGIN');
      send(sql);
      const { reads, writes, isUnknown } = getFootprint();
      t.deepEqual(
        [[...new Set([...reads, ...writes])].sort(), writes.toSorted(), isUnknown],
        [listLocked('%'), listLocked('RowExclusiveLock'), false],
        sql,
      );
      send('ROLLBACK');
    }
  });
}

function checkReadings(t: ExecutionContext, { baseline, listChanges, run }: Bench<string>): void {
  const find = (wanted: string) => baseline.tables.find(({ name }) => name === wanted);
  t.like(find('posts'), { key: ['id'], serials: ['id'], references: [['author', 'Users.id']] });
  t.deepEqual(find('secrets')?.rows, [[['owner', '2']]]);
  t.is(find('large')?.rows.length, 100);
  t.deepEqual(
    listChanges(
      `INSERT INTO notes VALUES (1, '{"n": 9007199254740993}', '\\xff00')`,
      'INSERT INTO other.events VALUES (3)',
      'DELETE FROM medium WHERE id = 400',
      'DELETE FROM large WHERE id = 24000',
    ),
    [
      'events + day=3 (schema)=postgres.other',
      'large - id=24000 t=0',
      'medium - id=400',
      'notes + post=1 data.n=9007199254740993 bytes=\\xff00',
    ],
  );
  t.deepEqual(listChanges('SELECT bump() AS n INTO fresh'), [
    'fresh + n=1',
    'large + id=9 t=1',
    'large - id=9 t=0',
  ]);
  t.deepEqual(listChanges('INSERT INTO events VALUES (1)', 'BEGIN', 'LOCK events', 'DELETE FROM events'), [
    'events + day=1',
  ]);
  const readings = run(({ session }) => Array.from({ length: 7 }, () => baseline.readChanges(session)));
  t.deepEqual(
    readings.flatMap((finish) => finish()),
    [],
    'readings give their connections back',
  );
}

testWith(['postgres'], "PostgreSQL's data is read whole, and footprints agree with its locks", (t) =>
  withServer(t, SERVER, (bench) => {
    checkAgainstLocks(t, bench);
    bench.checkFootprints([
      ['DELETE FROM "Users"', 'notes > Users posts'],
      ['SELECT public."bump"()', '> ?'],
      ['INSERT INTO watched VALUES (1)', '> watched ?'],
      ['INSERT INTO numbered DEFAULT VALUES', '> numbered ?'],
      ["DO 'BEGIN END'", '> ?'],
      ['PREPARE p AS SELECT 1; EXECUTE p', '> ?'],
      ["SELECT query_to_xml('TABLE posts', true, true, '')", '> ?'],
      ['CREATE TEMP TABLE scratch (n int)', '> ?'],
      ['INSERT INTO scratch VALUES (1)', '> ?'],
    ]);
    checkReadings(t, bench);
    bench.run(({ session, send }) => {
      bench.stores.advanceSequences(session);
      t.deepEqual(
        send(
          `SELECT nextval('"Users_id_seq"'), nextval('posts_id_seq'), nextval('short'), nextval('restarted')`,
        ),
        ['25', '48', '1', '1023'],
      );
    });
  }),
);
