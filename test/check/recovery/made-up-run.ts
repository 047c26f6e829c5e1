/** Makes the events of a run out of a line of text. */

import { listOperationAccesses } from '../../../src/check/recovery/accesses.ts';
import { readBack } from '../../../src/check/recovery/read-back.ts';
import { TraceIndex } from '../../../src/check/trace/trace-index.ts';

export const WORDING = { name: String, names: String, time: String, duration: String };
const REFUSED = { kind: 'failed', reason: 'unavailable' };
const NOT_FOUND = { kind: 'failed', reason: 'not-found' };

/** How a request and its reply differ from a success. */
const MANNERS = {
  refused: { reply: { outcome: REFUSED } },
  'not-found': { reply: { outcome: NOT_FOUND } },
  declined: { reply: { outcome: REFUSED, isDeclined: true } },
  silent: { reply: { outcome: REFUSED, isSilent: true } },
  unknown: { reply: { outcome: { kind: 'unknown' } } },
  timeout: { reply: { kind: 'gave-up' } },
  open: { reply: { kind: 'act-skipped' } },
  guessed: { reply: { guess: { result: REFUSED } } },
  doubted: { reply: { outcome: REFUSED, guess: { result: { kind: 'ok' } } } },
  redirected: { reply: { servedBy: 1 } },
  sloppy: { operation: { sloppy: true } },
  expiring: { operation: { ttl: 5 } },
  repeated: { operation: { token: { repeated: true } } },
  scripted: { call: { client: undefined } },
};

/**
 * Commas separate the steps.
 * - `KIND KEY VALUE [HOSTS] [MANNER]` is a request with its reply, at each digit of `HOSTS`. `-` is no value.
 * - `reply KEY` acknowledges the last request for a key, after it was left `open` or had a `timeout`.
 * - `pass` begins a pass of the final reads, and `wait` lets a second go by.
 * - `watch CLIENT [anew]` opens a watch of the key `k`, and `told CLIENT VALUE [KEY]` is a change that it gets.
 */
export function makeRun(text: string, { norm, targets = [1, 2, 3], ...end } = {}) {
  const [trace, requests, watches] = [new TraceIndex(), new Map(), new Map()];
  let tick = 0;
  const add = (event) => trace.add({ tick: ++tick, ...event });
  const send = (kind, key, word, hosts = '1', manner = '') => {
    const [value, { call, operation, reply } = {}] = [word === '-' ? null : word, MANNERS[manner]];
    const outcome = kind === 'read' && value === null ? NOT_FOUND : { kind: 'ok', value };
    for (const host of hosts) {
      const ids = { request: tick, node: Number(host) };
      requests.set(key, { kind: 'replied', ...ids, outcome });
      add({ kind: 'requested', ...ids, client: 1, operation: { kind, key, value, ...operation }, ...call });
      add({ ...requests.get(key), ...reply });
    }
  };
  const steps = {
    reply: (key) => add(requests.get(key)),
    wait: () => (tick += 1000),
    pass: () => {
      if (!trace.recoveryBegan) add({ kind: 'recovery-began' });
      add({ kind: 'read-pass-began' });
    },
    watch: (client, startsOver) => {
      watches.set(client, tick);
      add({
        kind: 'watch-opened',
        client,
        watch: tick,
        startsOver,
        selection: { prefix: 'k', isSingleKey: true },
      });
    },
    told: (client, value, key = 'k') =>
      add({ kind: 'watch-told', watch: watches.get(client), told: { kind: 'changed', key, value } }),
  };
  for (const [kind, ...words] of text.split(', ').map((step) => step.split(' ')))
    if (kind in steps) steps[kind](...words);
    else send(kind, ...words);
  if (trace.recoveryBegan) add({ kind: 'recovery-ended', down: [], ...end });
  const accesses = listOperationAccesses(trace);
  const marks = { began: trace.recoveryBegan, ended: trace.recoveryEnded };
  return {
    trace,
    ...marks,
    accesses,
    keys: readBack(accesses, trace),
    targets,
    norm,
    lastError: '',
    wording: WORDING,
  };
}

/** Returns `holds`, `undecided`, `vacuous`, or the kind of the violation. */
export function nameVerdict({ verdict }): string {
  return verdict.witness?.kind ?? (verdict.vacuous ? 'vacuous' : verdict.kind);
}
