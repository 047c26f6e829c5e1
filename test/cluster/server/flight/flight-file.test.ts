import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { EncodedLog } from '../../../../src/cluster/server/flight/encoded-log.ts';
import {
  type FlightHeader,
  FlightWriter,
  openFlight,
} from '../../../../src/cluster/server/flight/flight-file.ts';
import type { Input } from '../../../../src/store/node/input.ts';
import { LAN } from '../../../../src/store/node/profiles.ts';
import { follow } from '../../../cli/follow.ts';

const HEADER: FlightHeader = {
  id: nodeId(1),
  incarnation: 1,
  introducers: [],
  founders: [],
  settings: LAN,
  seed: 1,
  bootTick: tick(0),
  nextIndex: 0,
};

test('requests to change the ring are read from flight records of version 0.1.0', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'flight-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'flight.rec');
  const change = { kind: 'leave', node: nodeId(2), epoch: 3 } as const;
  const file = new FlightWriter(path, HEADER, new EncodedLog(Infinity));
  file.writeInput({ kind: 'wished', now: tick(5), wish: change } as unknown as Input, 0);
  file.close();
  t.deepEqual(
    [...openFlight(path).frames],
    [{ kind: 'input', atMicros: 0, input: { kind: 'ring-change-requested', now: tick(5), change } }],
  );
});

test('a watch of one key that 0.1.0 has recorded is not replayed as a watch of a prefix', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'flight.rec');
  const watched = { kind: 'watched', now: 5, watch: 1, credit: 16 };
  const file = new FlightWriter(path, HEADER, new EncodedLog(Infinity));
  file.writeInput({ ...watched, selection: { prefix: 'k', exactly: true } } as unknown as Input, 0);
  file.close();
  t.like(
    [...openFlight(path).frames],
    [{ input: { ...watched, selection: { prefix: 'k', isSingleKey: true } } }],
  );
});

test('replay compares the digests of its own release, and says that it skips those of another', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'flight.rec');
  const file = new FlightWriter(path, HEADER, new EncodedLog(Infinity));
  file.writeDigest('wrong');
  file.close();
  t.is((await follow(['replay', path], folder)).status, 1);
  writeFileSync(path, readFileSync(path, 'latin1').replace('savedBy', 'ignored'), 'latin1');
  const { status, stdout } = await follow(['replay', path], folder);
  t.is(status, 0);
  t.regex(stdout, /today's code plays it and may act otherwise, and no digest is compared/);
});
