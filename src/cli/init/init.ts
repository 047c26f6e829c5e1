import { lstatSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findLastError } from '../../base/lib/error-cause.ts';
import { escapeDirection } from '../../base/lib/terminal-codes.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { explainSystemError } from '../../base/os/system-error.ts';
import { badInput, convertUserErrors } from '../../base/os/user-error.ts';
import { runGuarded } from '../../runner/open/internal-error.ts';
import type * as Compose from '../../systems/compose/entry.ts';
import { describeUnsupportedPlatform } from '../../systems/native/platform.ts';
import { err, out } from '../output.ts';
import { runBundle } from '../run-bundle.ts';
import { chooseFlow } from './choose-flow.ts';
import { type Start, startDraft } from './start-draft.ts';
import { ADAPTER_FILE, ADAPTER_TEXT, type DraftedStore, draftStore } from './store/draft-store.ts';

const FILE = 'orrery.yaml';
const MAX_STARTS = 5;

/** Implements the `init` command: writes a scenario for the working directory, starts it, and corrects it. */
export async function init(): Promise<ExitStatus> {
  const unsupported = describeUnsupportedPlatform();
  if (unsupported !== undefined) throw badInput(`init needs the tracer, which ${unsupported}`);
  const runCommand = `${applicationCommand()} ${FILE}`;
  if (lstatSync(FILE, { throwIfNoEntry: false }) !== undefined)
    throw badInput(
      `${FILE} exists already; run it with ${runCommand}, or remove it to have a new one written`,
    );
  const compose = runBundle(join(dirname(fileURLToPath(import.meta.url)), 'compose.cjs')) as typeof Compose;
  const first = await convertUserErrors(async () => compose.draftScenario(process.cwd(), process.env));
  const { missingSteps, incomplete } = first;
  writeFile(FILE, first.text, 'wx');
  if (missingSteps.length > 0 || incomplete.length > 0) {
    printScenario(first.text);
    const [reason, ...lastSteps] =
      incomplete.length > 0
        ? ['a command is missing', `write the command of ${incomplete.join(', ')} into ${FILE}`, runCommand]
        : [
            'installing and building happen outside the simulation',
            `rm ${FILE} && ${applicationCommand()} init`,
          ];
    out.line(`It was not started, since ${reason}. Next:`);
    out.lines([...missingSteps, ...lastSteps].map((step) => `  ${step}`));
    return EXIT.undecided;
  }
  const { draft, start } = await runGuarded(runCommand, () => addSeed(startAndCorrect(first)));
  writeFile(FILE, draft.text, 'w');
  // The nodes of a store need not respond to `GET /`, or speak HTTP at all.
  const store =
    start.error === undefined ? await runGuarded(runCommand, () => draftStore(FILE, draft)) : undefined;
  if (store !== undefined) return saveStore(store, start);
  printScenario(draft.text);
  out.lines(['Its start:', ...start.lines.map((line) => `  ${line}`)]);
  if (start.error !== undefined) err.line(start.error);
  out.line('');
  const chosen = start.status === EXIT.ok ? await chooseFlow(FILE, draft) : undefined;
  if (chosen?.text !== undefined) writeFile(FILE, chosen.text, 'w');
  out.lines(chosen?.nextSteps ?? formatNextSteps(start.status, draft, runCommand));
  return start.status;
}

function saveStore({ text, routes }: DraftedStore, start: Start): ExitStatus {
  writeFile(FILE, text, 'w');
  printScenario(text);
  out.lines(['Its start:', ...start.lines.map((line) => `  ${line}`), '']);
  if (routes.kind === 'found')
    out.line(
      'It is a replicated store: values were written and read back. No fault has been tested yet. Next:',
    );
  else if (routes.kind === 'contradicted')
    out.lines([
      `It looks like a replicated store, but even without faults ${routes.reason}. Next:`,
      `  check in ${FILE} that the nodes reach each other, and that the routes are those for clients`,
    ]);
  else {
    if (lstatSync(ADAPTER_FILE, { throwIfNoEntry: false }) === undefined)
      writeFile(ADAPTER_FILE, ADAPTER_TEXT, 'wx');
    out.lines([
      'It looks like a cluster, but none of the usual key-value routes works. Next:',
      `  fill in ${ADAPTER_FILE} or, if the store speaks HTTP, replace adapter by http in ${FILE}`,
    ]);
  }
  out.line(`  ${applicationCommand()} sweep ${FILE} --seeds 1..5`);
  return routes.kind === 'found' ? EXIT.ok : EXIT.undecided;
}

interface StartedDraft {
  readonly draft: Compose.DraftedScenario;
  readonly start: Start;
}

/** The application starts without its seed script, so a script that fails is left out. */
function addSeed({ draft, start }: StartedDraft): StartedDraft {
  const seeded = start.status === EXIT.ok ? draft.withSeed() : undefined;
  if (seeded === undefined) return { draft, start };
  out.line('Starting it again, with its seed script.');
  const next = startDraft(FILE, seeded);
  if (next.status === EXIT.ok) return { draft: seeded, start: next };
  const error = findLastError([...(next.observed?.outputs.values() ?? []), next.error ?? '']);
  out.line(`The seed script is left out, since it fails or does not end${error ? `: ${error}` : '.'}`);
  return { draft, start };
}

function startAndCorrect(first: Compose.DraftedScenario): StartedDraft {
  out.line('Starting a draft.');
  let [draft, start] = [first, startDraft(FILE, first)];
  for (let count = 1; count < MAX_STARTS && start.observed !== undefined; count += 1) {
    const { next, changes } = draft.correct(start.observed);
    if (changes.length === 0) return { draft: next, start };
    out.lines(['Starting it again, with these changes:', ...changes.map((change) => `  ${change}`)]);
    const nextStart = startDraft(FILE, next);
    if (nextStart.observed === undefined && start.status === EXIT.ok) {
      out.line(`These changes are left out: ${nextStart.error}`);
      const comments = changes.map(
        (change) => `# Tried, and left out because it failed: ${change.replace(/\s+/g, ' ')}\n`,
      );
      return { draft: { ...draft, text: draft.text + comments.join('') }, start };
    }
    [draft, start] = [next, nextStart];
  }
  return { draft, start };
}

function printScenario(text: string): void {
  // The draft has stand-ins in place of the secrets, and the user must see them as they are.
  out.writeVerbatim(escapeDirection(`Wrote ${FILE}:\n\n${text.replace(/^(?=.)/gm, '  ')}\n`));
}

function writeFile(file: string, text: string, flag: 'w' | 'wx'): void {
  explainSystemError(
    () => writeFileSync(file, text, { flag }),
    (reason) => `cannot write ${file}: ${reason}; run init where you may write`,
  );
}

function formatNextSteps(
  status: ExitStatus,
  { client, apiTests }: Compose.DraftedScenario,
  runCommand: string,
): readonly string[] {
  if (status !== EXIT.ok)
    return [
      `The start did not succeed. Correct ${FILE}, or install what is missing. Then:`,
      `  ${runCommand}`,
    ];
  return [
    'It starts. Nothing else has been tested yet. Next:',
    `  write requests to ${client.url} into flow.sh, and give ${client.name} the command: sh flow.sh`,
    ...(apiTests === undefined
      ? []
      : [`  or make ${apiTests} the flow, with the client in the file's last comment`]),
    `  ${runCommand}`,
  ];
}
