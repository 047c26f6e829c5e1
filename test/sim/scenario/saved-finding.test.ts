import test from 'ava';
import { version } from '../../../src/base/os/home.ts';
import { formatBriefScenario, formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { parseScenario } from '../../../src/runner/open/parse/scenario-file.ts';
import { removeWorkload } from '../../../src/runner/shrink/fewer-hosts.ts';
import { buildScenario } from '../../../src/sim/scenario/build.ts';
import { findBaselineNeeds } from '../../../src/sim/scenario/expand/baseline.ts';

const SHRUNK = `services: { db: { file: server.js, port: 8000 } }
workload: { http: { read: { path: '/{key}' }, put: { path: '/{key}', body: '{value}' } } }
heal: 900
recovery: 6000
`;
const formatBaseline = (more = '') =>
  `baseline: { answering: 1, reading: 1, writing: 1, responses: { values: [value], ${more} } }\n`;
const parse = (rest: string) => parseScenario(SHRUNK + rest, 'x.yaml');
const getConnections = (rest: string) => buildScenario(parse(rest), 1).workload?.connections;

test('learned responses without details mark a shrunk finding of 0.6.0', (t) => {
  t.deepEqual([formatBaseline(), formatBaseline('details: {}'), ''].map(getConnections), [
    'new',
    'kept',
    'kept',
  ]);
});

test('the stated release decides the defaults, whatever the file looks like', (t) => {
  t.is(getConnections('savedBy: 0.6.0'), 'new');
  for (const release of ['0.7.0', '0.10.0', '1.0.0'])
    t.is(getConnections(`${formatBaseline()}savedBy: ${release}`), 'kept');
  t.is(findBaselineNeeds(parse('savedBy: 0.5.0')), undefined);
  t.like(findBaselineNeeds(parse('savedBy: 0.6.0')), { norm: true });
  t.throws(() => parse('savedBy: 0.6'), { message: /a version, such as 0\.6\.0/ });
});

test("a finding that is saved again names the package's version, and states its old defaults", (t) => {
  for (const format of [formatScenario, formatBriefScenario])
    t.like(parseScenario(format(buildScenario(parse(formatBaseline()), 1)), 'x.yaml'), {
      savedBy: version,
      workload: { connections: 'new' },
    });
});

test("only a finding of an earlier release leaves Python's output buffered, also when it is saved again", (t) => {
  const build = (text) => buildScenario(parseScenario(text, 'x.yaml'), 1);
  const getValue = (text) => build(text).hosts[0].process.env?.PYTHONUNBUFFERED;
  const text = SHRUNK.replace('file: server.js', 'command: ./server') + formatBaseline('details: {}');
  const old = `${text}savedBy: 0.10.0`;
  t.deepEqual([text, formatScenario(build(text)), old, formatScenario(build(old))].map(getValue), [
    undefined,
    undefined,
    '',
    '',
  ]);
  t.is(getValue(formatScenario(build(`${text}savedBy: 0.11.0`))), '1');
});

test('only a finding of an earlier release runs a set-up client again, also when it is saved again', (t) => {
  const save = (text) => formatScenario(buildScenario(parseScenario(text, 'x.yaml'), 1));
  const text = 'services: { db: { file: db.js } }\nclients: { seed: { file: seed.js, setup: true } }\n';
  const getValue = (rest) => parseScenario(save(save(text + rest)), 'x.yaml').clients?.seed?.setup;
  t.deepEqual(['', 'savedBy: 0.10.0'].map(getValue), [true, 'rerun']);
});

test('only a finding of an earlier release keeps one processor, also when it is saved again', (t) => {
  const save = (text) => formatScenario(buildScenario(parseScenario(text, 'x.yaml'), 1));
  const getValue = (text) => parseScenario(save(save(text)), 'x.yaml').services.db.processors;
  const text = SHRUNK.replace('file: server.js', 'command: ./server') + formatBaseline('details: {}');
  t.deepEqual([text, `${text}savedBy: 0.11.0`].map(getValue), [undefined, 1]);
});

test('a scenario that loses its workload in shrinking states the processors that it had', (t) => {
  const text = 'services: { db: { command: ./server, port: 80 } }\nworkload: { clients: 1 }';
  const saved = formatScenario(removeWorkload(buildScenario(parseScenario(text, 'x.yaml'), 1)));
  t.like(parseScenario(saved, 'x.yaml'), {
    workload: undefined,
    services: { db: { processors: 2, env: { GOMAXPROCS: '1' } } },
  });
});
