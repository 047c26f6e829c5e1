import { logIn, parseRecord, query } from '../../../../src/tester/services/readers/mysql-client.ts';
import { testWith } from '../../services/servers/installed.ts';
import { type Server, withServer } from './bench.ts';

const SCHEMA = `
CREATE TABLE Users (id int AUTO_INCREMENT PRIMARY KEY, name text);
CREATE TABLE posts (id int AUTO_INCREMENT PRIMARY KEY, author int, FOREIGN KEY (author) REFERENCES Users (id) ON DELETE CASCADE);
CREATE TABLE tiny (id tinyint AUTO_INCREMENT PRIMARY KEY) AUTO_INCREMENT = 126;
CREATE TABLE kinds (bytes blob, flag bit, ratio float, hidden int INVISIBLE DEFAULT 7);
CREATE VIEW feed AS SELECT name FROM Users JOIN posts ON author = Users.id;
CREATE TABLE large (id int PRIMARY KEY, n int);
INSERT INTO large WITH RECURSIVE s (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM s WHERE n < 79) SELECT a.n * 80 + b.n, 0 FROM s a, s b;
CREATE FUNCTION total() RETURNS int READS SQL DATA RETURN (SELECT count(*) FROM posts);
CREATE TABLE watched (n int); CREATE TRIGGER fire AFTER INSERT ON watched FOR EACH ROW UPDATE large SET n = NULL WHERE id = 6000;
CREATE DATABASE stock; CREATE TABLE stock.items (n int);
DO 1; /*M! CREATE SEQUENCE tickets */;`;

/** With `MYSQL_FLAVOR=mysql`, MySQL is tested although MariaDB is installed. */
const SERVER: Server<string> = {
  service: {
    use: 'mysql',
    flavor: process.env['MYSQL_FLAVOR'],
    database: 'shop',
    password: 'secret',
    init: 'schema.sql',
  },
  port: 3306,
  files: { 'schema.sql': SCHEMA },
  // MySQL then asks for the password itself, and not for its hash.
  setUp: ['FLUSH PRIVILEGES'],
  connect(wire) {
    logIn(wire, { user: 'root', password: 'secret', greetings: [] });
    query(wire, ['USE shop']);
    return (sql) => query(wire, [sql]).flat().flatMap(parseRecord).map(String);
  },
};

testWith(['mariadbd', 'mysqld'], "MySQL's data is read whole, and footprints follow its catalogue", (t) =>
  withServer(t, SERVER, ({ stores, baseline, run, listChanges, checkFootprints }) => {
    checkFootprints([
      ['SELECT * FROM `shop`.`feed`', 'Users posts >'],
      ["SELECT 1 # it's\nFROM Users STRAIGHT_JOIN (posts, stock.items)", 'Users items posts >'],
      ["SELECT get_lock('a', 1), last_insert_id() FROM DUAL", '>'],
      ["INSERT INTO Users (name) VALUES ('a') ON DUPLICATE KEY UPDATE name = VALUES(name)", '> Users'],
      ['INSERT INTO posts SET author = 1', 'Users > posts'],
      ['REPLACE INTO Users VALUES (1, NULL)', '> Users posts'],
      ['SET @x = (SELECT count(*) FROM posts)', 'posts >'],
      ['SET @x = TOTAL()', '> ?'],
      ['UPDATE tiny JOIN kinds SET flag = 1', 'kinds > tiny ?'],
      ['SELECT 1 /*! FROM posts */', '> ?'],
      ['INSERT INTO watched VALUES (1)', '> watched ?'],
    ]);
    t.like(
      baseline.tables.find(({ name }) => name === 'posts'),
      { key: ['id'], serials: ['id'], references: [['author', 'Users.id']] },
    );
    t.deepEqual(
      listChanges(
        "INSERT INTO kinds VALUES (x'fffe', 1, 1234567)",
        'INSERT INTO stock.items VALUES (2)',
        'INSERT INTO watched VALUES (1)',
        'LOCK TABLES kinds WRITE',
      ),
      [
        'items + n=2',
        'kinds + bytes=\\xfffe flag=\\x01 ratio=1234567 hidden=7',
        'large + id=6000 n=null',
        'large - id=6000 n=0',
        'watched + n=1',
      ],
    );
    run(({ session, send }) => {
      stores.advanceSequences(session);
      const ids = ['Users', 'posts', 'tiny'].flatMap((table) => [
        ...send(`INSERT INTO ${table} () VALUES ()`),
        ...send('SELECT last_insert_id()'),
      ]);
      t.deepEqual(ids.sort(), ['126', '24', '47']);
      if (`${send('SELECT version()')}`.includes('MariaDB'))
        t.deepEqual(send('SELECT nextval(tickets)'), ['70']);
    });
  }),
);
