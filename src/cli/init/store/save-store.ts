import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { isUserError } from '../../../runner/open/internal-error.ts';
import { prepareTestcase } from '../../../runner/open/load.ts';
import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import type { DraftedScenario, StoreOutline } from '../../../systems/compose/entry.ts';
import { out } from '../../output.ts';
import { FILE, printScenario, writeScenario } from '../scenario-file.ts';
import type { FoundWorkload } from './find-workload.ts';
import { formatStore, formatWorkload, markRequests, ROUNDS, ROUNDS_IN_MEMORY } from './format-store.ts';

const FILL_IN = `  fill in the lines of ${FILE} that are marked TODO; a workload can use http, tcp, command, grpc or an adapter`;

export function saveStore(
  draft: DraftedScenario,
  found: FoundWorkload,
  warnings: readonly string[],
): ExitStatus {
  const text = formatStore(draft, found);
  const rounds = found.kind === 'found' && isInMemory(text) ? ROUNDS_IN_MEMORY : ROUNDS;
  save((found.kind === 'guessed' ? markRequests(text) : text) + rounds, [...warnings, ...describe(found)]);
  return found.kind === 'found' ? EXIT.ok : EXIT.undecided;
}

/** Measures a baseline. The stated failover time only saves its measurement. */
function isInMemory(text: string): boolean {
  try {
    const { build, seed } = prepareTestcase({
      file: FILE,
      text: `${text}swarm: { rounds: 1, failover: 1000 }`,
    });
    const scenario = build(seed);
    dropSnapshots(scenario);
    return scenario.baseline?.writesFiles === false;
  } catch (error) {
    if (!isUserError(error)) throw error;
    return false;
  }
}

function describe(found: FoundWorkload): readonly string[] {
  if (found.kind === 'found')
    return [
      'It is a replicated store: values were written and read back. No fault has been tested yet. Next:',
    ];
  if (found.kind === 'guessed')
    return [`It looks like a cluster, but no guess of its requests works: ${found.reason}. Next:`, FILL_IN];
  return [
    `It looks like a replicated store, but even without faults ${found.reason}. Next:`,
    `  check in ${FILE} that the nodes reach each other, and that the routes are those for clients`,
  ];
}

/** Writes what is known of a store that could not be started. */
export function saveOutline({ text, requests }: StoreOutline): ExitStatus {
  save(text + markRequests(formatWorkload(requests)) + ROUNDS, [
    'The README describes a replicated store, but nothing was found that starts its nodes. Next:',
    `  if it is not built yet, build it, and then: rm ${FILE} && ${applicationCommand()} init`,
    FILL_IN,
  ]);
  return EXIT.undecided;
}

function save(text: string, lines: readonly string[]): void {
  writeScenario(text);
  printScenario(text);
  out.lines([...lines, `  ${applicationCommand()} grade ${FILE}`]);
}
