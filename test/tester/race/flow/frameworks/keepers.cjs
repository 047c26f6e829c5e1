// An API with roles, on the database that its argument names.
const express = require('express');

const TABLE = `CREATE TABLE keepers (email text, password text, role text, kind text CHECK (kind IN ('bee', 'wasp')))`;

async function openSql(query) {
  await query(TABLE);
  return {
    add: ({ email, password, kind = null }) =>
      query(`INSERT INTO keepers VALUES (?, ?, 'user', ?)`, [email, password, kind]),
    find: async (email) => (await query('SELECT * FROM keepers WHERE email = ?', [email]))[0],
    remove: (role) => query('DELETE FROM keepers WHERE role = ?', [role]),
  };
}

const OPENERS = {
  postgres() {
    const pool = new (require('pg').Pool)({
      host: 'db',
      user: 'postgres',
      database: 'club',
      password: 'honey',
    });
    const number = (sql) => sql.split('?').reduce((text, part, index) => `${text}$${index}${part}`);
    return openSql(async (sql, values) => (await pool.query(number(sql), values)).rows);
  },
  mysql() {
    const pool = require('mysql2/promise').createPool('mysql://root:honey@db/club');
    return openSql(async (sql, values) => (await pool.query(sql, values))[0]);
  },
  async mongodb() {
    const keepers = (await require('mongodb').MongoClient.connect('mongodb://root:honey@db/club'))
      .db()
      .collection('keepers');
    return {
      add: ({ email, password }) => keepers.insertOne({ email, password, role: 'user' }),
      find: (email) => keepers.findOne({ email }),
      remove: (role) => keepers.deleteMany({ role }),
    };
  },
};

OPENERS[process.argv[2]]().then(({ add, find, remove }) =>
  express()
    .use(express.json())
    .post('/signup', ({ body }, response) => add(body).then(() => response.end()))
    .post('/login', async ({ body: { email, password } }, response) =>
      password && (await find(email))?.password === password
        ? response.json({ token: `token-of-${email}` })
        : response.sendStatus(401),
    )
    .post('/demo', (_, response) => remove('user').then(() => response.end()))
    .post('/guests/removal', (_, response) => remove('guest').then(() => response.end()))
    .post('/hives', async (request, response) => {
      const keeper = await find(`${request.get('x-access-token')}`.slice('token-of-'.length));
      response.sendStatus(keeper?.role === 'ADMIN' ? 201 : 403);
    })
    .get('/me', (request, response) => response.sendStatus(request.get('x-access-token') ? 200 : 401))
    .listen(80),
);
