import test from 'ava';
import { Knowledge } from '../../src/course/solution/knowledge.ts';

/** Sends and takes a packet for each pair of a sender and a receiver, each in a tick of its own. */
function play(...hops: readonly (readonly [number, number])[]): Knowledge {
  const knowledge = new Knowledge(5);
  knowledge.addRequest(2, 'k');
  for (const [packet, [from, to]] of hops.entries()) {
    knowledge.addSent(from, packet);
    knowledge.beginTick();
    knowledge.addTaken(to, packet);
  }
  return knowledge;
}

const knows = (knowledge: Knowledge, node: number) => ({
  members: [1, 2, 3, 4, 5].filter((id) => !knowledge.checkMemberList(node, 0, [id])),
  hasKey: !knowledge.checkTable(node, 0, ['k']),
});

test('without a message, a node knows itself, node 1 and the keys of its clients', (t) => {
  t.deepEqual(knows(play(), 2), { members: [1, 2], hasKey: true });
  t.deepEqual(knows(play(), 3), { members: [1, 3], hasKey: false });
});

test('a chain of messages tells only if each is sent after the previous one has arrived', (t) => {
  t.deepEqual(knows(play([2, 3], [3, 4]), 4), { members: [1, 2, 3, 4], hasKey: true });
  t.deepEqual(knows(play([3, 4], [2, 3]), 4), { members: [1, 3, 4], hasKey: false });
});

test('a packet may point to a member list that grows in the tick of its arrival', (t) => {
  const knowledge = play();
  knowledge.addSent(3, 0);
  knowledge.addSent(2, 1);
  knowledge.addTaken(4, 0);
  knowledge.addTaken(3, 1);
  t.deepEqual(knows(knowledge, 4), { members: [1, 2, 3, 4], hasKey: false });
});

test('an address, a member or a key that does not exist is left to other checks', (t) => {
  for (const line of [
    '0.0.0.0:0 [1] hello',
    '3.0.0.0:0 [1] Node 77.0.0.0:0 joined at time 1',
    '3.0.0.0:0 [1] server: read fail at time 1, transID=0, key=other',
  ])
    t.is(play().checkLine(3, line), undefined, line);
  t.truthy(play().checkLine(3, '3.0.0.0:0 [1] server: read fail at time 1, transID=0, key=k'));
});

test('a line that earns points is checked in any wording', (t) => {
  for (const line of ['3.0.0.0:0 [1] Node 4.0.0.0:0 joined', '3.0.0.0:0 [1] Create Success key=k'])
    t.truthy(play().checkLine(3, line), line);
});

test('a coordinator cannot know of a success before its key has reached another node', (t) => {
  const line = '2.0.0.0:0 [1] coordinator: create success at time 1, transID=0, key=k, value=v';
  t.regex(play().checkLine(2, line).why, /no quorum can have replied/);
  t.is(play([2, 3]).checkLine(2, line), undefined);
});
