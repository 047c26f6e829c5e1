import test from 'ava';
import { key, nodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { simulateHostState } from '../../../src/runner/run/host-state.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import type { Answer, Handlers, NodeContext, Protocol } from '../../../src/scenario/protocol.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import { type Draft, plainScenario } from '../../sim/world/plain-scenario.ts';

const OK: Answer = { kind: 'ok', value: null };

function read(at: number, request: number, by = 1): Draft {
  return { kind: 'request', at, by, request, operation: { kind: 'read', key: key('k') }, expected: null };
}

function run(start: Protocol, drafts: readonly Draft[] = [], change: Partial<Scenario> = {}) {
  const program = { start, locateError: () => 'mine.ts:1:2' };
  const protocol = { file: 'mine.ts', program };
  const events: TraceEvent[] = [];
  const recorder = createRecorder({ onEvent: (event) => events.push(event) });
  playSimulation(plainScenario(3, drafts, { protocol, ...change }), recorder);
  const said = events.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === 'said'
      ? [`${event.tick} n${event.node} ${event.note.text}`]
      : [],
  );
  return { events, said, digest: `${recorder.digest}` };
}

const asked = (act: (node: NodeContext, request: number) => unknown): Protocol => {
  return (node) => ({ requested: (request) => act(node, request) as undefined });
};

test('nodes hear each other a tick later, and themselves at once', (t) => {
  const { said } = run(
    (node) => ({
      requested: (request) => {
        for (const to of node.nodes) node.send(to, { hello: node.id });
        node.reply(request, OK);
      },
      received: (from, message) => node.note(`${from} ${JSON.stringify(message)}`),
    }),
    [read(10, 0, 2)],
  );
  t.deepEqual(said, ['10 n2 2 {"hello":2}', '11 n1 2 {"hello":2}', '11 n3 2 {"hello":2}']);
});

test('a timer tells its name, once, and not after it was cancelled or moved', (t) => {
  const { said, events } = run((node) => {
    node.setTimer('first', 5);
    node.setTimer('second', 6);
    node.setTimer('moved', 7);
    node.setTimer('moved', 9);
    return {
      elapsed: (timer) => {
        if (timer === 'first') node.cancelTimer('second');
        node.note(timer);
      },
    };
  });
  t.deepEqual(
    said.filter((line) => line.includes(' n1 ')),
    ['5 n1 first', '9 n1 moved'],
  );
  t.deepEqual(
    events.flatMap((event) => (event.kind === 'elapsed' && event.node === 1 ? [event.name] : [])),
    ['first', 'moved'],
  );
});

test('what was saved outlives a crash once its callback was called, and nothing else does', (t) => {
  const crash = { kind: 'crash', at: 20, hosts: { kind: 'numbers', numbers: [1] } } as const;
  const restart = {
    kind: 'restart',
    at: 30,
    hosts: { kind: 'numbers', numbers: [1] },
    disk: { kind: 'kept' },
  } as const;
  let lives = 0;
  const start: Protocol = (node) => {
    if (node.id === 1) lives += 1;
    node.note(`found ${JSON.stringify(node.saved)}`);
    return {
      requested: (request) => {
        node.save({ request }, () => node.note(`${request} is durable`));
        node.reply(request, OK);
      },
    };
  };
  const { said } = run(start, [read(10, 0), read(19, 1), crash, restart], { profile: 'drill' });
  t.deepEqual(
    said.filter((line) => line.includes(' n1 ')),
    ['0 n1 found []', '12 n1 0 is durable', '30 n1 found [{"request":0}]'],
  );
  t.is(lives, 2);
});

test('chance is that of the seed, and another one at each node', (t) => {
  const start: Protocol = (node) => {
    node.note(`${[1, 2, 3, 4].map(() => node.random(1000))}`);
    return {};
  };
  const [once, again, other] = [run(start), run(start), run(start, [], { seed: 2 })];
  t.deepEqual(again, once);
  t.is(new Set([...once.said, ...other.said].map((line) => line.split(' ')[2])).size, 6);
  t.not(other.digest, once.digest);
});

