import test from 'ava';
import { type Attempt, sendHedged } from '../../../src/cluster/controller/send-hedged.ts';

const after =
  (ms: number, status: number | undefined): Attempt =>
  () =>
    new Promise((resolve) => {
      setTimeout(() => resolve(status === undefined ? undefined : { status, body: `${status}` }), ms);
    });

test('the next node is asked if a node does not reply in time, and its reply counts', async (t) => {
  t.like(await sendHedged([after(60_000, undefined), after(1, 200)], 10), { status: 200 });
});

test('an error of one node is no reply while another one may know more', async (t) => {
  t.like(await sendHedged([after(1, 503), after(30, 200)], 10), { status: 200 });
  t.like(await sendHedged([after(1, 404), after(1, 200)], 1_000), { status: 404 });
});

test('if all nodes fail, the first error is reported', async (t) => {
  t.like(await sendHedged([after(1_000, 503), after(1, 500), after(1, undefined)], 5), { status: 500 });
  t.is(await sendHedged([after(1, undefined)], 5), undefined);
  t.is(await sendHedged([], 5), undefined);
});
