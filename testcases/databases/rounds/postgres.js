// Transactions on lists and on accounts, at the isolation level ISOLATION.
import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'postgres', query_timeout: 1500, connectionTimeoutMillis: 1500 });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

/** A serialization failure and a deadlock have certainly aborted. After any other error the outcome is unknown. */
const ABORTED = ['40001', '40P01'];

async function transact(work) {
  const client = await pool.connect();
  let isReusable = false;
  try {
    await client.query(`BEGIN ISOLATION LEVEL ${process.env.ISOLATION}`);
    const result = await work(async (text, ...values) => (await client.query(text, values)).rows[0]);
    await client.query('COMMIT');
    isReusable = true;
    return result;
  } catch (error) {
    if (!ABORTED.includes(error.code)) throw error;
    await client.query('ROLLBACK');
    isReusable = true;
    return false;
  } finally {
    client.release(!isReusable);
  }
}

const APPEND = 'INSERT INTO lists VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET list = lists.list || $2';

export const txn = ({ steps }) =>
  transact(async (query) => {
    for (const step of steps) {
      const [kind, key, value] = step;
      if (kind === 'append') await query(APPEND, key, [value]);
      else step[2] = (await query('SELECT list FROM lists WHERE key = $1', key))?.list ?? [];
    }
    return steps;
  });

const getBalance = async (query, key) => (await query('SELECT balance FROM accounts WHERE key = $1', key))?.balance;
const SET_BALANCE = 'INSERT INTO accounts VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET balance = $2';

export const transfer = ({ from, to, amount, initial }) =>
  transact(async (query) => {
    const source = (await getBalance(query, from)) ?? initial;
    const target = (await getBalance(query, to)) ?? initial;
    if (source < amount) return false;
    await query(SET_BALANCE, from, source - amount);
    await query(SET_BALANCE, to, target + amount);
    return true;
  });

export const balances = ({ keys }) =>
  transact(async (query) => {
    const found = [];
    for (const key of keys) found.push(await getBalance(query, key));
    return found;
  });
