// Two races in one route: for a title, and for a new tag, whose loser leaves its post without one.
const { create, query } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

async function post({ title }) {
  if ((await query('SELECT 1 FROM posts WHERE title = $1', [title])).length > 0) return 409;
  const [{ id }] = await query('INSERT INTO posts (title) VALUES ($1) RETURNING id', [title]);
  if ((await query("SELECT 1 FROM tags WHERE name = 'news'")).length === 0)
    await query("INSERT INTO tags VALUES ('news')");
  await query("UPDATE posts SET tag = 'news' WHERE id = $1", [id]);
  return 201;
}

async function postAtomically({ title }) {
  const rows = await query(
    `WITH tag AS (INSERT INTO tags VALUES ('news') ON CONFLICT DO NOTHING)
     INSERT INTO posts (title, tag) VALUES ($1, 'news') ON CONFLICT DO NOTHING RETURNING id`,
    [title],
  );
  return rows.length > 0 ? 201 : 409;
}

create(
  `CREATE TABLE posts (id serial, title text ${isFixed ? 'UNIQUE' : ''}, tag text); CREATE TABLE tags (name text PRIMARY KEY)`,
).then(() => serve({ 'POST /posts': isFixed ? postAtomically : post }));
