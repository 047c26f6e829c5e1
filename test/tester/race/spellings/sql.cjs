// Ways to say the same in SQL. Each gets the name of a table, and returns its definition, a query for all rows
// (id, n), and statements that set n to n * keep + add, and that insert a row.
const plain = (t, name = t) => ({
  create: [`CREATE TABLE ${name} (id int, n int)`, `INSERT INTO ${name} VALUES (1, 70), (2, 70)`],
  read: `SELECT id, n FROM ${t}`,
  write: (id, keep, add) => `UPDATE ${t} SET n = n * ${keep} + ${add} WHERE id = ${id}`,
  insert: (id) => `INSERT INTO ${t} VALUES (${id}, 0)`,
});
const like = (t, more, fields) => ({ ...plain(t), create: [...plain(t).create, ...more], ...fields });

const throughInbox = (t, trigger) =>
  like(
    t,
    [
      `CREATE TABLE ${t}_inbox (id int, keep int, plus int)`,
      `INSERT INTO ${t}_inbox VALUES (0, 0, 0)`,
      ...trigger,
    ],
    {
      write: (id, keep, add) => `UPDATE ${t}_inbox SET id = ${id}, keep = ${keep}, plus = ${add}`,
      insert: (id) => `UPDATE ${t}_inbox SET id = ${id}, keep = -1`,
    },
  );
const apply = (t) =>
  `IF NEW.keep < 0 THEN INSERT INTO ${t} VALUES (NEW.id, 0); ELSE UPDATE ${t} SET n = n * NEW.keep + NEW.plus WHERE id = NEW.id; END IF;`;

const common = {
  plain,
  view: (t) => ({
    ...plain(`${t}_in`),
    read: `SELECT id, n FROM ${t}_out`,
    create: [
      ...plain(t).create,
      `CREATE VIEW ${t}_in AS SELECT * FROM ${t}`,
      `CREATE VIEW ${t}_out AS SELECT * FROM ${t}`,
    ],
  }),
  'nested join': (t) =>
    like(t, [`CREATE TABLE ${t}_one AS SELECT 1 AS one`], {
      read: `SELECT id, n FROM ${t}_one a JOIN (${t} JOIN ${t}_one b ON true) ON true`,
    }),
  schema: (t) => ({
    ...plain(`${t}_own.${t}`),
    create: [`CREATE SCHEMA ${t}_own`, ...plain(t).create, ...plain(`${t}_own.${t}`).create],
  }),
};

exports.postgres = {
  ...common,
  function: (t) =>
    like(
      t,
      [
        `CREATE FUNCTION ${t}_get() RETURNS SETOF ${t} LANGUAGE sql AS 'SELECT * FROM ${t}'`,
        `CREATE FUNCTION ${t}_set(int, int, int) RETURNS void LANGUAGE sql AS '${plain(t).write('$1', '$2', '$3')}'`,
        `CREATE PROCEDURE ${t}_add(int) LANGUAGE sql AS '${plain(t).insert('$1')}'`,
      ],
      {
        read: `SELECT * FROM ${t}_get()`,
        write: (...values) => `SELECT ${t}_set(${values})`,
        insert: (id) => `CALL ${t}_add(${id})`,
      },
    ),
  trigger: (t) =>
    throughInbox(t, [
      `CREATE FUNCTION ${t}_apply() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN ${apply(t)} RETURN NULL; END'`,
      `CREATE TRIGGER apply BEFORE UPDATE ON ${t}_inbox FOR EACH ROW EXECUTE FUNCTION ${t}_apply()`,
    ]),
  CTE: (t) =>
    like(t, [], {
      read: `WITH ${t} AS (TABLE ${t}) SELECT * FROM ${t}`,
      write: (...values) => `WITH done AS (${plain(t).write(...values)}) SELECT 1`,
      insert: (id) => `WITH done AS (${plain(t).insert(id)}) SELECT 1`,
    }),
  'quoting and letter case': (t) => ({
    ...plain(t.toUpperCase()),
    read: `sElEcT "id", N fRoM/**/"public" . "${t}"`,
  }),
  'row-level security': (t) =>
    like(t, [
      `ALTER TABLE ${t} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY`,
      `CREATE POLICY own ON ${t} USING (current_setting('app.tenant', true) = 'one')`,
    ]),
  prepared: (t) =>
    like(t, [], {
      prepare: [
        `PREPARE ${t}_get AS ${plain(t).read}`,
        `PREPARE ${t}_set (int, int, int) AS ${plain(t).write('$1', '$2', '$3')}`,
        `PREPARE ${t}_add (int) AS ${plain(t).insert('$1')}`,
      ],
      read: `EXECUTE ${t}_get`,
      write: (...values) => `EXECUTE ${t}_set(${values})`,
      insert: (id) => `EXECUTE ${t}_add(${id})`,
    }),
};

exports.mysql = {
  ...common,
  function: (t) =>
    like(
      t,
      [
        `CREATE PROCEDURE ${t}_get() ${plain(t).read}`,
        `CREATE FUNCTION ${t}_set(a int, b int, c int) RETURNS int DETERMINISTIC BEGIN ${plain(t).write('a', 'b', 'c')}; RETURN 1; END`,
        `CREATE PROCEDURE ${t}_add(a int) ${plain(t).insert('a')}`,
      ],
      {
        read: `CALL ${t}_get()`,
        write: (...values) => `SET @done = ${t}_set(${values})`,
        insert: (id) => `CALL ${t}_add(${id})`,
      },
    ),
  trigger: (t) =>
    throughInbox(t, [
      `CREATE TRIGGER ${t}_apply BEFORE UPDATE ON ${t}_inbox FOR EACH ROW BEGIN ${apply(t)} SET NEW.id = 0, NEW.keep = 0, NEW.plus = 0; END`,
    ]),
  CTE: (t) => like(t, [], { read: `WITH ${t} AS (SELECT * FROM app.${t}) SELECT * FROM ${t}` }),
  'quoting and letter case': (t) => ({
    ...plain(`Big${t}`),
    read: `sElEcT id, \`n\` # all\n fRoM \`app\`.\`Big${t}\``,
  }),
  // These two are settings of the driver.
  prepared: plain,
  compressed: plain,
};
