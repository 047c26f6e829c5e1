import { lstatSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findLastError } from '../../../base/lib/error-cause.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { readTestcaseText } from '../../../base/os/read-text.ts';
import { badInput, convertUserErrors } from '../../../base/os/user-error.ts';
import { out } from '../../../cli/output.ts';
import { runBundle } from '../../../cli/run-bundle.ts';
import { runGuarded } from '../../../runner/open/internal-error.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import type * as Compose from '../../init/entry.ts';
import { describeUnsupportedPlatform } from '../../services/native/platform.ts';
import { finishApplication } from './choose-flow.ts';
import { continueScenario } from './continue.ts';
import {
  blameCommand,
  explainStart,
  formatContinue,
  isUnchanged,
  type Obstacle,
  reportObstacle,
  seal,
} from './obstacle.ts';
import { runStartScript } from './run-start-script.ts';
import { FILE, printScenario, writeScenario } from './scenario-file.ts';
import { markPorts, readFields } from './scenario-text.ts';
import { type Start, startDraft } from './start-draft.ts';
import { findWorkload } from './store/find-workload.ts';
import { NO_WORKLOAD, shareCommands, toStoreDraft } from './store/format-store.ts';
import { finishStore } from './store/save-store.ts';

const MAX_STARTS = 5;

type Outcome = ExitStatus | Obstacle;

/** Implements the `init` command: writes a scenario for the working directory, starts it, and corrects it. */
export async function init({ continues }: { readonly continues: boolean }): Promise<ExitStatus> {
  const unsupported = describeUnsupportedPlatform();
  if (unsupported !== undefined) throw badInput(`init needs the tracer, which ${unsupported}`);
  const runCommand = `${applicationCommand()} ${FILE}`;
  const exists = lstatSync(FILE, { throwIfNoEntry: false }) !== undefined;
  if (exists && !continues)
    throw badInput(
      `${FILE} exists already; run it with ${runCommand}, complete it with ${formatContinue()}, or remove it to have a new one written`,
    );
  const compose = runBundle(join(dirname(fileURLToPath(import.meta.url)), 'compose.cjs')) as typeof Compose;
  const written = exists ? readTestcaseText(FILE) : undefined;
  if (written !== undefined && !isUnchanged(written)) {
    const outcome = await runGuarded(runCommand, () =>
      continueScenario(written, (commands) => compose.guessProjectRequests(process.cwd(), commands)),
    );
    return typeof outcome === 'object' ? reportObstacle(outcome, 'owner') : outcome;
  }
  const survey = await convertUserErrors(async () =>
    compose.surveyProject(process.cwd(), process.env, { assumesStore: continues }),
  );
  const outcome = await runGuarded(runCommand, () => initProject(survey));
  if (typeof outcome !== 'object') return outcome;
  const text = markPorts(shareCommands(outcome.text));
  const shared = text.includes('&command')
    ? ['Keep a word such as &command, by which other services get the same command.']
    : [];
  const advice = [...outcome.advice, ...(outcome.field.includes('command') ? shared : [])];
  return reportObstacle(withProfiles({ ...outcome, text, advice }, survey), 'init');
}

/** The cluster of a compose file comes first, then that of a script, and then a single application. */
function initProject({
  draft: first,
  scripts,
  outline,
  seemsApplication,
}: Compose.Survey): Outcome | Promise<Outcome> {
  const startFirst = (draft: Compose.DraftedScenario): StartedDraft => addSeed(startAndCorrect(draft));
  const composed =
    typeof first !== 'string' && first.equalServices && canStart(first) ? startFirst(first) : undefined;
  const proof = seemsApplication ? 'peers' : 'none';
  const outcome = (composed && initStore(composed, proof)) ?? initFromScripts(scripts, seemsApplication);
  if (outcome !== undefined) return outcome;
  if (typeof first === 'string') {
    if (outline !== undefined) return explainOutline(outline, []);
    throw badInput(`${first}\nFor a replicated store, ${formatContinue()} writes an outline.`);
  }
  const toText = (draft: Compose.DraftedScenario): string =>
    draft.equalServices ||
    (!seemsApplication && Object.keys(readFields(draft.text).services ?? {}).length > 1)
      ? toStoreDraft(draft).text + NO_WORKLOAD
      : draft.text;
  if (!canStart(first)) {
    const { missingSteps: steps, incomplete, client } = first;
    const reason =
      incomplete.length > 0
        ? 'a command is missing'
        : 'installing and building happen outside the simulation';
    const problem = `It was not started, since ${reason}.`;
    return {
      ...blameCommand(toText(first), incomplete[0] ?? client.after),
      status: EXIT.undecided,
      problem,
      steps,
    };
  }
  const { draft, start } = composed ?? startFirst(first);
  // Services without stated ports prove to be equal only when they listen.
  const late = composed || seemsApplication ? undefined : initStore({ draft, start }, proof);
  if (late !== undefined) return late;
  if (start.status !== EXIT.ok)
    return outline
      ? explainOutline(outline, start.lines.concat(start.error ?? []))
      : explainStart(toText(draft), start);
  writeScenario(draft.text);
  printScenario(draft.text);
  out.lines(['Start-up:', ...start.lines.map((line) => `  ${line}`), '']);
  if (!seemsApplication)
    out.line(
      `If this is a node of a replicated store, give it hosts: 3 and its peers, replace clients with workload: TODO, and run ${formatContinue()}`,
    );
  return finishApplication(draft);
}

