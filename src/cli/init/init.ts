import { lstatSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findLastError } from '../../base/lib/error-cause.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { badInput, convertUserErrors } from '../../base/os/user-error.ts';
import { runGuarded } from '../../runner/open/internal-error.ts';
import type * as Compose from '../../systems/compose/entry.ts';
import { describeUnsupportedPlatform } from '../../systems/native/platform.ts';
import { err, out } from '../output.ts';
import { runBundle } from '../run-bundle.ts';
import { chooseFlow } from './choose-flow.ts';
import { runStartScript } from './run-start-script.ts';
import { FILE, printScenario, writeScenario } from './scenario-file.ts';
import { type Start, startDraft } from './start-draft.ts';
import { findWorkload } from './store/find-workload.ts';
import { saveOutline, saveStore } from './store/save-store.ts';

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
  const {
    draft: first,
    scripts,
    outline,
    seemsApplication,
  } = await convertUserErrors(async () => compose.surveyProject(process.cwd(), process.env));
  const startFirst = (draft: Compose.DraftedScenario) =>
    runGuarded(runCommand, () => addSeed(startAndCorrect(draft)));
  // The cluster of a compose file comes first, then that of a script, and then a single application.
  const composed =
    typeof first !== 'string' && first.equalServices && canStart(first) ? await startFirst(first) : undefined;
  const status = await runGuarded(
    runCommand,
    () => (composed && initStore(composed)) ?? initFromScripts(scripts, seemsApplication),
  );
  if (status !== undefined) return status;
  if (typeof first === 'string') {
    if (outline === undefined) throw badInput(first);
    return saveOutline(outline);
  }
  if (!canStart(first)) return saveUnstarted(first, runCommand);
  const { draft, start } = composed ?? (await startFirst(first));
  if (start.status !== EXIT.ok && outline !== undefined) {
    out.lines([...start.lines, ...(start.error?.split('\n') ?? [])].map((line) => `  ${line}`));
    return saveOutline(outline);
  }
  saveStarted({ draft, start });
  const chosen = start.status === EXIT.ok ? await chooseFlow(FILE, draft) : undefined;
  if (chosen?.text !== undefined) writeScenario(chosen.text);
  out.lines(chosen?.nextSteps ?? formatNextSteps(start.status, draft, runCommand));
  return start.status;
}

function canStart({ missingSteps, incomplete }: Compose.DraftedScenario): boolean {
  return missingSteps.length === 0 && incomplete.length === 0;
}

function saveUnstarted(
  { text, missingSteps, incomplete }: Compose.DraftedScenario,
  runCommand: string,
): ExitStatus {
  writeScenario(text);
  printScenario(text);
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

function saveStarted({ draft, start }: StartedDraft): void {
  writeScenario(draft.text);
  printScenario(draft.text);
  out.lines(['Its start:', ...start.lines.map((line) => `  ${line}`)]);
  if (start.error !== undefined) err.line(start.error);
  out.line('');
}

/** Returns undefined unless the draft is a cluster that starts. Its nodes need not survive `GET /`, or speak HTTP at all. */
function initStore({ draft, start }: StartedDraft, needsProof = false): ExitStatus | undefined {
  const hasStarted = start.observed?.ports.has(draft.client.name) === true;
  const found =
    draft.equalServices && hasStarted ? findWorkload(FILE, draft, draft.equalServices) : undefined;
  if (needsProof && found?.kind !== 'found') return undefined;
  return found && saveStore(draft, found, start.warnings ?? []);
}

/**
 * Returns undefined if no script starts several servers.
 * @param needsProof whether they must also store a value, since an application may have a script that starts copies of it
 */
function initFromScripts(
  scripts: readonly Compose.ClusterScript[],
  needsProof: boolean,
): ExitStatus | undefined {
  let failed: StartedDraft | undefined;
  for (const script of scripts) {
    out.line(`Running ${script.origin} in the simulation.`);
    const { draft, remarks } = runStartScript(FILE, script);
    if (draft === undefined) {
      out.lines(['It starts no cluster.', ...remarks].map((line) => `  ${line}`));
      continue;
    }
    const started = startAndCorrect(draft);
    const status = initStore(started, needsProof);
    if (status !== undefined) return status;
    failed ??= started;
  }
  if (failed === undefined || needsProof) return undefined;
  saveStarted(failed);
  out.lines(formatNextSteps(EXIT.badInput, failed.draft, `${applicationCommand()} ${FILE}`));
  return EXIT.badInput;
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
  writeScenario(first.text);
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
