// A row is created on first use. The fix does what the advice says.
const { serve, isFixed } = require('./serve.cjs');

const db = require('mysql2/promise').createPool('mysql://app:secret@db/app');

db.query('CREATE TABLE albums (name varchar(9) UNIQUE)').then(() =>
  serve({
    'POST /albums': async () => {
      const [rows] = await db.query("SELECT 1 FROM albums WHERE name = 'sea'");
      if (rows.length === 0)
        await db.query(
          `INSERT INTO albums (name) VALUES ('sea') ${isFixed ? 'ON DUPLICATE KEY UPDATE name = name' : ''}`,
        );
      return 200;
    },
  }),
);
