import test from 'ava';
import { loadCluster, runCluster } from '../hosting/small-cluster.ts';
import { checkBothVerdicts, formatScenario, formatServer, PLAIN, REQUESTS } from './line-store.ts';

const RESULT = `(isFollower ? 'ask db1' : verb === 'SET' ? set(key, value) ?? 'OK' : values.has(key) ? 'value: ' + values.get(key) : 'no such key')`;
const DIALECTS = {
  'plain lines': [PLAIN, { newline: 'lf', greeting: 0, end: 'line' }],
  'a greeting that says OK, and CRLF alone': [
    `say('OK ready\\r\\nversion 2\\r\\n'); onLine((verb, key, value) => say(${RESULT} + '\\r\\n'), '\\r\\n')`,
    { newline: 'crlf', greeting: 2, end: 'line' },
  ],
  'a prompt that names the role': [
    `const prompt = isFollower ? 'follower> ' : 'leader> '; say('hello\\n' + prompt);
    onLine((verb, key, value) => (say('working\\n'), setTimeout(() => say(${RESULT} + '\\n' + prompt), 30)))`,
    { prompt: '*>', end: 'prompt' },
  ],
  'several lines without a prompt': [
    `onLine((verb, key, value) => (say('working\\n'), setTimeout(() => say(${RESULT} + '\\n'), 30)))`,
    { end: 'pause' },
  ],
  'no line ends at all': [
    `socket.on('data', (bytes) => { const [verb, key, value] = String(bytes).split(' '); say(${RESULT}); })`,
    { newline: 'none', end: 'pause' },
    'network: { reads: whole }',
  ],
  'a response that the connection ends': [
    `onLine((verb, key, value) => socket.end(${RESULT}))`,
    { newline: 'lf' },
  ],
  'numbers as results': [
    `onLine((verb, key, value) => say('status ' + (isFollower ? 1 : verb === 'SET' ? set(key, value) ?? 0 : values.has(key) ? '0 ' + values.get(key) : 404) + '\\n'))`,
    { end: 'line' },
  ],
  'arrays of RESP alone': [
    `const words = []; onLine((word) => {
      if (words.push(word) === 1 && word[0] !== '*') return say('-ERR protocol\\r\\n');
      if (words.length <= 2 * words[0][1]) return;
      const value = values.get(words[4]);
      say((isFollower ? '-READONLY replica' : words[6] ? set(words[4], words[6]) ?? '+OK' : value ? '$' + value.length + '\\r\\n' + value : '$-1') + '\\r\\n');
      words.length = 0;
    }, '\\r\\n')`,
    { resp: true },
  ],
};

for (const [name, [serve, framing, rest = '']] of Object.entries(DIALECTS))
  test(`two requests suffice for a store with ${name}`, async (t) => {
    const learned = await checkBothVerdicts(
      t,
      `tcp: { ${REQUESTS} }`,
      { 'store.js': formatServer(serve) },
      { rest },
    );
    t.like(learned.framing, framing);
  });

test('the text of memcached has lengths', async (t) => {
  const serve = `let head; onLine((verb, key, ...numbers) => {
    if (head) return say(verb.length === Number(head[3]) ? set(head[0], verb) ?? 'STORED\\r\\n' : 'CLIENT_ERROR\\r\\n');
    if (verb === 'set') return head = [key, ...numbers];
    const value = values.get(key);
    say((value ? ['VALUE ' + key + ' 0 ' + value.length, value, ''].join('\\r\\n') : '') + 'END\\r\\n');
  }, '\\r\\n')`;
  const workload = String.raw`tcp: { put: "set {key} 0 0 {length}\n{value}", read: 'get {key}' }`;
  await checkBothVerdicts(t, workload, { 'store.js': formatServer(serve) }, { hosts: 1 });
});

const run = (t, workload: string, serve: string) =>
  runCluster(t, formatScenario(workload, { hosts: 1 }), { 'store.js': formatServer(serve) });

