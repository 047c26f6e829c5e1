// A lost update in MySQL. The fix is an optimistic version, whose loser is refused.
const { serve, isFixed } = require('./serve.cjs');

const db = require('mysql2/promise').createPool({
  host: 'db',
  user: 'app',
  password: 'secret',
  database: 'app',
});

db.query('CREATE TABLE posts AS SELECT 1 AS id, 0 AS likes, 0 AS version').then(() =>
  serve({
    'POST /like': async () => {
      const [[{ likes, version }]] = await db.execute('SELECT likes, version FROM posts WHERE id = ?', [1]);
      const condition = isFixed ? `AND version = ${version}` : '';
      const [{ affectedRows }] = await db.query(
        `UPDATE posts SET likes = ?, version = ? WHERE id = 1 ${condition}`,
        [likes + 1, version + 1],
      );
      return affectedRows === 1 ? 200 : 409;
    },
  }),
);
