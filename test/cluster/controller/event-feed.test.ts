import test from 'ava';
import { EventFeed } from '../../../src/cluster/controller/event-feed.ts';

/** An event feed of a counter, which counts how often it was polled. */
function numbers() {
  const source = { value: 1, looks: 0 };
  const feed = new EventFeed(async function* () {
    source.looks += 1;
    yield ['fixed', 'same'];
    yield ['number', source.value];
  });
  return { source, feed };
}

/** Subscribes until this many events have arrived. */
function collect(feed: EventFeed, count: number, events: string[] = []): Promise<readonly string[]> {
  return new Promise((resolve) => {
    const end = feed.subscribe((event, text) => {
      events.push(`${event} ${text}`);
      if (events.length < count) return;
      setImmediate(() => end());
      resolve(events);
    });
  });
}

test('a subscriber gets all current values, and then only changes', async (t) => {
  const { source, feed } = numbers();
  const events: string[] = [];
  const three = collect(feed, 3, events);
  while (events.length < 2) await new Promise((resolve) => setImmediate(resolve));
  source.value = 2;
  feed.refresh();
  t.deepEqual(await three, ['fixed "same"', 'number 1', 'number 2']);
});

test('a later subscriber gets the known values, and polling ends with the last subscription', async (t) => {
  const { source, feed } = numbers();
  const end = feed.subscribe(() => {});
  t.deepEqual(await collect(feed, 2), ['fixed "same"', 'number 1']);
  end();
  await new Promise((resolve) => setImmediate(resolve));
  const { looks } = source;
  feed.refresh();
  await new Promise((resolve) => setImmediate(resolve));
  t.is(source.looks, looks);
  source.value = 3;
  t.deepEqual(await collect(feed, 2), ['fixed "same"', 'number 3']);
});
