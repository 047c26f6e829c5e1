import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { LoneNode } from '../lone-node.ts';
import { type Effect, sends } from '../recorded-effects.ts';

const PLUM = key('plum');
const REQUEST = requestId(1);
const LOG: readonly LogEntry[] = [2, 3].map((number) => {
  return { kind: 'member', member: nodeId(number), present: true, seat: DEFAULT_SEAT };
});
const RECALL: Message = { kind: 'recall', after: undefined, incarnation: 2 };

const record = (counter: number) => {
  return { key: PLUM, version: { counter, writer: nodeId(3), incarnation: 1 }, value: `v${counter}` };
};

/** One request of each kind that a coordinator sends, addressed to this incarnation of node 2. */
function requests(incarnation: number): readonly Message[] {
  const incarnations = [1, 2, 3].map((number) => {
    return { node: nodeId(number), incarnation: number === 2 ? incarnation : 1 };
  });
  const replicas = [1, 2, 3].map(nodeId);
  const of = { request: REQUEST, incarnations } as const;
  return [
    { kind: 'replicate', verb: 'put', record: record(2), replicas, ...of },
    { kind: 'fetch', key: PLUM, ...of },
    { kind: 'store', records: [record(3)], ...of },
    { kind: 'prepare', key: PLUM, ballot: record(4).version, ...of },
    { kind: 'accept', verb: 'put', record: record(5), replicas, ...of },
  ];
}

const createNode = (entries: readonly LogEntry[]) =>
  new LoneNode(1, 1, DRILL, { entries, nextIndex: entries.length });

const replies = (node: LoneNode, message: Message) =>
  [...sends(node.receive(3, message)), ...sends(node.syncDisk())].map((sent) => sent.message.kind);

const appended = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === 'append' ? [effect.entry] : []));

test('after reporting to a node that has relearned, a replica ignores requests to its earlier incarnations', (t) => {
  const node = createNode(LOG);
  const log = [...LOG, ...appended(node.receive(2, RECALL))];
  node.syncDisk();
  for (const source of [node, createNode(log)]) {
    const answers = ['replicated', 'fetched', 'stored', 'promised', 'accepted'];
    t.deepEqual(
      requests(1).filter((request) => replies(source, request).some((kind) => answers.includes(kind))),
      [],
    );
    t.deepEqual(
      requests(2).map((request) => replies(source, request)),
      answers.map((kind) => [kind]),
    );
  }
});

test('a report includes records that are not durable yet, and leaves when they are', (t) => {
  const node = createNode(LOG);
  node.receive(3, { kind: 'replicate', request: REQUEST, verb: 'put', record: record(2), replicas: [] });
  t.deepEqual(sends(node.receive(2, RECALL)), []);
  const told = sends(node.syncDisk()).flatMap(({ message }) =>
    message.kind === 'recalled' ? message.entries : [],
  );
  t.deepEqual(told, [{ key: PLUM, version: record(2).version }]);
});

test('a replica with known losses reports its other keys and names the lost ones', (t) => {
  const lost = (name: string | undefined): LogEntry => {
    return { kind: 'lost', key: name === undefined ? undefined : key(name) };
  };
  const put: LogEntry = { kind: 'put', record: record(2) };
  const answers = (log: readonly LogEntry[]) => {
    const node = createNode([...LOG, put, ...log]);
    return [...sends(node.receive(2, RECALL)), ...sends(node.syncDisk())].map(({ message }) => message);
  };
  t.like(answers([lost('fig'), lost('apple')])[0], {
    entries: [{ key: PLUM, version: record(2).version }],
    lostKeys: [key('apple'), key('fig')],
  });
  t.deepEqual(answers([lost('fig'), lost(undefined)]), []);
});

test('pages end after a bounded search, and together list every shared key', (t) => {
  const members = Array.from(
    { length: 99 },
    (_, index): LogEntry => ({ ...LOG[0], member: nodeId(index + 2) }),
  );
  const keys = Array.from({ length: 10_000 }, (_, index) => key(`k${index}`));
  const node = createNode([
    ...members,
    ...keys.map((name) => ({ kind: 'put', record: { ...record(2), key: name } })),
  ]);
  const pages: Message[] = [];
  do {
    const effects = [...node.receive(2, { ...RECALL, after: pages.at(-1)?.upTo }), ...node.syncDisk()];
    pages.push(sends(effects)[0].message);
  } while (pages.at(-1).upTo !== undefined);
  const shared = keys.filter((name) => node.node.getReplicas(name).includes(nodeId(2))).sort();
  t.true(shared.length > 0 && shared.length < 512);
  t.is(pages.length, 3);
  t.deepEqual(
    pages.flatMap(({ entries }) => entries.map((entry) => entry.key)),
    shared,
  );
});
