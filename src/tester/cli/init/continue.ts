/** Does the steps that a scenario still lacks: start, ports, requests and rounds, or the flow of an application. */

import { catchError } from '../../../base/lib/attempt.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { out } from '../../../cli/output.ts';
import { ScenarioError } from '../../../scenario/scenario-error.ts';
import { parseYaml } from '../../../scenario/yaml/parse-yaml.ts';
import type { Guesses } from '../../init/entry.ts';
import { readScenarioFile } from '../../scenario/read.ts';
import { ScenarioClients } from '../flow/scenario-clients.ts';
import { finishApplication } from './choose-flow.ts';
import { blameCommand, explainStart, formatContinue, type Obstacle, removeNotes } from './obstacle.ts';
import { type ClientPorts, listCommonPorts } from './ports.ts';
import { FILE, writeScenario } from './scenario-file.ts';
import { addMissing, findOwnedPort, readFields, setPorts } from './scenario-text.ts';
import { type Start, startText } from './start-draft.ts';
import { findWorkload } from './store/find-workload.ts';
import { EXAMPLES, formatWorkload, NO_WORKLOAD, ROUNDS, type StoreDraft } from './store/format-store.ts';
import { readStated } from './store/related-requests.ts';
import { adviseRequests, finishAdapter, finishStore } from './store/save-store.ts';
import { ELECTION_MS } from './store/simulated-cluster.ts';

/** The client that `init` gives to what it takes for an application. */
const FIRST_CLIENT =
  /^clients:\n {2}# Put your own requests here.*\n {2}user:\n +command: curl -sS -o \/dev\/null -w \S+ \S+\n(?: +after: \S+\n)?(?!\n* )/m;