test('what a node says of members and decisions is noted for the checkers', (t) => {
  const { events } = run((node) => {
    if (node.id !== 1) return {};
    node.joined(3);
    node.joined(2);
    node.removed(3);
    node.decide('the answer', { b: 42, a: null });
    return {};
  });
  t.deepEqual(
    events.flatMap((event) => (event.kind === 'noted' ? [event.note] : [])),
    [
      { kind: 'member-joined', member: nodeId(3) },
      { kind: 'member-joined', member: nodeId(2) },
      { kind: 'member-removed', member: nodeId(3) },
      { kind: 'decided', matter: 'the answer', outcome: '{"a":null,"b":42}' },
    ],
  );
});

test('only the first answer to a request counts', (t) => {
  const { events } = run(
    asked((node, request) => {
      node.reply(request, OK);
      node.reply(request, { kind: 'failed', reason: 'exists' });
    }),
    [read(10, 0)],
  );
  t.deepEqual(
    events.flatMap((event) => (event.kind === 'replied' ? [event.outcome] : [])),
    [OK],
  );
});

test('without a handler for them requests fail, and certainly did not happen', (t) => {
  const { events } = run(() => ({}), [read(10, 0)]);
  const answers = events.flatMap((event) => (event.kind === 'replied' ? [event.outcome] : []));
  t.deepEqual(answers, [{ kind: 'failed', reason: 'unavailable' }]);
});

/** What a protocol must not do → what it is told. */
const MISTAKES: readonly (readonly [string, Protocol, RegExp])[] = [
  [
    'to answer without a value',
    asked((node, request) => node.reply(request, {} as Answer)),
    /an answer is \{\}; allowed/,
  ],
  [
    'to draw below nothing',
    asked((node) => node.random(0)),
    /a random number below 0; allowed: 1 to 2097152/,
  ],
  [
    'to answer itself without end',
    (node) => ({ requested: () => node.send(node.id, 1), received: () => node.send(node.id, 1) }),
    /keeps sending messages to itself in an endless loop/,
  ],
  [
    'to send what JSON has not',
    asked((node) => node.send(2, { all: new Map() })),
    /a Map at 'all' cannot be sent as JSON/,
  ],
  ['to send NaN', asked((node) => node.send(2, [Number.NaN])), /a NaN at '0' cannot be sent as JSON/],
  ['to send nothing', asked((node) => node.send(2, undefined)), /is undefined/],
  ['to send to nobody', asked((node) => node.send(9, 1)), /there is no node 9/],
  [
    'to set a timer for the past',
    asked((node) => node.setTimer('x', 0)),
    /timer x after 0 ticks; allowed: a whole number from 1/,
  ],
  [
    'to go on later',
    asked(async () => {}),
    /cannot run from where it is defined; export it from a file of its own/,
  ],
  ['to sleep', asked((node) => node.sleep(1)), /cannot run from where it is defined/],
  [
    'to throw',
    asked(() => {
      throw new TypeError('oh');
    }),
    /oh/,
  ],
  [
    'to misspell a handler',
    () => ({ requestd: () => {} }) as Handlers,
    /has a method requestd but no handler requested; did you mean requested\?/,
  ],
  ['to return no handlers', () => undefined as unknown as Handlers, /returned no handlers/],
];

for (const [what, start, message] of MISTAKES) {
  test(`a protocol is told that it is wrong ${what}, with node, tick and place`, (t) => {
    const error = t.throws(() => run(start, [read(10, 0)]), { name: 'CustomProtocolError', message });
    t.regex(error?.message ?? '', /^node 1, tick (0|10): .* \(mine\.ts:1:2\)$/);
  });
}

test('a node that cannot say what it knows is told so as of any other mistake', (t) => {
  const program = { start: () => ({ state: () => new Map() }), locateError: () => 'mine.ts:1:2' };
  const scenario = plainScenario(2, [], { protocol: { file: 'mine.ts', program } });
  const error = t.throws(() => simulateHostState(scenario, tick(5), 1), { name: 'CustomProtocolError' });
  t.regex(error?.message ?? '', /^node 1, tick \d+: a Map cannot be sent as JSON.*\(mine\.ts:1:2\)$/);
});

test('a node that acts outside of its handlers is stopped', (t) => {
  let door: NodeContext | undefined;
  const start: Protocol = (node) => {
    door ??= node;
    if (node.id === 2) door.note('from outside');
    return {};
  };
  t.throws(() => run(start), { message: /^node 2, tick 0: a node acted by itself/ });
});
