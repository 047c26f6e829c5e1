import { needs, succeeds } from '../../needs.ts';
import { TRACER } from '../tracer.ts';
import '../services/servers/installed.ts';
import { IS_SOAK } from '../../soak.ts';
import { APPS, createScenario } from './apps.ts';
import { search, searchForReal, withPlayer } from './recordings.ts';
import { SERVERS } from './servers.ts';

interface Sample {
  readonly depth?: 'quick';
  /** The requests and keys to leave out, since the player treats them like those of another sample. */
  readonly without?: RegExp;
}

/**
 * One for each language and each store except MySQL, which `spellings` searches, and others for the abilities of the
 * player. `make soak` searches all applications in full, and `test/tester/race/check` judges the recordings of those searches.
 */
const SAMPLES: Readonly<Record<string, Sample>> = {
  'profile.cjs': { depth: 'quick' },
  'members.py': { depth: 'quick' },
  'locks.py': { depth: 'quick' },
  'files.cjs': { depth: 'quick' },
  'promises.cjs': { without: /token|page|imports|sites|avatar/ },
  'hand-offs.cjs': { depth: 'quick' },
  'visits.rb': {},
  'outcomes.cjs': { depth: 'quick', without: /login|renew|tickets|builds/ },
};
const LIBRARY_CHECKS: Record<string, string> = {
  'members.py': '/usr/bin/python3 -c "import psycopg2"',
  'coupons.py': '/usr/bin/python3 -c "import pymysql"',
  'locks.py': '/usr/bin/python3 -c "import sqlite3"',
  'stock.py': '/usr/bin/python3 -c "import sqlite3"',
  'visits.rb': 'ruby -rredis -rwebrick -e ""',
};

for (const whole of APPS) {
  const sample: Sample | undefined = IS_SOAK || process.env['RECORD'] ? {} : SAMPLES[whole.file];
  if (sample === undefined) continue;
  const { depth, without } = sample;
  const isKept = (text: string): boolean => !without?.test(text);
  const app = { ...whole, flow: whole.flow.filter(isKept), keys: whole.keys.filter(isKept) };
  needs(
    TRACER,
    'curl',
    succeeds(LIBRARY_CHECKS[app.file] ?? 'true'),
    ...app.stores.map((store) => SERVERS[store]),
  ).serial(`the bugs of ${app.file} are found, and its fix passes`, async (t) => {
    const [buggy, fixed] = [await searchForReal(app, false, depth), await searchForReal(app, true, depth)];
    t.deepEqual(buggy.keys, app.keys.toSorted(), buggy.text);
    t.is(fixed.verdict, 'passed', fixed.text);
  });
}

for (const store of IS_SOAK ? (['redis', 'postgres', 'mongodb'] as const) : (['redis'] as const))
  needs(TRACER, 'curl', SERVERS[store]).serial(
    `with the advice for counters, ${store} sells the last seat once`,
    async (t) => {
      const race = (isFixed: boolean) => {
        const scenario = createScenario(
          { file: 'last-seat.cjs', stores: [store], flow: ['POST /tickets'], keys: [] },
          isFixed,
        );
        Object.assign(scenario.services.app.env, { STORE: store, SEATS: isFixed ? 1 : 5 });
        return withPlayer(scenario, (player) => search(player, { depth: 'quick' }));
      };
      const [buggy, fixed] = [await race(false), await race(true)];
      t.regex(buggy.findings[0]?.advice ?? '', /do the sum.*If the code checks the value/, buggy.text);
      t.is(fixed.verdict, 'passed', fixed.text);
    },
  );