const OPEN_WORKLOAD = /^workload: TODO *(?:\r?\n|$|(?=#))/m;

export function continueScenario(
  written: string,
  guess: (commands: readonly string[]) => Guesses,
): ExitStatus | Obstacle | Promise<ExitStatus> {
  const { problem } = parseYaml(written, { merge: true });
  if (problem !== undefined)
    throw badInput(
      `${FILE}: ${problem}; a text with ": " or braces needs quotes. Correct it, then: ${formatContinue()}`,
    );
  let text = removeNotes(written);
  const isStore = describesCluster(text);
  if (isStore) text = text.replace(OPEN_WORKLOAD, '').replace(FIRST_CLIENT, '');
  const toSaved = (): string => (isStore ? addMissing(text, NO_WORKLOAD) : text);
  const invalid = checkFields(isStore ? withExamples(text) : text, removeNotes(written));
  if (invalid !== undefined) return invalid;

  out.line(`Starting ${FILE}.`);
  let start = startServices(text, isStore);
  // A service that waits for another shows its port only when that one is ready.
  for (const _ of start.listened?.keys() ?? []) {
    const ports = listWrongPorts(text, start);
    if (ports.size === 0) break;
    const owned = explainOwnedPort(toSaved(), ports);
    if (owned !== undefined) return owned;
    out.line(
      `Starting it again, with ${[...ports].map(([name, port]) => `port ${port} for ${name}`).join(', ')}.`,
    );
    text = setPorts(text, ports);
    start = startServices(text, isStore);
  }
  if (start.status !== EXIT.ok) return explainStart(toSaved(), start);
  if (isStore) return continueStore(text, start, guess);
  writeScenario(text);
  out.lines(start.lines.map((line) => `  ${line}`));
  return finishApplication({ client: chooseClient(text), apiTests: undefined, testsText: text });
}

function describesCluster(text: string): boolean {
  const { services, clients, workload } = readFields(text.replace(FIRST_CLIENT, ''));
  const entries = Object.values(services ?? {});
  if (workload !== undefined) return true;
  if (entries.some((one) => one?.use) || Object.values(clients ?? {}).some((one) => !one?.setup))
    return false;
  const stems = new Set(Object.keys(services ?? {}).map((name) => name.replace(/\d+/g, '')));
  return (
    entries.some((one) => (one?.hosts ?? 1) > 1) || (stems.size < entries.length && !FIRST_CLIENT.test(text))
  );
}

/** Examples stand in for what is still to be found, so that all the rest can be checked. */
function withExamples(text: string): string {
  const { transport = 'http' } = readStated(readFields(text).workload) ?? {};
  const requests = readFields(text).workload?.['adapter'] ? {} : { [transport]: EXAMPLES[transport] };
  return addMissing(addMissing(text, formatWorkload(requests)), ROUNDS);
}

function checkFields(completed: string, text: string): Obstacle | undefined {
  const result = catchError(ScenarioError, () => readScenarioFile(completed, FILE));
  if (result instanceof ScenarioError) {
    const [first] = result.diagnostics;
    if (first === undefined) throw result;
    const advice = [`Allowed: ${first.allowed}`, ...(first.path[0] === 'workload' ? adviseRequests() : [])];
    return {
      status: EXIT.badInput,
      text,
      problem: `${FILE} is invalid: ${first.problem}`,
      field: first.path,
      advice,
    };
  }
  if (result.services === undefined)
    throw badInput(`${FILE} has no services; remove it to have a new one written`);
  const { services, clients } = readFields(text);
  const [name] = Object.entries({ ...services, ...clients }).find(([, one]) => one.command === 'TODO') ?? [];
  if (name === undefined) return undefined;
  return { ...blameCommand(text, name), status: EXIT.undecided, problem: `${name} has no command.` };
}

function chooseClient(text: string): { name: string; url: string; after: string } {
  const { services = {}, clients = {} } = readFields(text);
  const own = Object.keys(services).filter((name) => !services[name]?.use);
  const after = own.findLast((name) => services[name]?.port) ?? own[0] ?? '';
  const [name = 'a client', client] = Object.entries(clients).find(([, { setup }]) => !setup) ?? [];
  const url = /http:\/\/[\w.:/-]+/.exec(client?.command ?? '')?.[0];
  return { name, after, url: url ?? `http://${after}:${services[after]?.port ?? 80}/` };
}

/** A node may listen at first, and give up when it finds no peer. */
function startServices(text: string, isStore: boolean): Start {
  const client = isStore ? undefined : chooseClient(text);
  const command = client
    ? `curl -sS -o /dev/null -w '%{http_code}' ${client.url}`
    : `sleep ${ELECTION_MS / 1000}`;
  return startText(FILE, new ScenarioClients(text).withOnly(command), client);
}

function listWrongPorts(text: string, { listened, observed }: Start): ClientPorts {
  const services = observed?.failed === undefined ? Object.entries(readFields(text).services ?? {}) : [];
  return new Map(
    services.flatMap(([name, { port, use }]) => {
      const [found = port] = listCommonPorts(listened?.get(name) ?? [], port);
      return use || found === port ? [] : [[name, found] as const];
    }),
  );
}

function explainOwnedPort(text: string, ports: ClientPorts): Obstacle | undefined {
  const [name, port] = findOwnedPort(text, ports) ?? [];
  if (name === undefined) return undefined;
  const [problem, advice] = [`${name} serves on port ${port}.`, [`Write port: ${JSON.stringify(port)}`]];
  return { status: EXIT.undecided, text, problem, field: ['services', name, 'port'], advice };
}

function continueStore(
  text: string,
  { warnings = [] }: Start,
  guess: (commands: readonly string[]) => Guesses,
): ExitStatus | Obstacle {
  const { services = {}, workload } = readFields(text);
  if (workload?.['adapter']) return finishAdapter(text, warnings);
  const all = Object.keys(services);
  const listening = all.filter((name) => services[name]?.port !== undefined);
  const candidates = listening.length > 0 ? listening : all;
  // Nodes have numbered names or several hosts, unlike a router or a coordinator.
  const numbered = candidates.filter((name) => /\d/.test(name) || (services[name]?.hosts ?? 1) > 1);
  const target = workload?.['target'] as string | string[] | undefined;
  const names = [target ?? (numbered.length > 0 ? numbered : candidates)].flat();
  const others = target ? [] : candidates.filter((name) => !names.includes(name));
  const draft: StoreDraft = {
    text,
    isEdited: true,
    guessRequests: () => guess(all.map((name) => services[name]?.command ?? '')),
    withPorts: (ports) => setPorts(text, ports),
  };
  const found = findWorkload(FILE, draft, { names, others, areNumbered: true, knowEachOther: true });
  const owned =
    found.kind === 'guessed' ? undefined : explainOwnedPort(addMissing(text, NO_WORKLOAD), found.ports);
  return owned ?? finishStore(draft, found, warnings);
}
