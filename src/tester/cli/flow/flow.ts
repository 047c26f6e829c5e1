import { existsSync, lstatSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { formatCount } from '../../../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { quotePath } from '../../../base/os/quote.ts';
import { readTestcaseText } from '../../../base/os/read-text.ts';
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { explainSystemError } from '../../../base/os/system-error.ts';
import { badInput, badUsage, UserError } from '../../../base/os/user-error.ts';
import { err, out } from '../../../cli/output.ts';
import { readTestcase } from '../../../runner/open/parse/testcase.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { prepareTestcase } from '../../load.ts';
import type { ProcessPlan } from '../../plan/services.ts';
import { isUrl, readDescriptionFile } from '../../race/flow/find-description.ts';
import { type FoundOperations, findOperations, parseFound } from '../../race/flow/find-operations.ts';
import { explainFirstFailure } from '../../race/flow/first-failure.ts';
import { type GeneratedFlow, generateFlow } from '../../race/flow/generate-flow.ts';
import { CLIENT_COMMAND } from '../../race/flow/instrument.ts';
import { formatRoutesFile, ROUTES_FILE } from '../../race/flow/routes.ts';
import { formatMissed, formatScript } from '../../race/flow/script.ts';
import { SimulatedServer } from '../../race/flow/simulated-server.ts';
import { findSqliteGrant, type User } from '../../race/flow/step.ts';
import { isDenied } from '../../race/flow/try-operation.ts';
import { findServer } from '../../race/play/fetch.ts';
import { UntestableError } from '../../race/play/flow.ts';
import { readScenarioFile } from '../../scenario/read.ts';
import { withEnvFiles } from '../../services/load/env-files.ts';
import { listSecretParts } from '../../services/load/list-secrets.ts';
import { findGivenCommand, playGivenScript } from './given-script.ts';
import { markReplaceable, readReplaceable } from './replaceable.ts';
import { FLOW_COMMAND, FLOW_FILE, ScenarioClients } from './scenario-clients.ts';
import { setField } from './set-field.ts';

export interface FlowFlags {
  readonly openapi?: string | undefined;
  readonly from?: string | undefined;
  readonly url?: string | undefined;
  readonly account?: string | undefined;
  readonly seed?: number | undefined;
}

const MAX_LISTED = 10;
const PROGRESS_MS = 15_000;

/** Implements the `flow` command. */
export async function flow(file: string, flags: FlowFlags): Promise<ExitStatus> {
  const { isInterrupted, nextSteps } = await writeFlow(file, flags, {
    isReplaceable: flags.from !== undefined,
  });
  out.lines(nextSteps);
  return nextSteps.length > 0 && !isInterrupted ? EXIT.ok : EXIT.undecided;
}

export interface WrittenFlow extends FoundOperations {
  /** Of the operations that write. Without any, and without a script of the owner, no flow is written. */
  readonly reachedCount: number;
  readonly isInterrupted: boolean;
  readonly nextSteps: readonly string[];
}

export async function writeFlow(
  file: string,
  flags: FlowFlags,
  { isReplaceable } = { isReplaceable: false },
): Promise<WrittenFlow> {
  const folder = dirname(file);
  const path = join(folder, FLOW_FILE);
  const account = flags.account === undefined ? undefined : parseAccount(flags.account);
  const { from } = flags;
  const givenCommand = from === undefined ? undefined : findGivenCommand(from, folder);
  const replaced = readReplaceable(path);
  if (replaced === undefined && lstatSync(path, { throwIfNoEntry: false }))
    throw badInput(`${path} exists already; edit it, or remove it to have a new one written`);
  if (!existsSync(file)) throw badInput(`${file} does not exist; write it with ${applicationCommand()} init`);
  const text = readTestcaseText(file);
  const { services, build } = readTestcase(text, file, readScenarioFile);
  if (services === undefined)
    throw badInput(`${file} has no services; write a scenario with ${applicationCommand()} init`);
  const [written, clients] = [build(1), new ScenarioClients(text, givenCommand?.at(-1))];
  const isFile = (name: string): boolean => !isUrl(name) && (!name.startsWith('/') || existsSync(name));
  const named =
    flags.openapi !== undefined && isFile(flags.openapi)
      ? relative(folder, flags.openapi)
      : (flags.openapi ?? [written.raceSettings?.openapi].find((name) => name !== ROUTES_FILE));
  const earlierUrl = clients.findUrl() ?? replaced?.match(/^const BASE = '(.*)';$/m)?.[1];
  const url = chooseUrl(written, flags.url ?? (named && isUrl(named) ? named : earlierUrl));
  // A bad file is refused before anything starts.
  const given = await parseFound(
    named !== undefined && isFile(named) ? readDescriptionFile(folder, named) : undefined,
  );
  const testcase = prepareTestcase({ file, text: clients.withOnly(CLIENT_COMMAND) });
  const server = new SimulatedServer(testcase.build(flags.seed ?? testcase.seed), url, givenCommand);
  const controller = new AbortController();
  const { signal } = controller;
  const stop = (): void => {
    if (!signal.aborted) err.line('Interrupted. Saving the requests so far.');
    controller.abort();
  };
  try {
    const recorded = from === undefined ? [] : await runInMacrotask(() => playGivenScript(server, from));
    const plan = written.hosts[(findServer(written, url) ?? 0) - 1]?.process;
    const { description, source, routes } = await findOperations(server, {
      folder,
      subfolder: plan && 'cwd' in plan ? plan.cwd : undefined,
      served: named,
      given,
      // `race.openapi` does not limit the operations, since this command sets it.
      usesRoutes: flags.openapi === undefined,
    });
    const origin =
      routes === undefined
        ? source
        : `the running application${source === ROUTES_FILE ? '' : ` and of ${source}`}`;
    process.once('SIGINT', stop).on('SIGTERM', stop);
    if (source !== '')
      out.line(`Trying ${formatCount(description.operations.length, 'operation')} of ${origin}.`);
    out.lines(description.warnings.map((warning) => `  warning: ${sanitize(warning)}`));
    const generated = await generateFlow(server, description, {
      account,
      given: recorded,
      signal,
      onProgress: createProgress(),
    });
    const { lines, others } = explainFirstFailure(generated, url);
    out.lines(lines);
    const script = formatScript(server, generated.steps, generated.missed, mapSecretVariables(plan, folder));
    const envFile = script === generated.script ? undefined : plan?.envFile;
    if (envFile)
      out.line(`The flow reads secrets from variables, so its client needs envFile: [${envFile.join(', ')}]`);
    if (routes !== undefined) {
      write(join(folder, ROUTES_FILE), formatRoutesFile(routes), 'w');
      out.line(`Wrote ${join(folder, ROUTES_FILE)}, which lists the routes for race.`);
    }
    const nextSteps = save(
      file,
      { ...generated, script: isReplaceable || signal.aborted ? markReplaceable(script) : script },
      clients.withFlow(source, envFile),
      flags,
      others,
    );
    return {
      description,
      source,
      reachedCount: generated.reached.length,
      nextSteps,
      isInterrupted: signal.aborted,
    };
  } catch (error) {
    if (!(error instanceof UntestableError || error instanceof CustomProtocolError)) throw error;
    throw new UserError(EXIT.undecided, `the application does not run: ${error.message}`);
  } finally {
    process.off('SIGINT', stop).off('SIGTERM', stop);
    server.close();
  }
}

/** Returns the names of the variables in a service's `envFile` that hold secrets, by their values. */
function mapSecretVariables(plan: ProcessPlan | undefined, folder: string): ReadonlyMap<string, string> {
  const { env = {} } = plan ? withEnvFiles({ ...plan, env: {} }, folder) : {};
  return new Map(
    Object.entries(env).flatMap(([name, value]) =>
      listSecretParts(name, value).length > 0 ? [[value, name]] : [],
    ),
  );
}

function parseAccount(text: string): User {
  const [, login, password] = /^([^:]+):(.+)$/.exec(text) ?? [];
  if (login === undefined || password === undefined)
    throw badUsage('--account must be NAME:PASSWORD, such as admin@example.com:secret');
  return { name: 'admin', email: login, username: login, password };
}

/** By default, the last service with a port that no other waits for. */
function chooseUrl(scenario: Scenario, given: string | undefined): URL {
  const services = scenario.hosts.flatMap(({ process }) =>
    process && !process.role && !process.use ? [process] : [],
  );
  const listening = services.filter(({ port }) => port !== undefined);
  const plan = listening.findLast(({ service }) => listening.every(({ after }) => !after?.includes(service)));
  const text = given ?? `http://${plan?.service}:${plan?.port}`;
  if (text.startsWith('http://') && URL.canParse(text) && findServer(scenario, new URL(text)))
    return new URL('/', text);
  throw badInput(
    `${given === undefined ? 'no service has a port' : `${given} is no service of the scenario, and nothing is fetched from a real network`}; give --url http://SERVICE:PORT`,
  );
}

function createProgress(): (count: number) => void {
  let shownAt = performance.now();
  return (count) => {
    if (performance.now() - shownAt < PROGRESS_MS) return;
    shownAt = performance.now();
    err.line(`${formatCount(count, 'operation')} tried`);
  };
}

/**
 * Returns the lines that say what to do next.
 * @param scenario the new text of the scenario, if it is to change
 * @param listed the refusals that the first failure does not explain
 */
function save(
  file: string,
  { script, steps, reached, missed, firstFailure, hasLogin }: GeneratedFlow,
  scenario: string | undefined,
  flags: FlowFlags,
  listed: GeneratedFlow['missed'],
): readonly string[] {
  const path = join(dirname(file), FLOW_FILE);
  const share = `${reached.length} of ${reached.length + missed.size} operations that write`;
  const command = (name: string): string =>
    `${applicationCommand()} ${name}${file === 'orrery.yaml' ? '' : ` ${quotePath(file)}`}`;
  const isWritten = reached.length > 0 || flags.from !== undefined;
  const count = new Set(steps.flatMap((step) => (step.grant ? [] : [step.given ?? step]))).size;
  if (isWritten) write(path, script, readReplaceable(path) === undefined ? 'wx' : 'w');
  out.line(
    isWritten
      ? `Wrote ${path}, with ${formatCount(count, 'request')}.${reached.length + missed.size > 0 ? ` It reaches ${share}.` : ''}`
      : `No flow is written, since it would reach ${share}.`,
  );
  for (const { grant } of steps) if (grant) out.line(`  set-up       ${sanitize(grant.command)}`);
  const lines = formatMissed(listed);
  out.lines(
    [
      ...lines.slice(0, MAX_LISTED),
      ...(lines.length > MAX_LISTED ? [`and ${lines.length - MAX_LISTED} more`] : []),
    ].map((line) => `  not reached  ${line}`),
  );
  const removal = isWritten && readReplaceable(path) === undefined ? `rm ${quotePath(path)} && ` : '';
  const kept = (['openapi', 'url'] as const).map((name) =>
    flags[name] ? ` --${name} ${quotePath(flags[name])}` : '',
  );
  const [again, start] = [removal + command('flow') + kept.join(''), quotePath(flags.from ?? 'start.sh')];
  if (firstFailure !== undefined)
    out.lines([
      `Write a correct request for that first step into ${start}, after those that it needs. To go on from there:`,
      `  ${again} --from ${start}`,
    ]);
  else if (isWritten && missed.size > 0) out.line(`To have those tested too, add their requests to ${path}.`);
  if (!flags.account && !flags.from && hasLogin && firstFailure && isDenied(firstFailure))
    out.line(`If the set-up creates a user with more rights: ${again} --account NAME:PASSWORD`);
  if (!isWritten) return [];
  const grant = findSqliteGrant(steps);
  const ready = { command: grant?.ready };
  const withRole = grant && scenario && setField(scenario, ['services', grant.service], 'ready', ready);
  if (scenario !== undefined) write(file, withRole ?? scenario, 'w');
  if (grant !== undefined)
    out.line(
      withRole === undefined
        ? `For the set-up, give ${grant.service} the field ready: ${JSON.stringify(ready)}`
        : `The set-up is now the ready command of ${grant.service}.`,
    );
  return [
    scenario === undefined
      ? `Give a client of ${file} the command \`${FLOW_COMMAND}\`. Then:`
      : `${FLOW_FILE} is now the client of ${file}. Next:`,
    `  ${command('race')}`,
  ];
}

function write(path: string, text: string, flag: 'w' | 'wx'): void {
  explainSystemError(
    () => writeFileSync(path, text, { flag }),
    (reason) => `cannot write ${path}: ${reason}; run this where you may write`,
  );
}
