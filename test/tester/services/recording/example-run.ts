import { findClash } from '../../../../src/tester/services/explain/traffic/clash.ts';
import { findFocus } from '../../../../src/tester/services/explain/traffic/focus.ts';
import { createLanes } from '../../../../src/tester/services/explain/traffic/lanes.ts';
import type {
  Moment,
  RunTraffic,
  TimedExchange,
} from '../../../../src/tester/services/explain/traffic/run-traffic.ts';
import type { ServicesRun } from '../../../../src/tester/services/recording/services-run.ts';
import { createCommand } from '../../../../src/tester/services/traffic/conversation.ts';

export const MARKUP = '</script><img src=x onerror=alert(1)>';

type Fields = Partial<TimedExchange>;

/**
 * A run in which two deposits read the same balance.
 * @param earlierCount the number of requests before them, each with five statements
 * @param idleCount the number of other statements between the reads and the writes
 */
export function createExampleRun(earlierCount: number, idleCount: number): ServicesRun {
  let order = 0;
  const now = (): Moment => ({ tick: ++order, order, eventIndex: 0 });
  const exchanges: TimedExchange[] = [];
  const send = (text: string, fields: Fields): number =>
    exchanges.push({
      ...createCommand('command', text),
      ...{ id: exchanges.length, protocol: 'postgres', connection: 0, client: 'app1', server: 'db1' },
      ...{ causeIs: 'none', sent: now(), arrived: now(), ...fields },
    }) - 1;
  const answer = (id: number, result: NonNullable<Fields['result']>): void => {
    const exchange = exchanges[id];
    if (exchange) exchanges[id] = { ...exchange, result, answered: now(), returned: now() };
  };
  const request = (text: string, client: string): number =>
    send(text, { protocol: 'http', connection: 1, client, server: 'app1' });
  const query = (cause: number, text: string, fields: Fields = {}): void =>
    answer(send(text, { cause, causeIs: 'reported', ...fields }), fields.result ?? { summary: 'OK' });
  for (let index = 0; index < earlierCount; index += 1) {
    const id = request(`GET /items/${index}`, 'browser1');
    for (let part = 0; part < 5; part += 1) query(id, `SELECT part${part} FROM item${index}`);
    answer(id, { summary: '200 OK' });
  }
  const faults = [{ id: 0, at: now(), kind: 'other', text: 'db1 is slow' }] as const;
  const deposits = [request('POST /deposit', 'user1'), request('POST /deposit', 'user2')];
  const row = { name: 'wallet', where: [['id', '7']] } as const;
  const result = { summary: '0', columns: ['balance', 'owner'], rows: [['0', MARKUP]], rowCount: 1 };
  for (const id of deposits)
    query(id, 'SELECT * FROM wallet WHERE id = 7', {
      reads: [row],
      parameters: ['7'],
      result,
      source: 'app.js:2',
    });
  const logs = [{ at: now(), host: 'app1', text: `deposits for ${MARKUP}` }];
  for (let index = 0; index < idleCount; index += 1) query(deposits[index % 2] ?? 0, `SELECT ${index}`);
  for (const id of deposits)
    query(id, 'UPDATE wallet SET balance = 1 WHERE id = 7', {
      writes: [{ ...row, columns: ['balance'] }],
      result: { summary: '1 row changed', changedCount: 1 },
    });
  answer(deposits[0] ?? 0, { summary: '200 OK' });
  const failure = { at: now(), host: 'app1', text: 'no deposit is lost' };
  const changes = [{ at: now(), host: 'app1', kind: 'reset' }] as const;
  const connections = [
    { id: 0, client: 'app1', server: 'db1', port: 5432, protocol: 'postgres', changes: [] },
    { id: 1, client: 'user2', server: 'app1', port: 80, protocol: 'http', changes },
  ] as const;
  const traffic: RunTraffic = {
    connections,
    exchanges,
    lanes: createLanes(exchanges),
    faults,
    logs,
    failure,
  };
  const clash = findClash(traffic, failure.at);
  const focus = findFocus({ ...traffic, ...(clash && { clash }) }, failure);
  return {
    title: MARKUP,
    purpose: '',
    seed: 1,
    digest: '0123456789abcdef',
    verdict: 'broken',
    checks: [
      { checker: 'always', wanted: 'holds', verdict: 'broken', met: false, seen: '', why: failure.text },
    ],
    remarks: [],
    endMs: order + 1000,
    traffic: { ...traffic, ...(clash && { clash }), ...(focus && { focus }) },
    evidence: [],
    excerpts: [
      {
        hosts: ['app1'],
        source: 'app.js:2',
        line: 2,
        firstLine: 1,
        lines: [`// ${MARKUP}`, 'await read();'],
      },
    ],
  };
}
