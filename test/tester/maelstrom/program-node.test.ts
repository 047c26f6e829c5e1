import test from 'ava';
import { replyTo, runScripted, type ScriptedNode } from './scripted-runner.ts';

const echo: ScriptedNode = (_, send) => ({
  receive: (src, body) => send(src, replyTo(body, { echo: body['echo'] })),
});
const ECHO = { maelstrom: { workload: 'echo', ticks: 1000, rate: 20 }, expect: { echo: 'holds' } };

test('clients ask programs and hear what they reply', (t) => {
  const { judged, events, runner } = runScripted(echo, ECHO);
  t.is(judged.met, 'yes');
  t.true(events.filter(({ kind }) => kind === 'called').length > 5);
  t.deepEqual(
    runner.started.map(({ node }) => node),
    ['n1', 'n2', 'n3', 'n4', 'n0'],
  );
  t.true(runner.hasEnded);
});

test('a seed repeats what programs say, and another seed does not', (t) => {
  const digestOf = (seed: number) => runScripted(echo, ECHO, seed).digest;
  t.is(digestOf(1), digestOf(1));
  t.not(digestOf(1), digestOf(2));
});

test('a line that is no message ends the run, and says what a message is', (t) => {
  const loud: ScriptedNode = (_, send) => ({ receive: (src) => send(src, { raw: 'hello' }) });
  t.throws(() => runScripted(loud, ECHO), {
    message:
      /^n\d, tick \d+: it wrote a line that is no JSON to its standard output: hello; each line is one message.*\nIf it is an own node.* --protocol /,
  });
});

test('a message to nobody ends the run with what the program wrote last', (t) => {
  const lost: ScriptedNode = (_, send) => ({ receive: () => send('n9', { type: 'hello' }) });
  t.throws(() => runScripted(lost, ECHO), { message: /"n9", which is nobody[\s\S]*its last words$/ });
});

test('messages between programs travel on the network, and can be lost there', (t) => {
  const flood: ScriptedNode = ({ node }, send) => {
    const seen: unknown[] = [];
    return {
      receive: (src, body) => {
        if (body['type'] === 'broadcast' && !seen.includes(body['message'])) {
          seen.push(body['message']);
          for (const one of ['n0', 'n1', 'n2'])
            if (one !== node && one !== src) send(one, { type: 'broadcast', message: body['message'] });
        }
        if (body['msg_id'] !== undefined)
          send(src, replyTo(body, body['type'] === 'read' ? { messages: seen } : {}));
      },
    };
  };
  const file = {
    cluster: { nodes: 3 },
    maelstrom: { workload: 'broadcast', ticks: 1000, rate: 20 },
    expect: { broadcast: 'holds' },
  };
  t.is(runScripted(flood, file).judged.met, 'yes');
  const [row] = runScripted(flood, { ...file, network: { loss: '100%' } }).judged.rows;
  t.is(row?.verdict, 'broken');
  t.is(row?.witness?.kind, 'lost');
});

test('a program goes on by itself when its time has come, on the clock of its host', (t) => {
  const ticking: ScriptedNode = (_, send) => {
    let beats = 0;
    return {
      receive: (src, body) => send(src, replyTo(body, { id: beats })),
      every: { ms: 100, act: () => beats++ },
    };
  };
  const ask = (at: number) => ({ at, call: '{"type":"generate"}', by: 'n1' });
  const file = { cluster: { nodes: 1 }, faults: [ask(50), ask(1050)], end: 2000 };
  const idsOf = (more: readonly object[]) =>
    runScripted(ticking, { ...file, faults: [...more, ...file.faults] }).events.flatMap((event) =>
      event.kind === 'returned' ? [(JSON.parse(event.text ?? '{}') as { readonly id?: number }).id] : [],
    );
  t.deepEqual(idsOf([]), [1, 11]);
  t.deepEqual(idsOf([{ at: 0, clock: { host: 'n1', drift: 2 } }]), [2, 22]);
});

test('a program that starts again finds its folder, unless the disk was lost', (t) => {
  const file = {
    cluster: { nodes: 2 },
    end: 500,
    faults: [
      { at: 100, crash: 'n1', until: 200 },
      { at: 300, restart: 'n1', disk: 'lost' },
    ],
  };
  const { runner } = runScripted(echo, file);
  t.deepEqual(
    runner.started.filter(({ node }) => node === 'n1').map(({ keepsFolder }) => keepsFolder),
    [false, true, false],
  );
});

test('clients of Orrery itself use programs as a store', (t) => {
  const store = new Map<unknown, unknown>();
  const proxy: ScriptedNode = (_, send) => ({
    receive: (src, body) => {
      const { type, key, value, from, to } = body;
      if (type === 'write') store.set(key, value);
      const isSwapped = type === 'cas' && store.get(key) === from;
      if (isSwapped) store.set(key, to);
      const error = { type: 'error', code: type === 'cas' ? 22 : 20 };
      const isOk = type === 'write' || isSwapped || (type === 'read' && store.has(key));
      send(src, replyTo(body, isOk ? (type === 'read' ? { value: store.get(key) } : {}) : error));
    },
  });
  const { judged } = runScripted(proxy, {
    workload: { kind: 'cas', operations: 100 },
    expect: { register: 'linearizable' },
  });
  t.deepEqual(
    judged.rows.map(({ checker, verdict }) => `${checker} ${verdict}`),
    ['register holds', 'one-outcome holds', 'no-fabricated-value holds'],
  );
});
