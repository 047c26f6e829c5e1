import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import type { Coherence } from '../../../../src/store/node/cache/cache-settings.ts';
import { CopyDirectory } from '../../../../src/store/node/cache/copy-directory.ts';
import type { NodeAcknowledgement } from '../../../../src/store/node/durability/write-ahead-log.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { RecordedEffects } from '../recorded-effects.ts';

const KEY = key('k');
const version = (counter: number) => ({ counter, writer: nodeId(1), incarnation: 1 });
const record = (counter: number) => ({ key: KEY, version: version(counter), value: `v${counter}` });
const reply: NodeAcknowledgement = {
  to: nodeId(5),
  message: { kind: 'stored', request: requestId(1) },
  keys: [KEY],
};

class Lender {
  readonly sentReplies: NodeAcknowledgement[] = [];
  readonly effects = new RecordedEffects();
  readonly directory: CopyDirectory;

  constructor(cacheCoherence: Coherence) {
    const settings = { ...DRILL, cacheCoherence, leaseTicks: ticks(80), leaseMarginTicks: ticks(10) };
    const send = (said: NodeAcknowledgement) => this.sentReplies.push(said);
    this.directory = new CopyDirectory({ settings, send });
  }

  lend(to: number, now: number, isSettled = true): boolean {
    return this.directory.addHolder(nodeId(to), KEY, isSettled, tick(now));
  }

  appendRecord(counter: number, now: number): readonly string[] {
    this.directory.onRecordAppended(record(counter), tick(now), this.effects);
    return this.effects
      .take()
      .flatMap((effect) => (effect.kind === 'send' ? [`${effect.message.kind} to ${effect.to}`] : []));
  }

  revoked(from: number, counter: number): void {
    const message = { kind: 'revoked', key: KEY, version: version(counter) } as const;
    this.directory.onRevoked(nodeId(from), message, this.effects);
  }
}

test('lease: a replica sends no reply about a key until every copy was returned', (t) => {
  const lender = new Lender('lease');
  t.true(lender.lend(2, 1000));
  t.true(lender.lend(3, 1010));
  t.deepEqual(lender.appendRecord(7, 1020), ['revoke to 2', 'revoke to 3']);
  t.true(lender.directory.delayIfRevoking(reply));
  lender.revoked(2, 7);
  t.deepEqual(lender.sentReplies, []);
  lender.revoked(3, 7);
  t.deepEqual(lender.sentReplies, [reply]);
  t.false(lender.directory.delayIfRevoking(reply));
});

test('lease: a replica waits for a copy that is not returned until the lease and the margin have expired', (t) => {
  const lender = new Lender('lease');
  lender.lend(2, 1000);
  lender.appendRecord(7, 1020);
  lender.directory.delayIfRevoking(reply);
  lender.directory.onTimer(tick(1089), lender.effects);
  t.deepEqual(lender.sentReplies, []);
  t.true(lender.directory.mayHaveLeases(tick(1089)));
  lender.directory.onTimer(tick(1090), lender.effects);
  t.deepEqual(lender.sentReplies, [reply]);
  t.false(lender.directory.mayHaveLeases(tick(1090)));
});

test('lease: the reply to an earlier revocation does not end a later one', (t) => {
  const lender = new Lender('lease');
  lender.lend(2, 1000);
  lender.appendRecord(7, 1020);
  lender.directory.delayIfRevoking(reply);
  lender.revoked(2, 6);
  t.deepEqual(lender.sentReplies, []);
});

test('lease: no copy is granted of a record that is being replaced or revoked', (t) => {
  const lender = new Lender('lease');
  t.false(lender.lend(2, 1000, false));
  lender.lend(2, 1000);
  lender.appendRecord(7, 1010);
  t.false(lender.lend(3, 1011));
});

test('invalidate: holders are notified, and nobody waits for them', (t) => {
  const lender = new Lender('invalidate');
  lender.lend(2, 1000);
  t.deepEqual(lender.appendRecord(7, 1020), ['revoke to 2']);
  t.false(lender.directory.delayIfRevoking(reply));
  t.deepEqual(lender.appendRecord(8, 1021), []);
});

test('update: holders get each newer record when it is durable', (t) => {
  const lender = new Lender('update');
  lender.lend(2, 1000);
  t.deepEqual(lender.appendRecord(7, 1010), []);
  for (const counter of [7, 8]) {
    lender.directory.onRecordDurable(record(counter), tick(1020), lender.effects);
    t.like(lender.effects.take()[0], { kind: 'send', to: 2, message: { record: record(counter) } });
  }
});
