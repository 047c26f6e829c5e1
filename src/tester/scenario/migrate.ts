/**
 * A scenario that an earlier release has saved relies on the defaults of that release. They become stated fields when it
 * is read, so that it goes on showing its failure, and so that no other code has to know of releases.
 */

import { mapValues } from '../../base/lib/json.ts';
import { hasFinalReads } from '../../scenario/check/check-final-reads.ts';
import { type Expectation, UNCHECKED } from '../../scenario/expectation.ts';
import type { FaultEntry } from '../../scenario/faults/entry-types.ts';
import type { ScenarioFile } from '../../scenario/file/scenario-fields.ts';
import { FIRST_BURST_ID, FIRST_PROBE_ID } from '../../sim/workloads/workload-plan.ts';

type Clients = NonNullable<ScenarioFile['clients']>;

interface ChangedDefault {
  /** The first release with today's default. */
  readonly since: string;
  /** Returns its own section with the old default, wherever the file states nothing else. */
  readonly restore: (file: ScenarioFile) => Partial<ScenarioFile> | false | undefined;
}

const CHANGED_DEFAULTS: readonly ChangedDefault[] = [
  { since: '0.6.0', restore: ({ services, baseline = false }) => services && { baseline } },
  {
    since: '0.7.0',
    restore: ({ services, workload }) =>
      services &&
      workload &&
      !(workload.adapter ?? workload.command) && { workload: { connections: 'new', ...workload } },
  },
  {
    since: '0.11.0',
    restore: ({ clients }) =>
      clients && {
        clients: mapValues<Clients[keyof Clients], Clients[keyof Clients]>(clients, (one) =>
          'setup' in one && one.setup ? { ...one, setup: 'rerun' } : one,
        ),
      },
  },
  {
    since: '0.12.0',
    restore: ({ services, workload }) =>
      services &&
      workload && {
        services: mapValues(services, (one) => ('command' in one ? { processors: 1, ...one } : one)),
      },
  },
  { since: '0.14.0', restore: ({ faults }) => ({ faults: faults.map(markIfAdded) }) },
  { since: '0.14.0', restore: keepFinalReadsChecked },
];

/** A stated `linearizable` checked the final reads itself, so no line for another checker excused them. */
function keepFinalReadsChecked(file: ScenarioFile): Partial<ScenarioFile> | undefined {
  const { services, baseline, expect, remarks } = file;
  const register = expect.find(({ checker }) => checker === 'register')?.wanted;
  if (!services || !hasFinalReads(file) || (register !== 'linearizable' && register !== 'holds'))
    return undefined;
  const hasDenyingHosts = typeof baseline === 'object' && baseline.denying > 0;
  const checkers = ['acknowledged-writes', ...(hasDenyingHosts ? [] : ['convergence'])];
  const ignored = expect.filter(({ checker, wanted }) => wanted === UNCHECKED && checkers.includes(checker));
  const formatRemark = ({ checker }: Expectation): string =>
    `${checker}: ${UNCHECKED} is ignored, as in the release that saved this scenario; remove savedBy to apply it`;
  return {
    expect: expect.filter((one) => !ignored.includes(one)),
    remarks: [...remarks, ...ignored.map(formatRemark)],
  };
}

/** Only its ID showed that a user had added a request in a fork. */
function markIfAdded(entry: FaultEntry): FaultEntry {
  if (entry.entryKind !== 'operation') return entry;
  const { request = 0 } = entry.operation;
  const isAdded = request >= FIRST_PROBE_ID + 50_000_000 && request < FIRST_BURST_ID;
  return isAdded ? { ...entry, operation: { ...entry.operation, added: true } } : entry;
}

/** A scenario that was saved without shrinking states all of these, which nobody does by hand. */
const SPELLED_OUT_FIELDS = ['profile', 'workload.retries', 'workload.singleWriter', 'workload.target'];

export function migrateScenario(file: ScenarioFile): ScenarioFile {
  const release = file.savedBy ?? guessRelease(file);
  if (release === undefined) return file;
  const changed = CHANGED_DEFAULTS.filter(({ since }) => toNumber(release) < toNumber(since));
  return Object.assign({}, file, ...changed.map(({ restore }) => restore(file)));
}

/** Before 0.8.0, a saved scenario had no `savedBy`. Returns the latest release that may have saved it, or nothing if a person wrote it. */
function guessRelease({ finding, race, swarm, baseline, fieldsInFile }: ScenarioFile): string | undefined {
  const isSpelledOut = !swarm && SPELLED_OUT_FIELDS.every((field) => fieldsInFile.includes(field));
  if (isSpelledOut) return finding === undefined && fieldsInFile.includes('converge') ? '0.5.0' : '0.6.0';
  if (typeof baseline === 'object' && baseline.responses && !baseline.responses.details) return '0.6.0';
  return (finding ?? race?.schedule) && '0.7.0';
}

function toNumber(release: string): number {
  return release.split('.').reduce((sum, part) => 1000 * sum + Number(part), 0);
}