const formatEarly = (text: string) =>
  `if (isRestarted && Date.now() < (globalThis.first ??= Date.now()) + 300) return onLine(() => say('${text}\\n'));`;

test('a response that the baseline has not seen leaves the run undecided, until the scenario says what it means', async (t) => {
  const files = { 'store.js': formatServer(formatEarly('Warming up') + PLAIN) };
  const runWith = (rest: string) =>
    runCluster(t, formatScenario(`tcp: { ${REQUESTS} }`, { hosts: 1, rest }), files);
  const { unmet, judged, digest } = await runWith('');
  t.is(judged.met, 'undecided');
  t.regex(unmet, /^acknowledged-writes undecided: .* SET .* gets Warming up/);
  const settled = await runWith(`responses: [${judged.caveats.map(({ choices }) => choices.at(-1))}]`);
  t.like(settled, { unmet: '', digest, judged: { caveats: undefined } });
});

test('an unfamiliar response in the load of the baseline prevents a pass', async (t) => {
  const serve = PLAIN.replace("'NONE'", "(key.length === 2 ? 'junk' : 'NONE')");
  const { baseline } = (await run(t, `tcp: { ${REQUESTS} }`, serve)).scenario;
  t.regex(baseline.reasons.join(), /in the baseline, no-fabricated-value is undecided: .* gets junk/);
  t.like(baseline.guesses, [{ subject: 'to: read, body: "junk"' }]);
});

test('a failure counts if both readings show it', async (t) => {
  const files = { 'store.js': formatServer(formatEarly('Warming up') + PLAIN) };
  const { unmet } = await runCluster(
    t,
    formatScenario(`tcp: { ${REQUESTS} }`, { hosts: 1, forgets: true }),
    files,
  );
  t.regex(unmet, /^acknowledged-writes broken/);
});

