/** Tries a guess of the two requests through the workload's own transport, on a cluster that is started for it. */
import { assert } from '../../../base/lib/assert.ts';
import type { Key } from '../../../base/model/ids.ts';
import { type Script, sleep } from '../../../base/lib/script.ts';
import { DrivenCluster } from '../../../runner/baseline/driven-cluster.ts';
import { isUserError } from '../../../runner/open/internal-error.ts';
import { prepareTestcase } from '../../../runner/open/load.ts';
import { closeSimulation } from '../../../runner/run/simulation.ts';
import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import { WorkloadRequests } from '../../../systems/services/workload-requests.ts';

export type Trial =
  /** `writesOnce`: a second write of a key is refused, or does not replace the first. */
  | { readonly kind: 'works'; readonly writesOnce: boolean }
  /** `isSilent`: no request got a response. */
  | { readonly kind: 'fails'; readonly reason: string; readonly isSilent: boolean };

/** The pauses before each attempt. The nodes listen before they have a leader. */
const WAITS_MS = [3000, 10_000];
const APPLY_MS = 500;
const [KEY, FIRST_VALUE, SECOND_VALUE] = ['orrerykey', 'orreryfirst', 'orrerysecond'];

/** @param text a scenario with the guess as its workload */
export function tryRequests(file: string, text: string): Trial {
  let cluster: DrivenCluster | undefined;
  try {
    // A node may die of a request that it does not expect.
    const { build, seed } = prepareTestcase({ file, text: `${text}timeFrom: ready\nonError: crash\n` });
    cluster = new DrivenCluster(build(seed));
    cluster.plan.timeoutTicks = 3000;
    return cluster.play(writeAndRead(cluster));
  } catch (error) {
    if (!isUserError(error) || error instanceof TracerError) throw error;
    return { kind: 'fails', reason: error.message, isSilent: true };
  } finally {
    if (cluster !== undefined) {
      closeSimulation(cluster.simulation);
      dropSnapshots(cluster.scenario);
    }
  }
}

function* writeAndRead(cluster: DrivenCluster): Script<Trial> {
  const { queue, targets } = cluster;
  assert(queue instanceof WorkloadRequests, 'services have a workload');
  const probe = queue.probe.bind(queue);
  function* write(host: number, value: string) {
    const written = yield* probe(host, { kind: 'put', key: KEY as Key, value });
    yield* sleep(queue, APPLY_MS);
    const read = written.response && (yield* probe(host, { kind: 'read', key: KEY as Key }));
    return { written, read, has: (wanted: string) => read?.response?.body.includes(wanted) === true };
  }
  yield* cluster.start();
  let failure: Trial & { kind: 'fails' } = { kind: 'fails', reason: '', isSilent: true };
  for (const waitMs of WAITS_MS) {
    yield* sleep(queue, waitMs);
    for (const host of targets) {
      const first = yield* write(host, FIRST_VALUE);
      if (!first.has(FIRST_VALUE)) {
        const reason = [first.written.text, first.read?.text ?? []].flat().join(', and ');
        if (failure.isSilent) failure = { kind: 'fails', reason, isSilent: first.read === undefined };
        continue;
      }
      const other = yield* probe(host, { kind: 'read', key: 'orreryunwritten' as Key });
      if (other.response?.body.includes(FIRST_VALUE))
        return { kind: 'fails', reason: `the key makes no difference: ${other.text}`, isSilent: false };
      const second = yield* write(host, SECOND_VALUE);
      // A store that acknowledges the second write and drops it has a bug, which the test must be able to find.
      const [one, two] = [first, second].map(({ written }) =>
        written.response?.body.replace(/orrery\w+|\d+/g, ''),
      );
      const isRefused = two !== undefined && one !== two;
      return {
        kind: 'works',
        writesOnce: second.has(FIRST_VALUE) && (isRefused || second.has(SECOND_VALUE)),
      };
    }
  }
  return failure;
}
