import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { buildScenario } from '../../../../src/scenario/build.ts';
import { getEpochMs } from '../../../../src/scenario/date.ts';
import { parseScenario } from '../../../../src/tester/scenario/read.ts';
import { runProject, testTraced } from './run-project.ts';

const parse = (date: string) => parseScenario(`date: ${date}\nservices: { db: { file: db.js } }`, 'x.yaml');

test('date is a day or a time, which a saved scenario keeps', (t) => {
  for (const [date, time = date] of [
    ['2018-01-01'],
    ['2028-02-29'],
    ['2060-12-31T23:59:59.25Z'],
    ['2026-06-01T00:30-05:30'],
    ['2026-06-01T12:30:59.999999+00:00', '2026-06-01T12:30:59.999Z'],
    ['2026-06-01T12:30:00,123456789+02', '2026-06-01T10:30:00.123Z'],
    ['2026-06-01T12:30:00+0200', '2026-06-01T10:30:00Z'],
    ['2026-06-01 12:30:00 -0530', '2026-06-01T18:00:00Z'],
    ['2026-06-01 12:30:00', '2026-06-01T12:30:00Z'],
  ]) {
    const saved = parseScenario(formatScenario(buildScenario(parse(date), 1)), 'x.yaml');
    t.is(getEpochMs(saved.date), Date.parse(time), date);
  }
  for (const date of '2017-12-31 2061-01-01 2026-02-29 2026-13-01 2026-06-00 2026-06-01T24:00 2026 now'.split(
    ' ',
  ))
    t.throws(() => parse(date), { message: /a day or time in the years 2018 to 2060/ }, date);
});

test('the clock and the files of a Node service follow the date', async (t) => {
  const { log } = await runProject(
    t,
    'date: 2050-06-01\nservices: { db: { file: db.js, start: 7 } }\nend: 10',
    {
      'db.js': `const { statSync, writeFileSync } = require('node:fs');
      writeFileSync('new', '');
      const times = [Date.now(), performance.timeOrigin, statSync('new').mtimeMs, statSync('db.js').mtimeMs];
      console.log(times.map((ms) => ms - Date.UTC(2050, 5, 1)).join(' '));`,
    },
  );
  t.true(log.includes('db1 prints 7 0 7 0'), log.join('\n'));
});

// The tracer tells its own file times from the kernel's by their distance to the real time.
for (const date of ['2018-06-01', '2050-06-01'])
  testTraced(`the clock and the files of a command and its prepare start on ${date}`, async (t) => {
    const { log } = await runProject(
      t,
      `date: ${date}
services: { db: { prepare: "sh -c 'sleep 2; date +%s >prepared'", command: sh db.sh } }
end: 6000`,
      {
        'db.sh': `sleep 5; echo >written; touch touched; touch -d @1000000000 set
          echo $(date +%s) $(cat prepared) $(stat -c %Y prepared written touched db.sh set)`,
      },
    );
    const times = [5, 2, 2, 5, 5, 0].map((seconds) => Date.parse(date) / 1000 + seconds);
    t.true(log.includes(`db1 prints ${times.join(' ')} 1000000000`), log.join('\n'));
  });
