/** The CPU time until `race` prints a bug in the third request, in a long flow and in a short one. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../tidy/repository.ts';
import { timeFirstFinding } from './counted-command.ts';
import type { Figure } from './measure.ts';

const FOLDER = join(repositoryRoot, 'out/bench/first-finding');
const CAP_SECONDS = 120;
const NAMES = [...'abcde'].flatMap((first) => [...'uvwxyz'].map((second) => `list_${first}${second}`));

/** Each route has a table, and reads before it writes. Only the third table lacks its unique key. */
const SERVER = `const db = new (require('pg').Pool)({ host: 'db', user: 'postgres' });
const names = ${JSON.stringify(NAMES)};
const app = require('express')();
for (const name of names)
  app.post('/' + name, async (_, response) => {
    const count = async (sql) => (await db.query(sql.replace('#', name))).rowCount;
    const isFree = !(await count("SELECT 1 FROM # WHERE who = 'ann'"));
    response.sendStatus(isFree && (await count("INSERT INTO # (who) VALUES ('ann') ON CONFLICT DO NOTHING")) ? 201 : 409);
  });
const tables = names.map((name, index) => 'CREATE TABLE IF NOT EXISTS ' + name + (index === 2 ? ' (who text)' : ' (who text UNIQUE)'));
db.query(tables.join(';')).then(() => app.listen(80));`;

const SCENARIO = `services: { db: { use: postgres }, app: { command: node server.cjs, port: 80, after: db } }
clients: { user: { command: node flow.mjs } }`;

export async function* benchFirstFinding(): AsyncGenerator<Figure> {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(join(FOLDER, 'server.cjs'), SERVER);
  writeFileSync(join(FOLDER, 'orrery.yaml'), SCENARIO);
  const time = (length: number): Promise<number> => {
    const requests = NAMES.slice(0, length).map(
      (name) => `await fetch('http://app/${name}', { method: 'POST' });`,
    );
    writeFileSync(join(FOLDER, 'flow.mjs'), requests.join('\n'));
    return timeFirstFinding(FOLDER, ['race'], /^RACE/, CAP_SECONDS);
  };
  // The first search may have to create the database.
  await time(5);
  const [short, long] = [await time(5), await time(30)];
  yield { what: 'CPU time to the first finding in a flow of 5', value: short, unit: 's' };
  yield { what: 'the same in a flow of 30, as a ratio', value: long / short, unit: '×', bar: 1.5 };
}