function canStart({ missingSteps, incomplete }: Compose.DraftedScenario): boolean {
  return missingSteps.length === 0 && incomplete.length === 0;
}

function explainOutline(text: string, evidence: readonly string[]): Obstacle {
  const problem =
    'Nothing was found that starts all nodes of the store. If it is not built yet, build it and continue without an edit.';
  const blame = blameCommand(text + NO_WORKLOAD);
  const advice = [
    ...blame.advice,
    'If the nodes also need a gateway or a coordinator, put these lines in place of that one, with this indentation:',
    `    command: ./store --id \${index} --gateway gate:9000`,
    '    after: gate',
    "  gate: { command: './gateway --port 9000', port: 9000 }",
    'If this is no replicated store, also remove the lines hosts and workload.',
  ];
  return { ...blame, advice, status: EXIT.undecided, problem, evidence };
}

function withProfiles(obstacle: Obstacle, survey: Compose.Survey): Obstacle {
  const [profile, ...others] = survey.listProfiles();
  if (profile === undefined || obstacle.isOfScript) return obstacle;
  const alternatives = others.length > 0 ? ` (or ${others.join(', ')})` : '';
  return {
    ...obstacle,
    problem: `The services of the Compose profile ${profile}${alternatives} were left out. ${obstacle.problem}`,
    steps: [`export COMPOSE_PROFILES=${quoteWord(profile)}`, ...(obstacle.steps ?? [])],
  };
}

/**
 * Returns undefined unless the draft is a cluster that starts. Its nodes need not survive `GET /`, or speak HTTP at all.
 * @param proof what must show that it is a store
 */
function initStore({ draft, start }: StartedDraft, proof: 'none' | 'peers' | 'value'): Outcome | undefined {
  if (!draft.equalServices || !start.isUp) return undefined;
  const store = toStoreDraft(draft);
  const known = proof === 'none' && { areNumbered: true, knowEachOther: true };
  const found = findWorkload(FILE, store, { ...draft.equalServices, ...known });
  if (found.kind !== 'found' && (proof === 'value' || found.isUnproven)) return undefined;
  return finishStore(store, found, start.warnings ?? []);
}

/**
 * Returns undefined if no script starts several servers.
 * @param needsProof whether they must also store a value, since an application may have a script that starts copies of it
 */
function initFromScripts(
  scripts: readonly Compose.ClusterScript[],
  needsProof: boolean,
): Outcome | undefined {
  let failed: StartedDraft | undefined;
  for (const script of scripts) {
    const alike = scripts.filter(({ origin }) => origin === script.origin);
    const which = alike.length > 1 ? ` (choice ${alike.indexOf(script) + 1} of ${alike.length})` : '';
    out.line(`Running ${script.origin}${which} in the simulation.`);
    const { draft, remarks } = runStartScript(FILE, script);
    if (draft === undefined) {
      out.lines(['It starts no cluster.', ...remarks].map((line) => `  ${line}`));
      continue;
    }
    const started = startAndCorrect(draft);
    const outcome = initStore(started, needsProof ? 'value' : 'none');
    if (outcome !== undefined) return outcome;
    failed ??= started;
  }
  if (failed === undefined || needsProof) return undefined;
  return {
    ...explainStart(toStoreDraft(failed.draft).text + NO_WORKLOAD, failed.start),
    status: EXIT.badInput,
  };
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
  writeScenario(seal(first.text));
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
