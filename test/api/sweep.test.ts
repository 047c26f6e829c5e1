import test from 'ava';
import { must } from '../../src/base/lib/assert.ts';
import { run, sweep } from '../../src/entries/library.ts';
import type { Protocol } from '../../src/scenario/protocol.ts';
import { hermit, hermits } from './hermits.ts';
import { sweepErrorOf } from './sweep-error-of.ts';

test('a sweep of a protocol that a test defines runs in this process, and lets others have their turn', async (t) => {
  let turns = 0;
  const timer = setInterval(() => {
    turns += 1;
  }, 1);
  const protocol: Protocol = (node) => hermit(node);
  const error = await sweepErrorOf(sweep({ ...hermits, protocol }, { seeds: 30 }));
  clearInterval(timer);
  t.is(error.summary.runs, 30);
  t.true(turns > 0);
  const small = must(error.failures[0]?.shrunk, 'a smaller scenario');
  t.is(small.protocol, protocol);
  t.false((await run(small)).passed);
});

test('what a protocol throws is a failure of its seed, told with its place', async (t) => {
  const clumsy: Protocol = (node) => ({
    requested() {
      if (node.now() > 350) throw new RangeError(`no room on n${node.id}`);
    },
  });
  const error = await sweepErrorOf(sweep({ ...hermits, protocol: clumsy }, { seeds: 2 }));
  t.regex(error.message, /protocol: node (\d), tick \d+: no room on n\1/);
  t.is(error.failures[0]?.shrunk?.faults?.length, 1);
  t.regex(error.message, /\n {2}what happens in it:\n(.*\n)* +\d+ {2}the scenario calls n\d: [^\n]*$/);
});

test('wrong options are refused with what is allowed', async (t) => {
  const refused = async (wrong: object, message: RegExp) => {
    await t.throwsAsync(sweep(hermits, wrong), { message }, JSON.stringify(wrong));
  };
  await refused({ seeds: [5, 2] }, /^the last of seeds is 2; allowed: a whole number from 5 to /);
  await refused({ seeds: 0 }, /^the last of seeds is 0; /);
  for (const seeds of [[5, 9, 7], [5], '1..100', null])
    await refused(
      { seeds },
      /^seeds is .*; allowed: how many, .*, or the first and the last, such as \[1, 1000\]$/,
    );
  await refused({ workers: 0 }, /^workers is 0; allowed: a whole number from 1 to 1024$/);
  await refused({ time: 'long' }, /^time is 'long'; allowed: a time like 90s/);
  await refused({ sedes: 5 }, /^there is no option sedes \(did you mean seeds\?\); allowed: seeds, /);
  await t.throwsAsync(run(hermits, { seed: 1.5 }), { message: /^seed is 1\.5; allowed: a whole number/ });
});
