/** Fills a store at the end of the set-up, which all seeds share, so that it has something to compact and to transfer. */

import { must } from '../../../../base/lib/assert.ts';
import { rotate } from '../../../../base/lib/order.ts';
import { openStream } from '../../../../base/lib/random.ts';
import { mapTogether, type Script, sleep } from '../../../../base/lib/script.ts';
import { key as toKey } from '../../../../base/model/ids.ts';
import type { Operation } from '../../../../base/model/operation.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../../../scenario/expectation.ts';
import { listTargetHosts, type Scenario } from '../../../../scenario/scenario.ts';
import { createFirstWrite, drawRandomValue } from '../../../../sim/clients/draw-operation.ts';
import { MAX_OPERATIONS } from '../../../../sim/workloads/workload-plan.ts';
import type { ServicesCode } from '../services-code.ts';
import type { WorkloadRequests } from '../workload-requests.ts';

const FIRST_KEY = 3 * MAX_OPERATIONS;
const FIRST_REQUEST_ID = 9 * MAX_OPERATIONS;
/** So many of the keys are in the history, and so are read back. */
const CHECKED_KEYS = 32;
const RETRY_TICKS = 200;
const PROGRESS_MS = 5000;

/** Returns why it has given up, or undefined. */
export function* preload(
  scenario: Scenario,
  requests: WorkloadRequests,
  code: ServicesCode,
): Script<string | undefined> {
  const plan = must(scenario.workload, 'a workload');
  const { preload: count = 0 } = plan;
  const { recoveryTicks = DEFAULT_RECOVERY_TICKS } = scenario;
  const stream = openStream(0, 'preload');
  /** The host that has last accepted a write comes first. */
  let hosts = listTargetHosts(scenario);
  let failure: string | undefined;
  /** Returns the host that has accepted it. */
  function* write(operation: Operation, index: number): Script<number | undefined> {
    for (
      const deadline = requests.now + recoveryTicks;
      failure === undefined;
      yield* sleep(requests, RETRY_TICKS)
    )
      for (const host of hosts) {
        const { answer, exchange } = yield* requests.sendAside(host, operation);
        if (answer.kind === 'ok') return host;
        if (requests.now > deadline)
          failure = `no host accepts write ${index + 1} of workload.preload${exchange?.text ? `: ${exchange.text}` : ''}`;
      }
    return undefined;
  }
  const noteProgress = code.createProgressNotes(PROGRESS_MS);
  yield* mapTogether(Array.from({ length: count }), plan.clients, function* (_, client, index) {
    if (failure !== undefined) return;
    noteProgress(() => `workload.preload is at key ${index + 1} of ${count}`);
    const operation = createFirstWrite(
      plan,
      toKey(`k${FIRST_KEY + index}`),
      drawRandomValue(stream, 0, index, 0),
    );
    const route = { client, host: must(hosts[0], 'a host') };
    const isChecked = index % Math.ceil(count / CHECKED_KEYS) === 0;
    const recordEnd = isChecked
      ? requests.recordWrite(route, FIRST_REQUEST_ID + index, operation)
      : undefined;
    const host = yield* write(operation, index);
    recordEnd?.(host);
    if (host !== undefined) hosts = rotate(hosts, hosts.indexOf(host));
  });
  return failure;
}
