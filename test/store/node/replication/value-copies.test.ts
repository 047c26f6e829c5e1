/** Reading a record copies its value, so a step that concerns many keys must not do that for a version or a length. */
import test from 'ava';
import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { PackedRecords } from '../../../../src/base/packed/packed-records.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { LoneNode } from '../lone-node.ts';
import { sends } from '../recorded-effects.ts';
import { manyKeys, putAll } from '../repair/pair.ts';

const KEYS = manyKeys(20);
const request = requestId(1);
const floor = { counter: 1, writer: nodeId(2), incarnation: 1 };

let copyCount = 0;
const { get } = PackedRecords.prototype;
PackedRecords.prototype.get = function (key) {
  copyCount += 1;
  return get.call(this, key);
};

const REQUESTS: Readonly<Record<string, Message>> = {
  oversized: { kind: 'limited', request, maxCharacters: 0, read: { kind: 'fetch', request, key: KEYS[0] } },
  recalled: { kind: 'recall', after: undefined, incarnation: 2 },
  retired: { kind: 'retire', incarnation: 1, round: 1, floor, keys: KEYS },
};

for (const [reply, message] of Object.entries(REQUESTS))
  test.serial(`the reply '${reply}' copies no value`, (t) => {
    const member: LogEntry = { kind: 'member', member: nodeId(2), present: true, seat: DEFAULT_SEAT };
    const entries = [member, ...putAll(KEYS)];
    const settings = { ...DRILL, retireIntervalTicks: DRILL.operationTimeoutTicks };
    const node = new LoneNode(1, 1, settings, { entries, nextIndex: entries.length });
    copyCount = 0;
    const effects = [...node.receive(2, message), ...node.syncDisk()];
    t.is(sends(effects)[0]?.message.kind, reply);
    t.is(copyCount, 0);
  });
