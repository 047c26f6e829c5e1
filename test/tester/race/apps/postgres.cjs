const pool = new (require('pg').Pool)({ host: 'db', user: 'app', password: 'secret', database: 'app' });

exports.query = async (...args) => (await pool.query(...args)).rows;

// After a restart the tables are there.
exports.create = (tables) => exports.query(tables).catch(({ message }) => console.log(message));

exports.transact = async (work, level = '') => {
  const client = await pool.connect();
  try {
    await client.query(`BEGIN ${level}`);
    const result = await work(async (...args) => (await client.query(...args)).rows);
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  } finally {
    client.release();
  }
};
