import { stringify } from 'yaml';
import { EXIT, type ExitStatus } from '../../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../../base/os/home.ts';
import { maskText } from '../../../../base/os/secrets.ts';
import { out } from '../../../../cli/output.ts';
import { isUserError } from '../../../../runner/open/internal-error.ts';
import { dropSnapshots } from '../../../../runner/run/snapshots.ts';
import { prepareTestcase } from '../../../load.ts';
import type { Baseline } from '../../../plan/baseline.ts';
import { escapePlaceholders } from '../../../plan/placeholders.ts';
import { blameCommand, type Obstacle } from '../obstacle.ts';
import { FILE, printScenario, writeScenario } from '../scenario-file.ts';
import { addMissing, readFields } from '../scenario-text.ts';
import { type FoundWorkload, withDelete } from './find-workload.ts';
import {
  EXAMPLES,
  formatStore,
  NO_WORKLOAD,
  type Requests,
  ROUNDS,
  ROUNDS_IN_MEMORY,
  type StoreDraft,
} from './format-store.ts';
import { readStated } from './related-requests.ts';

const JOIN_ADVICE =
  "If a request joins the nodes, add the line clients: { join: { setup: true, command: 'sh join.sh' } }";

const NO_COPIES = 'Nothing has shown that several nodes keep a copy of a value.';

/** Adds the delete and the rounds to a workload that works. */
export function finishStore(
  draft: StoreDraft,
  found: FoundWorkload,
  warnings: readonly string[],
): ExitStatus | Obstacle {
  if (found.kind !== 'found') return explainWorkload(draft, found, warnings);
  writeScenario(formatStore(draft, found));
  out.line(`A write and a read work, and are saved in ${FILE}.`);
  const workload = withDelete(FILE, draft, found);
  const text = formatStore(draft, workload);
  writeScenario(text);
  const baseline = readFields(text).swarm ? {} : measureBaseline(text);
  if (!baseline.showsCopies && draft.laterSteps?.length)
    return explainLaterSteps(text, NO_COPIES, draft.laterSteps);
  return saveStore({ ...draft, text: addRounds(text, baseline) }, [
    ...warnings,
    ...(baseline.showsCopies === false ? [NO_COPIES, JOIN_ADVICE] : []),
    ...(readStated(workload.requests)?.routes.delete
      ? []
      : ['No delete was found. If the store has one, add delete beside put and read.']),
  ]);
}

/** An adapter leaves nothing to guess, so the baseline tries it. */
export function finishAdapter(text: string, warnings: readonly string[]): ExitStatus | Obstacle {
  const baseline = measureBaseline(text);
  const { norm, obstacle, reasons = [] } = baseline;
  if (norm && !obstacle) return saveStore({ text: addRounds(text, baseline), isEdited: true }, warnings);
  return {
    status: EXIT.undecided,
    text,
    problem: `The cluster starts, but ${obstacle?.problem ?? 'no baseline has shown that its adapter works'}.`,
    evidence: obstacle?.evidence ?? reasons,
    field: ['workload', 'adapter'],
    advice: ['Correct the adapter, so that its read returns the value that its put has written.'],
  };
}

function addRounds(text: string, baseline?: Baseline): string {
  if (readFields(text).swarm) return text;
  const { writesFiles } = baseline ?? measureBaseline(text);
  return addMissing(text, writesFiles === false ? ROUNDS_IN_MEMORY : ROUNDS);
}

/** The stated failover time only saves its measurement. */
function measureBaseline(text: string): Baseline {
  out.line('Running the workload without faults.');
  try {
    const { build, seed } = prepareTestcase({
      file: FILE,
      text: addMissing(text, 'swarm: { rounds: 1, failover: 1000 }'),
    });
    const scenario = build(seed);
    dropSnapshots(scenario);
    return scenario.baseline ?? {};
  } catch (error) {
    if (!isUserError(error)) throw error;
    return { reasons: [error.message] };
  }
}

