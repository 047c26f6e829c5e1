import test from 'ava';
import { readEvents } from '../../../src/cluster/dashboard/read-events.ts';

test('events are read whole wherever the stream is split, and heartbeats are skipped', async (t) => {
  const text = 'event: a\ndata: {"é":1}\n\n:\n\nevent: b\ndata: [2]\n\nevent: half\nda';
  const bytes = new TextEncoder().encode(text);
  for (const size of [1, 7, bytes.length]) {
    const parts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, nth) =>
      bytes.slice(nth * size, (nth + 1) * size),
    );
    const heard: unknown[] = [];
    for await (const told of readEvents(new Blob(parts).stream())) heard.push(...told);
    t.deepEqual(heard, [
      { event: 'a', data: { é: 1 } },
      { event: 'b', data: [2] },
    ]);
  }
});
