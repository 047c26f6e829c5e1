import { catchError } from '../../../base/lib/attempt.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { isUserError } from '../../../runner/open/internal-error.ts';
import { judge } from '../../../runner/run/judge.ts';
import { simulate } from '../../../runner/run/simulate.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { AnyNote } from '../../../sim/trace/kinds.ts';
import { formatLogLine } from '../../../sim/trace/process-note.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import type { DraftedScenario } from '../../init/entry.ts';
import type { ObservedStart } from '../../init/observed-start.ts';
import { prepareTestcase } from '../../load.ts';
import { lastLines } from '../../services/native/program-runner.ts';
import { formatExitStack } from '../explain/print-stacks.ts';
import { StartWatch } from './start-watch.ts';

export interface Start {
  readonly status: ExitStatus;
  /** What the services did. */
  readonly lines: readonly string[];
  /** Those of `lines` that warn of a service. */
  readonly warnings?: readonly string[];
  readonly error?: string | undefined;
  /** Whether the set-up has ended, and the nodes have listened. */
  readonly isUp?: boolean;
  /** The service or client that is in the way. */
  readonly blamed?: string | undefined;
  /** The ports of each host of each service. */
  readonly listened?: ReadonlyMap<string, readonly (readonly number[])[]>;
  /** Absent if nothing ran. */
  readonly observed?: ObservedStart;
}

/** With these statuses, Django, Rails and others refuse a request for a host that is not on their list. */
const HOST_REFUSALS = [400, 403];
const EXIT_BY_MET = { yes: EXIT.ok, no: EXIT.failed, undecided: EXIT.undecided };

/** Runs a draft as if it were in `file`. It writes and prints nothing. */
export function startDraft(file: string, { text, probeText, client }: DraftedScenario): Start {
  const start = startText(file, text, client);
  const { observed } = start;
  if (observed === undefined || !HOST_REFUSALS.includes(observed.statuses[0] ?? 0)) return start;
  const statuses = startText(file, probeText, client).observed?.statuses ?? [];
  return { ...start, observed: { ...observed, statuses } };
}

/** @param client is absent if the scenario's client sends no request */
export function startText(file: string, text: string, client?: DraftedScenario['client']): Start {
  try {
    const { build, seed } = prepareTestcase({ file, text });
    const startup = { timeFrom: 'ready', endsWithClients: true, awaitsStatements: true } as const;
    return play(file, { ...build(seed), startup }, client);
  } catch (error) {
    if (!isUserError(error) || error instanceof TracerError) throw error;
    return { status: EXIT.badInput, lines: [], error: error.message };
  }
}

function play(file: string, scenario: Scenario, client?: DraftedScenario['client']): Start {
  const plans = scenario.hosts.flatMap(({ process }) => process ?? []);
  const clientName = plans.find(({ role }) => role === 'client')?.service ?? '';
  const watch = new StartWatch(scenario);
  const events: RareEvent[] = [];
  const onRareEvent = (event: RareEvent): void => void events.push(event);
  const error = catchError(
    CustomProtocolError,
    () => void simulate(scenario, { sockets: watch, onRareEvent }),
  );
  const notes = events.flatMap((event) =>
    event.kind === 'noted' && event.node !== undefined
      ? [
          {
            service: watch.getService(event.node),
            port: scenario.hosts[event.node - 1]?.process?.port,
            note: event.note,
          },
        ]
      : [],
  );
  const lines = notes.flatMap(({ service, port, note }) => {
    if (note.kind === 'ready' && !watch.ports.has(service)) return `${service} has run, without listening`;
    if (note.kind === 'ready') return `${service} is ready${port === undefined ? '' : `, on port ${port}`}`;
    return client === undefined && service === clientName ? [] : listWarnings(note);
  });
  const listOutput = (name: string): readonly string[] =>
    notes.flatMap(({ service, note }) => (service === name ? (formatLogLine(note)?.trimEnd() ?? []) : []));
  let status: ExitStatus = EXIT.badInput;
  // The client prints the statuses of its responses, or what curl has to say.
  const [printed = 'no response'] = listOutput(clientName);
  const statuses = printed.match(/\d{3}/gy) ?? [];
  const started = events.flatMap((event) =>
    event.kind === 'host-started' ? [watch.getService(event.node ?? 0)] : [],
  );
  // A node that prints its usage and exits with 0 looks like a job, but a job has one host, and runs beside servers.
  const silent = plans.find(({ service, port }) => {
    const hosts = port && started.includes(service) ? watch.listPorts(service) : [];
    return hosts.some(({ length }) => length === 0) && (hosts.length > 1 || watch.ports.size === 0);
  })?.service;
  const isUp = started.includes(clientName) && silent === undefined;
  const exited = notes.find(
    ({ service, note }) => note.kind === 'process-threw' && service !== clientName,
  )?.service;
  if (error === undefined && client === undefined && exited === undefined && isUp) status = EXIT.ok;
  if (error === undefined && client !== undefined) {
    const [response = printed] = statuses;
    lines.push(`GET ${client.url}: ${response}`);
    status = /^[1-4]\d\d$/.test(response) ? EXIT_BY_MET[judge(scenario, events).met] : EXIT.failed;
  }
  const failed = error?.facts.origin && watch.getService(error.facts.origin.host);
  const count = (name: string): number =>
    notes.filter(({ service, note }) => service === name && note.kind === 'ready').length;
  const unready = started.includes(clientName)
    ? undefined
    : started.find((name) => count(name) < watch.listPorts(name).length);
  const culprit =
    (failed === clientName ? undefined : failed) ?? exited ?? silent ?? unready ?? client?.after;
  const blamed = status === EXIT.ok ? undefined : culprit;
  // The error quotes only standard error, and many loggers write to standard output.
  const output = lastLines(listOutput(blamed ?? '').join('\n'))
    .split('\n')
    .filter((line) => line !== '' && !error?.message.includes(line));
  if (output.length > 0) lines.push(`The last output of ${blamed}:`, ...output.map((line) => `  ${line}`));
  if (error) lines.push(...formatExitStack(file, scenario, error).map((line) => line.slice(2)));
  const observed = {
    hasSucceeded: status === EXIT.ok,
    statuses: statuses.map(Number),
    ports: new Map(started.map((service) => [service, watch.ports.get(service) ?? []])),
    failed,
    outputs: new Map(started.map((service) => [service, listOutput(service).join('\n')])),
    unknownNames: [...watch.unknownNames],
    connections: watch.listConnections(),
  };
  const warnings = notes.flatMap(({ service, note }) => (service === clientName ? [] : listWarnings(note)));
  const listened = new Map(plans.map(({ service }) => [service, watch.listPorts(service)]));
  return { status, lines, warnings, isUp, blamed, listened, error: error?.message, observed };
}

function listWarnings(note: AnyNote): readonly string[] {
  return note.kind === 'warned' || note.kind === 'not-simulated' ? [`warning: ${note.text}`] : [];
}