/** Such a step may as well be a benchmark or never end, so the owner decides whether it runs. */
function explainLaterSteps(text: string, problem: string, steps: readonly string[]): Obstacle {
  const { services = {} } = readFields(text);
  const after = Object.keys(services).filter((name) => services[name]?.port !== undefined);
  const name = 'join' in services ? 'join-nodes' : 'join';
  return {
    status: EXIT.undecided,
    text: addMissing(text, stringify({ clients: { [name]: { setup: true, after, command: 'TODO' } } })),
    problem: `A later step of the start script was left out. ${problem}`,
    field: ['clients', name, 'command'],
    isOfScript: true,
    advice: [
      'Write the command that joins the nodes. It runs once, when they listen. The script has:',
      ...steps.map((command) => `  ${stringify(escapePlaceholders({ command }), { lineWidth: 0 }).trim()}`),
      ...(steps.some((command) => command.includes('$'))
        ? ['Give that client its variables with env or envFile.']
        : []),
      "If the nodes need no such step, write command: 'true'",
    ],
  };
}

function explainWorkload(
  draft: StoreDraft,
  found: Exclude<FoundWorkload, { kind: 'found' }>,
  warnings: readonly string[],
): Obstacle {
  const facts = { status: EXIT.undecided, evidence: [...warnings, ...(found.evidence ?? [])] };
  const blameNodes = (text: string, problem: string, ...more: readonly string[]): Obstacle => {
    if (draft.laterSteps?.length) return { ...facts, ...explainLaterSteps(text, problem, draft.laterSteps) };
    const blame = blameCommand(text, [...found.ports.keys()][0]);
    return { ...facts, ...blame, problem, advice: [...blame.advice, JOIN_ADVICE, ...more] };
  };
  if (found.kind === 'contradicted')
    return blameNodes(
      addRounds(formatStore(draft, found)),
      `The cluster stores values, but even without faults ${found.reason}.`,
      'If the nodes have the right peers, and the routes are those for clients, `orrery grade orrery.yaml` shows the bug.',
    );
  const text = addMissing(draft.text, NO_WORKLOAD);
  if (found.blamed === 'nodes') return blameNodes(text, `The cluster does not form: ${found.reason}.`);
  const stated = readStated(readFields(draft.text).workload);
  if (stated && found.blamed === 'time')
    return {
      ...facts,
      ...blameCommand(text),
      problem: `The requests may be right, but ${found.reason}.`,
      advice: [
        'Check whether the nodes send messages without end, as when each read repair starts further ones.',
        'If this machine was only busy, continue without an edit.',
      ],
    };
  return {
    ...facts,
    text,
    problem: `The cluster starts, but ${stated ? 'the requests do not work' : 'no guess of its requests works'}: ${found.reason}.`,
    field: ['workload', stated?.transport ?? '', found.blamed === 'read' ? 'read' : 'put'],
    advice: [
      ...adviseRequests(found.isAccepted && !stated ? found.requests : undefined),
      "If the responses show that the nodes have no leader or no peers, correct the nodes' command instead.",
      JOIN_ADVICE,
    ],
  };
}

/** @param nearest a guess that the store seems to understand in part */
export function adviseRequests(nearest?: Requests): readonly string[] {
  const format = (requests: Requests): string =>
    `  workload: ${stringify(requests, { collectionStyle: 'flow', lineWidth: 0, singleQuote: true }).replace(/\s+/g, ' ').trim()}`;
  return [
    'Write how a client writes and reads. A whole workload has one of these forms. tcp also speaks RESP, and shell is an interactive client.',
    ...Object.entries(EXAMPLES).map(([transport, routes]) => format({ [transport]: routes })),
    format({ command: { shell: './cli {host}:{port}', ...EXAMPLES.tcp } }),
    'If a request takes several messages, export put and read from a script, and write workload: { adapter: client.mjs }',
    'If clients talk to only one service, such as a gateway, begin with workload: { target: NAME, … }',
    ...(nearest ? ['This guess came nearest:', format(nearest)] : []),
  ];
}

function saveStore(
  { text, isEdited }: Pick<StoreDraft, 'text' | 'isEdited'>,
  lines: readonly string[],
): ExitStatus {
  writeScenario(text);
  printScenario(isEdited ? maskText(text) : text);
  out.lines([
    ...lines,
    'Values were written and read back. No fault has been tested yet. Next:',
    `  ${applicationCommand()} grade ${FILE}`,
  ]);
  return EXIT.ok;
}