for (const [title, text, failure] of [
  ['nothing', "''", /^acknowledged-writes broken/],
  ['two letters of their values', 'values.get(key).slice(0, 2)', /^acknowledged-writes broken/],
  ['a message', "'Warming up'", /^recovery broken/m],
])
  test(`a run fails under every reading if old keys return ${title} for good`, async (t) => {
    const serve = `values.old ??= new Set(values.values()); ${PLAIN.replace('(values.get(key) ??', `(values.has(key) && values.old.has(values.get(key)) ? ${text} : values.get(key) ??`)}`;
    t.regex((await run(t, `tcp: { ${REQUESTS} }`, serve)).unmet, failure);
  });

test('a run is undecided if only a mixture of readings passes', async (t) => {
  const serve = formatEarly('Warming up') + PLAIN.replace("'OK", "(isRestarted ? 'noted' : 'OK') + '");
  t.is((await run(t, `tcp: { ${REQUESTS} }`, serve)).judged.met, 'undecided');
});

test('an empty value fails a run even if its key is overwritten later', async (t) => {
  const serve = `onLine((verb, key, value) => say((verb === 'SET' ? set(key, value) ?? 'OK' : !values.has(key) ? 'NONE' :
    'VALUE ' + (isRestarted && (values.reads = (values.reads ?? 0) + 1) < 3 ? '' : values.get(key))) + '\\n'))`;
  t.regex((await run(t, `tcp: { ${REQUESTS} }`, serve)).unmet, /^register broken/m);
});

test('a number that has changed for good is no guess, unless it has become zero', async (t) => {
  const runWith = (after: number) =>
    run(t, `tcp: { ${REQUESTS} }`, PLAIN.replace("'OK", `'n=' + (isRestarted ? ${after} : 1) + '`));
  t.like(await runWith(2), { unmet: '', judged: { caveats: undefined } });
  t.regex(
    (await runWith(0)).unmet,
    /^recovery undecided: it fails if an unfamiliar response is an error: .* n=0$/,
  );
});

test('an acknowledgement that sounds like an error does not fail recovery', async (t) => {
  const serve = PLAIN.replace("'OK", "(isRestarted ? 'kept, 1 copy failed' : 'OK') + '");
  t.regex((await run(t, `tcp: { ${REQUESTS} }`, serve)).unmet, /^recovery undecided: .* copy failed$/);
});

test('an unfamiliar response that only a pause ends is read before the timeout', async (t) => {
  const { unmet } = await run(
    t,
    `timeout: 300, tcp: { ${REQUESTS}, end: pause }`,
    formatEarly('noted') + PLAIN,
  );
  t.regex(unmet, /undecided: .* gets noted/);
});

test('the baseline learns the deletion of a missing key, and the read of a deleted one', async (t) => {
  const serve = `onLine((verb, key, value = '-') => { const old = values.get(key);
    say((verb === 'GET' ? old === '-' ? 'GONE' : old ?? 'NONE' : set(key, value) ?? (verb === 'SET' ? 'OK' : old ? 1 : 0)) + '\\n') })`;
  const { scenario, ...result } = await run(
    t,
    `deletes: true, tcp: { ${REQUESTS}, delete: 'DEL {key}' }`,
    serve,
  );
  t.like(scenario.baseline.norm.responses, { missingForWrites: ['0'], missing: ['NONE', 'GONE'] });
  t.like(result, { unmet: '', judged: { caveats: undefined } });
});

test('the success of a compare-and-set is learned', async (t) => {
  const workload = `kind: cas, keys: 1, clients: 10, tcp: { ${REQUESTS}, cas: 'CAS {key} {value} {expected}' }`;
  const serve = (holds: string, refusal: string) => `onLine((verb, key, value, expected) => say((
    verb === 'GET' ? values.get(key) ?? 'NONE' : verb === 'SET' || ${holds} ? set(key, value) ?? 'OK' : '${refusal}') + '\\n'))`;
  t.is((await run(t, workload, serve('values.get(key) === expected', 'OK, but unchanged'))).unmet, '');
  t.regex((await run(t, workload, serve('true', ''))).unmet, /register broken/);
  t.regex(
    (await run(t, workload, serve('values.get(key) === expected', 'OK'))).unmet,
    /does not show whether it has written/,
  );
});

test('a wrong request is quoted with its response and its field', async (t) => {
  const { scenario } = await run(t, `tcp: { ${REQUESTS} }`, `onLine(() => say('ERROR unknown verb\\n'))`);
  t.deepEqual(scenario.baseline.obstacle.field, ['workload', 'tcp', 'put']);
  t.regex(scenario.baseline.obstacle.evidence[0], /^SET k\d+ \w+ to db1:80 gets ERROR unknown verb$/);
});

test('templates are checked before any run', (t) => {
  const load = (workload: string) => () => loadCluster(t, formatScenario(workload), { 'store.js': '' });
  t.throws(load("tcp: { put: 'SET {key}', read: 'GET {key}' }"), { message: /has no \{value\}/ });
  t.throws(load("tcp: { put: 'SET {key} {val}', read: 'GET {key}' }"), { message: /cannot have \{val\}/ });
  t.throws(load(`tcp: { ${REQUESTS} }, command: { ${REQUESTS} }`), {
    message: /tcp and command exclude each other/,
  });
  t.throws(load(`kind: cas, tcp: { ${REQUESTS} }`), { message: /tcp with cas/ });
});

test('a store that deadlocks on concurrent writes fails, and its requests are not blamed', async (t) => {
  const serve = `onLine((verb, key, value) => {
    if (verb === 'GET') return say((values.get(key) ?? 'NONE') + '\\n');
    values.writers = (values.writers ?? 0) + 1;
    setTimeout(() => values.writers === 1 && (values.writers--, set(key, value), say('OK\\n')), 30);
  })`;
  const { scenario } = await run(t, `timeout: 200, tcp: { ${REQUESTS} }`, serve);
  t.regex(
    scenario.baseline.lines.join(),
    /recovery fails without any fault: in the end, no host accepts a write/,
  );
});
