import test from 'ava';
import { version } from '../../../src/base/os/home.ts';
import { formatBriefScenario, formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { removeWorkload } from '../../../src/runner/shrink/fewer-hosts.ts';
import { buildScenario } from '../../../src/scenario/build.ts';
import { parseScenario } from '../../../src/tester/scenario/read.ts';

const SHRUNK = `services: { db: { file: server.js, port: 8000 } }
workload: { http: { read: { path: '/{key}' }, put: { path: '/{key}', body: '{value}' } } }
heal: 900
recovery: 6000
`;
const formatBaseline = (more = '') =>
  `baseline: { answering: 1, reading: 1, writing: 1, responses: { values: [value], ${more} } }\n`;
const parse = (rest: string) => parseScenario(SHRUNK + rest, 'x.yaml');

test("a saved scenario names the package's version, and one of any release opens", (t) => {
  for (const format of [formatScenario, formatBriefScenario])
    t.like(parseScenario(format(buildScenario(parse(`${formatBaseline()}savedBy: 0.6.0`), 1)), 'x.yaml'), {
      savedBy: version,
    });
});

const SERVICES = `services: { db: { command: ./server, port: 80 } }
clients: { seed: { file: seed.js, setup: true } }
heal: 900
recovery: 6000
`;
const WORKLOAD = 'workload: { clients: 1 }\n';
const SPELLED_OUT = 'profile: classic\nworkload: { retries: 0, singleWriter: false, target: db }\n';
const FINDING = 'finding: { search: a.yaml, key: a }\n';

/** Returns the old defaults that the scenario has. */
function listOld(text) {
  const { baseline, workload, clients, services } = parseScenario(text, 'x.yaml');
  const facts = {
    baseline: baseline === false,
    connections: workload.connections === 'new',
    setup: clients.seed.setup === 'rerun',
    processors: services.db.processors === 1,
  };
  return Object.keys(facts)
    .filter((name) => facts[name])
    .join(' ');
}

for (const [title, rest, old] of [
  ['a person', WORKLOAD, ''],
  ['0.12.0', `${WORKLOAD}${FINDING}savedBy: 0.12.0`, ''],
  ['0.11.0', `${WORKLOAD}savedBy: 0.11.0`, 'processors'],
  ['0.8.0', `${WORKLOAD}savedBy: 0.8.0`, 'setup processors'],
  ['0.7.0', WORKLOAD + FINDING + formatBaseline('details: {}'), 'setup processors'],
  ['0.6.0 after shrinking', WORKLOAD + FINDING + formatBaseline(), 'connections setup processors'],
  ['0.6.0', `${SPELLED_OUT}${FINDING}converge: 100`, 'connections setup processors'],
  ['0.5.0', `${SPELLED_OUT}converge: 100`, 'baseline connections setup processors'],
])
  test(`a scenario of ${title} has the defaults of its time, also when it is saved again`, (t) => {
    t.is(listOld(SERVICES + rest), old);
    const saved = formatScenario(buildScenario(parseScenario(SERVICES + rest, 'x.yaml'), 1));
    // A scenario that is saved without its measurement states that it has no baseline.
    t.is(listOld(saved).replace(/baseline ?/, ''), old.replace('baseline ', ''));
  });

test('a stated field wins over an old default', (t) => {
  const text = SERVICES.replace('port: 80', 'port: 80, processors: 3');
  t.is(listOld(`${text}workload: { connections: kept }\nbaseline: true\nsavedBy: 0.5.0`), 'setup');
});

test('a scenario that loses its workload in shrinking states the processors that it had', (t) => {
  const text = 'services: { db: { command: ./server, port: 80 } }\nworkload: { clients: 1 }';
  const saved = formatScenario(removeWorkload(buildScenario(parseScenario(text, 'x.yaml'), 1)));
  t.like(parseScenario(saved, 'x.yaml'), {
    workload: undefined,
    services: { db: { processors: 2, env: { GOMAXPROCS: '1' } } },
  });
});

test('a fork that 0.13.0 has saved keeps the marks of its added requests', (t) => {
  const listMarks = (rest: string) =>
    parseScenario(
      `title: t
faults:
  - { at: 1, operation: { put: k, value: v, request: 7 } }
  - { at: 2, operation: { put: k, value: w, request: 150000000 } }
end: 9
${rest}`,
      'x.yaml',
    ).faults.map(({ operation }) => operation.added);
  t.deepEqual(listMarks('savedBy: 0.13.0'), [undefined, true]);
  t.deepEqual(listMarks(''), [undefined, undefined]);
});

test('no line excuses the final reads of an earlier finding that states linearizable', (t) => {
  const listStated = (register: string, rest: string) =>
    parse(
      `expect: { register: ${register}, acknowledged-writes: unchecked, convergence: unchecked }\n${rest}`,
    )
      .expect.map(({ checker }) => checker)
      .join(' ');
  const [all, old] = ['register acknowledged-writes convergence', 'savedBy: 0.13.0'];
  t.is(listStated('linearizable', old), 'register');
  t.is(
    listStated('holds', `${old}\nbaseline: { answering: 3, reading: 1, writing: 1, denying: 2 }`),
    'register convergence',
  );
  t.is(listStated('convergent', old), all);
  t.is(listStated('linearizable', `savedBy: ${version}`), all);
  t.is(listStated('linearizable', ''), all);
  const { remarks } = parse(`expect: { register: holds, convergence: unchecked }\n${old}`);
  t.regex(remarks.join(), /^convergence: unchecked is ignored.*remove savedBy/);
});
