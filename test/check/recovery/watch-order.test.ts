import test from 'ava';
import { checkWatchOrder, hasLaggingWatcher } from '../../../src/check/recovery/watch-order.ts';
import { makeRun, nameVerdict } from './made-up-run.ts';

const check = ({ trace, accesses }) => checkWatchOrder(trace, accesses);
const ONE = 'watch 1, put k a, told 1 a';
const TWO = `watch 2, ${ONE}, told 2 a, put k b 1 unknown, put k c 1 unknown, told 1 b, told 1 c`;
const [INVENTED, REPEATED, SKIPPED] = [
  'a change that nobody wrote',
  'a change is repeated',
  'a change is skipped',
];
const [UNORDERED, SPLIT] = ['changes are out of order', 'watchers disagree on the order'];

for (const [title, expected, text, options] of [
  ['all changes in order pass', 'holds', `${TWO}, told 2 b, told 2 c`],
  ['a watcher may lack the last unknown write', 'holds', `${TWO}, told 2 b, wait, pass`],
  ['no watch is no pass', 'undecided', 'put k a'],
  ['a watcher without a change is no pass', 'undecided', `watch 2, ${ONE}`],
  ['a value that was only read is invented', INVENTED, `${ONE}, read k z, told 1 z`],
  ['a refused write must not be told', INVENTED, `${ONE}, put k b 1 refused, told 1 b`],
  ['a key outside the history is ignored', 'holds', `${ONE}, told 1 z other`],
  ['a change must come once', REPEATED, `${ONE}, told 1 a`],
  ['a resumed watch must not repeat it', REPEATED, `${ONE}, watch 1, told 1 a`],
  ['a write that was sent twice may come twice', 'holds', `${ONE}, put k b, put k a, told 1 b, told 1 a`],
  ['an older change must not follow', UNORDERED, `${ONE}, put k b, put k c, told 1 c, told 1 b`],
  ['one of unknown fate may', 'holds', `${ONE}, put k b 1 unknown, put k c, told 1 c, told 1 b`],
  ['a concurrent one may', 'holds', `${ONE}, put j b 1 open, put k c, reply j, told 1 c, told 1 b j`],
  ['a late change hides no disorder', UNORDERED, `put k z 1 unknown, put k y, ${ONE}, told 1 z, told 1 y`],
  [
    'a value that was written twice fixes no order',
    'holds',
    `${ONE}, put k b, told 1 b, put k a, told 1 a, put k c, told 1 c`,
  ],
  ['watchers must see one order', SPLIT, `${TWO}, told 2 c, told 2 b`],
  ['what one has seen, another must not skip', SKIPPED, `${TWO}, told 2 c`],
  ['an acknowledged write must not be skipped', SKIPPED, `${ONE}, put k b, put k c, told 1 c, put k d`],
  ['a watch must not stall', 'a watch stalls', `${ONE}, put k b, wait, pass`],
  ['a young watch may still catch up', 'undecided', `${ONE}, put k b, wait, watch 1, pass`],
  ['a write before the first change is not owed', 'holds', `put k z, ${ONE}, wait, pass`],
  ['neither is another key, or a final write', 'holds', `${ONE}, put j x, read k z, wait, pass, put k b`],
  [
    'a watcher that starts over owes nothing',
    'holds',
    `${ONE}, watch 1, put k b, told 1 b, put k c, watch 1 anew`,
  ],
  ['its earlier gap still counts', SKIPPED, `${ONE}, put k b, put k c, told 1 c, watch 1 anew`],
  ['some watch must have resumed', 'undecided', `${ONE}, watch 1 anew, told 1 a`],
])
  test(`watches: ${title}`, (t) => void t.is(nameVerdict(check(makeRun(text, options))), expected));

test('the run waits for a watcher that is idle or behind, unless it has started over', (t) => {
  const runs = [ONE, 'watch 1', `${ONE}, put k b`, `${ONE}, put k b, watch 1 anew`].map((text) =>
    makeRun(text),
  );
  t.deepEqual(
    runs.map(({ trace, accesses }) => hasLaggingWatcher(trace, accesses)),
    [false, true, true, false],
  );
});
