import { needs, succeeds, TRACER } from '../../../needs.ts';
import '../../../systems/servers/installed.ts';
import { APPS } from './apps.ts';
import { searchForReal } from './recordings.ts';
import { SERVERS } from './servers.ts';

/** One for each language and store. `make soak` runs all, and `test/check/races` judges the recordings of all. */
const QUICK = [
  'prices.cjs',
  'likes.cjs',
  'profile.cjs',
  'members.py',
  'locks.py',
  'files.cjs',
  'promises.cjs',
  'hand-offs.cjs',
  'visits.rb',
  'outcomes.cjs',
];
const LIBRARY_CHECKS: Record<string, string> = {
  'members.py': '/usr/bin/python3 -c "import psycopg2"',
  'coupons.py': '/usr/bin/python3 -c "import pymysql"',
  'locks.py': '/usr/bin/python3 -c "import sqlite3"',
  'stock.py': '/usr/bin/python3 -c "import sqlite3"',
  'visits.rb': 'ruby -rredis -rwebrick -e ""',
};

for (const app of APPS.filter(
  ({ file }) => process.env['SOAK'] || process.env['RECORD'] || QUICK.includes(file),
))
  needs(
    TRACER,
    'curl',
    succeeds(LIBRARY_CHECKS[app.file] ?? 'true'),
    ...app.stores.map((store) => SERVERS[store]),
  ).serial(`the bugs of ${app.file} are found, and its fix passes`, async (t) => {
    const [buggy, fixed] = [await searchForReal(app, false), await searchForReal(app, true)];
    t.deepEqual(buggy.keys, app.keys.toSorted(), buggy.text);
    t.is(fixed.verdict, 'passed', fixed.text);
  });
