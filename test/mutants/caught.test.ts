import test from 'ava';
import { must } from '../../src/base/lib/assert.ts';
import { CoreBundler } from './core-bundler.ts';
import { runInWorker } from './run-in-worker.ts';
import { listHunts, MUTANTS } from './subjects.ts';

const bundler = new CoreBundler();

const quick: readonly (readonly [mutant: string, report: RegExp, hunt?: string, seeds?: number])[] = [
  ['quorum-of-one', /^quorum-arithmetic: a write without a quorum$/, 'crud under loss'],
  ['answer-counted-twice', /^quorum-arithmetic: a write without a quorum$/, 'repeated requests'],
  ['own-clock-suffices', /^expiry: a value that expired early$/],
  ['listed-from-one-replica', /^register: not linearizable/, 'half stored writes'],
  ['hidden-by-one-tombstone', /^register: not linearizable/, 'half stored writes'],
  ['tombstone-skipped-at-once', /^register: not linearizable/, 'skipped tombstones'],
  ['any-version-confirms', /^register: not linearizable/, 'skipped tombstones'],
  ['batch-ignores-earlier-writes', /^register: not linearizable/, 'crowded key'],
  ['sent-batch-forgotten', /^register: not linearizable/, 'crowded key'],
  ['eviction-without-floor', /^staleness: a stale read$/, 'evicting replicas'],
  ['removal-without-room', /^expected-answers: failed instead of ok$/],
  ['surplus-kept', /^exact-replicas: a surplus copy$/],
  ['partial-write-failed', /^one-outcome: answered as failed/],
  ['acknowledged-before-durable', /^register: not read your writes/],
];

for (const [name, report, hunt, seeds = 10] of quick) {
  test.serial(`the mutant ${name} is caught`, async (t) => {
    const mutant = must(
      MUTANTS.find((one) => one.name === name),
      name,
    );
    const findings = await runInWorker(
      await bundler.script(mutant),
      { kind: 'hunt', hunts: hunt === undefined ? listHunts(mutant) : [hunt], seeds },
      (finding) => finding.kind === 'hunted' && finding.catches.length > 0,
    );
    const reports = findings.flatMap((finding) => (finding.kind === 'hunted' ? finding.catches : []));
    t.true(
      reports.some(({ fingerprint }) => report.test(fingerprint)),
      JSON.stringify(reports),
    );
  });
}
