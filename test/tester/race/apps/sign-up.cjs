// A duplicate sign-up. The fix is a constraint.
const { randomUUID } = require('node:crypto');
const { create, query } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

create(
  `CREATE TABLE users (id serial, email text ${isFixed ? 'UNIQUE' : ''}, name text, token text, at timestamptz DEFAULT now())`,
).then(() =>
  serve({
    'POST /users': async ({ email, name }) => {
      if ((await query('SELECT id FROM users WHERE email = $1', [email])).length > 0) return 409;
      const values = [email, name, btoa(randomUUID())];
      const made = await query(
        'INSERT INTO users (email, name, token) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING id',
        values,
      );
      return made.length > 0 ? 201 : 409;
    },
  }),
);
