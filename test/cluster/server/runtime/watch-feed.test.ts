import { setImmediate as nextTurn } from 'node:timers/promises';
import test from 'ava';
import { type Key, type NodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { WatchEvent } from '../../../../src/base/model/watch-event.ts';
import { LagMeter } from '../../../../src/cluster/server/runtime/lag-meter.ts';
import { SharedChanges } from '../../../../src/cluster/server/runtime/shared-changes.ts';
import {
  WatchFeed,
  type WatchingRuntime,
  type WatchRequest,
} from '../../../../src/cluster/server/runtime/watch-feed.ts';
import { Watcher } from '../../../../src/cluster/server/runtime/watchers.ts';

/** A node whose watches report what a test says. */
class FakeRuntime implements WatchingRuntime {
  readonly watches = new Map<number, { request: WatchRequest; report: (event: WatchEvent) => void }>();
  #count = 0;

  watch(request: WatchRequest, report: (event: WatchEvent) => void) {
    this.#count += 1;
    this.watches.set(this.#count, { request, report });
    return requestId(this.#count);
  }

  requestMoreEvents(): void {}

  unwatch(watch: number): void {
    this.watches.delete(watch);
  }

  /** All watches report this event. */
  report(event: WatchEvent): void {
    for (const { report } of this.watches.values()) report(event);
  }
}

const member = 1 as NodeId;
const reached = (upTo: number): WatchEvent => ({
  kind: 'reached',
  position: [{ member, incarnation: 1, upTo }],
});
const changed = (counter: number): WatchEvent => ({
  kind: 'changed',
  key: 'k' as Key,
  value: `${counter}`,
  version: { counter, writer: member, incarnation: 1 },
});

/** Clients that write down what they get; each may be made to read nothing. */
function openClients(runtime: FakeRuntime, count: number, maxHeldCharacters = Infinity) {
  const shared = {
    settledFeeds: new Map<string, WatchFeed>(),
    changes: new SharedChanges(),
    heldCharacters: 0,
    getMaxHeldCharacters: () => maxHeldCharacters,
    lagMeter: new LagMeter(Infinity),
    readClock: () => ({ date: 0, maxLagMs: Infinity }),
  };
  return Array.from({ length: count }, () => {
    const client = { values: [] as string[], events: [] as object[], canRead: true };
    const watcher = new Watcher(new WatchFeed(runtime, { selection: { prefix: '' } }, shared), {
      send: (events) => {
        for (const event of events) if (event.kind === 'changed') client.values.push(event.value ?? 'none');
        client.events.push(...events);
        return client.canRead;
      },
      end: () => undefined,
    });
    return Object.assign(client, { watcher });
  });
}

async function turns(count = 20): Promise<void> {
  for (let i = 0; i < count; i += 1) await nextTurn();
}

test('clients that have reached the same position share one watch, and each gets each change once', async (t) => {
  const runtime = new FakeRuntime();
  const clients = openClients(runtime, 100);
  runtime.report(changed(1));
  runtime.report(reached(1));
  await turns();
  t.is(runtime.watches.size, 1);
  runtime.report(changed(2));
  await turns();
  for (const { values } of clients) t.deepEqual(values, ['1', '2']);
  for (const { watcher } of clients) watcher.close();
  t.is(runtime.watches.size, 0);
});

test('clients at different positions keep their own watches until they meet', async (t) => {
  const runtime = new FakeRuntime();
  openClients(runtime, 2);
  const [first, second] = [...runtime.watches.values()];
  first?.report(reached(1));
  second?.report(reached(2));
  await turns();
  t.is(runtime.watches.size, 2);
  runtime.report(changed(3));
  runtime.report(reached(3));
  await turns();
  t.is(runtime.watches.size, 1);
});

test('a client that does not read goes on alone from its position, and holds up nobody', async (t) => {
  const runtime = new FakeRuntime();
  const [slow, quick] = openClients(runtime, 2);
  runtime.report(reached(1));
  await turns();
  if (slow === undefined || quick === undefined) return t.fail();
  slow.canRead = false;
  for (let counter = 2; counter < 40; counter += 1) {
    runtime.report(changed(counter));
    await turns(4);
  }
  t.is(quick.values.length, 38);
  t.deepEqual(slow.values, ['2']);
  const own = [...runtime.watches.values()].at(-1);
  t.deepEqual(own?.request.after, [{ member, incarnation: 1, upTo: 1 }]);
  slow.canRead = true;
  slow.watcher.resume();
  await turns();
  t.is(slow.values.at(-1), '39');
  slow.watcher.close();
  quick.watcher.close();
  t.is(runtime.watches.size, 0);
});

test('a version that a client had before it shares a watch is followed by no older one', async (t) => {
  const runtime = new FakeRuntime();
  const [ahead, behind] = openClients(runtime, 2);
  const [watchAhead, watchBehind] = [...runtime.watches.values()];
  watchBehind?.report(reached(1));
  await turns();
  watchAhead?.report(changed(3));
  watchAhead?.report(reached(1));
  await turns();
  t.is(runtime.watches.size, 1);
  watchBehind?.report(changed(2));
  watchBehind?.report(changed(4));
  await turns();
  t.deepEqual(ahead?.values, ['3', '4']);
  t.deepEqual(behind?.values, ['4']);
  ahead?.watcher.close();
  behind?.watcher.close();
});

test('a client that can read again while others get their events misses none', async (t) => {
  const runtime = new FakeRuntime();
  const clients = openClients(runtime, 100);
  runtime.report(reached(1));
  await turns();
  const [slow] = clients;
  if (slow === undefined) return t.fail();
  slow.canRead = false;
  runtime.report(changed(2));
  await turns();
  runtime.report(changed(3));
  await turns(2);
  slow.canRead = true;
  slow.watcher.resume();
  await turns();
  t.deepEqual(slow.values, ['2', '3']);
  for (const { watcher } of clients) watcher.close();
});

test('feeds hold one copy of a long value between them', async (t) => {
  const runtime = new FakeRuntime();
  const [first, second] = openClients(runtime, 2);
  const values = ['a', 'b'].map((letter) => letter.repeat(1_000));
  for (const [index, value] of values.entries())
    for (const { report } of runtime.watches.values()) report({ ...changed(index), value });
  await turns();
  t.deepEqual(second.values, values);
  for (const index of [0, 1]) t.is(first.events[index], second.events[index]);
});

test('watches whose clients do not read end once their values exceed the limit together', async (t) => {
  const runtime = new FakeRuntime();
  const clients = openClients(runtime, 3, 7);
  for (const client of clients) client.canRead = false;
  runtime.report(changed(100));
  await turns();
  runtime.report(changed(101));
  await turns();
  t.is(runtime.watches.size, 2);
  clients[0]?.watcher.close();
  runtime.report(changed(102));
  await turns();
  t.is(runtime.watches.size, 1);
});
