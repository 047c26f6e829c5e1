/** The application in its simulation, where each request can be tried after any others. */

import { findLastError } from '../../../base/lib/error-cause.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { formatLogLine } from '../../../sim/trace/process-note.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { fetchInSession, findServer, formatRequest, type Reply } from '../play/fetch.ts';
import {
  isFlowRequest,
  listOutput,
  requireFlowPassed,
  toPlainScenario,
  UntestableError,
} from '../play/flow.ts';
import { findHeader, parseMessage } from '../play/http-message.ts';
import { Session } from '../play/session.ts';
import { describeLastError, followStatements, isFutile } from './databases.ts';
import type { Sent, Server } from './draft.ts';
import { applyGrant, listGrants } from './grants.ts';
import { REPORT_MARK, ROUTES_PATH, type Route } from './hook/report.ts';
import { readReports, withHook, withReadyCommand, withScript } from './instrument.ts';
import { RECORDING_MARK, RECORDING_URL, type Recording } from './recorder.ts';
import { formatRecordingScript, JWT_START, MAX_RETRY_SECONDS, PAUSE_MS } from './script.ts';
import { SqliteWatch } from './sqlite.ts';
import { findSqliteGrant, type Grant, type ObservedReply, type User } from './step.ts';

/** A process that dies within this time after a response has died of the request. */
const AFTERMATH_MS = 5;
const MAX_GIVEN_SECONDS = 300;

export class SimulatedServer implements Server {
  readonly url: URL;
  readonly mailUrl: URL | undefined;
  readonly givenCommand: readonly string[] | undefined;
  readonly #scenario: Scenario;
  readonly #client: number;
  /** How many requests the owner's script sends. */
  #givenCount = 0;
  #session: Session | undefined;
  #played: string[] = [];
  /** Those of the session, by host. */
  readonly #watches = new Map<number, SqliteWatch>();

  constructor(scenario: Scenario, url: URL, givenCommand?: readonly string[]) {
    const mail = scenario.hosts.find(({ process }) => process?.use === 'smtp')?.process;
    const hooked = withHook(toPlainScenario(scenario));
    this.#scenario = givenCommand ? withScript(hooked, formatRecordingScript(url, givenCommand)) : hooked;
    this.#client = scenario.hosts.find(({ process }) => process?.role === 'client')?.number ?? 0;
    this.givenCommand = givenCommand;
    this.url = url;
    this.mailUrl = mail && new URL(`http://${mail.service}`);
  }

  serves(url: URL): boolean {
    return (
      url.port === this.url.port && findServer(this.#scenario, url) === findServer(this.#scenario, this.url)
    );
  }

  readRecording(): Recording {
    const session = this.#reach([]);
    this.#givenCount = session.exchanges.filter((live) => isFlowRequest(session.scenario, live)).length;
    const { body } = fetchInSession(session, RECORDING_URL, undefined, this.#client);
    this.#leave();
    return JSON.parse(body);
  }

  /** Returns the replies to GETs of these paths, one by one, from an application that has just started. */
  *browse(paths: readonly string[]): Generator<readonly [URL, Reply]> {
    let reply: Reply | undefined;
    try {
      for (const url of paths.map((path) => new URL(path, this.url))) {
        // Too many wrong paths may be refused.
        if (reply === undefined || reply.status === 0 || reply.status === 429) this.#leave();
        this.#session ??= this.#start();
        reply = fetchInSession(this.#session, url);
        yield [url, reply];
      }
    } finally {
      this.#leave();
    }
  }

  /** Returns none if the framework is unknown. */
  listRoutes(): readonly Route[] {
    const { reports = [] } = this.send([], { bytes: formatRequest(`GET ${ROUTES_PATH}`, this.url.host) });
    this.#leave();
    return reports.flatMap((report) => (report.kind === 'routes' ? report.routes : []));
  }

  send(earlier: readonly Sent[], request: Sent): ObservedReply {
    const session = this.#reach(earlier);
    const [exitCount, eventCount] = [session.exits.length, session.rareEvents.length];
    const statements = followStatements(session);
    const watches = [...this.#watches.values()];
    for (const { writes } of watches) writes.length = 0;
    const reply = this.#play(session, request);
    const hasDied = session.exits
      .slice(exitCount)
      .some(({ host }) => session.world.host(host).node?.exitStatus !== 0);
    const lines = listOutput(session, eventCount);
    const error = describeLastError(session, statements);
    if (error !== undefined) this.#leave();
    const cause = error ?? findLastError(lines.filter((line) => !line.includes(REPORT_MARK)));
    return {
      ...reply,
      reports: readReports(lines),
      isFutile: isFutile(
        statements,
        watches.flatMap(({ writes }) => writes),
      ),
      ...(hasDied ? { status: 0, cause: `a service dies: ${cause ?? reply.body}` } : { cause }),
    };
  }

  listGrants(earlier: readonly Sent[], user: User): readonly Grant[] {
    const grants = listGrants(this.#reach(earlier), user, this.#watches);
    this.#leave();
    return grants;
  }

  runScript(script: string, steps: readonly Sent[]): ReturnType<Server['runScript']> {
    this.#leave();
    const grant = findSqliteGrant(steps);
    const scenario = grant ? withReadyCommand(this.#scenario, grant.service, grant.ready) : this.#scenario;
    using session = new Session(withScript(scenario, script), 'brief');
    try {
      session.playUntil(() => session.isOver);
      requireFlowPassed(session);
      return undefined;
    } catch (error) {
      if (
        grant !== undefined &&
        session.world.hosting.startup?.readyTick === undefined &&
        (error instanceof CustomProtocolError || error instanceof UntestableError)
      ) {
        const reason = `the trigger that gives a role cannot be created when ${grant.service} starts`;
        return { position: steps.findIndex((step) => step.grant === grant), isRefused: false, reason };
      }
      if (!(error instanceof UntestableError)) throw error;
      const results = session.exchanges
        .flatMap((live) => (isFlowRequest(session.scenario, live) ? [live.exchange.result] : []))
        .slice(this.#givenCount);
      if (results.length === 0) throw error;
      return {
        position: results.filter((result) => result && !result.error).length,
        isRefused: results.at(-1)?.error !== undefined,
        reason: results.at(-1)?.error ? `${results.at(-1)?.summary} when the script runs` : error.message,
      };
    }
  }

  close(): void {
    this.#leave();
    dropSnapshots(this.#scenario);
  }

  #start(): Session {
    const session = new Session(this.#scenario, 'brief');
    const client = session.world.host(this.#client);
    this.#session = session;
    session.playUntil(() => client.node !== undefined || session.isOver);
    if (client.node === undefined) requireFlowPassed(session);
    for (const { number, process: plan } of this.#scenario.hosts)
      if (plan?.command !== undefined && plan.role === undefined) {
        const watch = new SqliteWatch();
        this.#watches.set(number, watch);
        session.fileWatches.set(number, watch);
      }
    if (this.givenCommand) this.#awaitRecording(session);
    return session;
  }

  #awaitRecording(session: Session): void {
    let [seen, isRecorded] = [0, false];
    const hasEnded = (): boolean => {
      isRecorded ||= session.rareEvents
        .slice(seen)
        .some((event) => event.kind === 'noted' && formatLogLine(event.note)?.includes(RECORDING_MARK));
      seen = session.rareEvents.length;
      return isRecorded || session.isOver;
    };
    session.playUntil(hasEnded, MAX_GIVEN_SECONDS * 1000);
    if (session.isOver) requireFlowPassed(session);
    if (!isRecorded)
      throw badInput(
        `${this.givenCommand?.at(-1)} does not end within ${MAX_GIVEN_SECONDS} s of simulated time; let it exit after its requests`,
      );
    session.play(PAUSE_MS);
  }

  #reach(earlier: readonly Sent[]): Session {
    if (this.#played.some((bytes, index) => earlier[index]?.bytes !== bytes)) this.#leave();
    this.#session ??= this.#start();
    for (const step of earlier.slice(this.#played.length)) this.#play(this.#session, step);
    this.#session.saveSnapshot();
    return this.#session;
  }

  #play(session: Session, { bytes, isMailbox, grant, given, ignoresRetryAfter }: Sent): Reply {
    this.#played.push(ignoresRetryAfter ? '' : bytes);
    if (given) return { ...parseMessage(''), status: given.status };
    if (grant) return { ...parseMessage(''), status: applyGrant(session, grant) ? 200 : 400 };
    if (isMailbox) session.play(PAUSE_MS);
    let reply = fetchInSession(session, (isMailbox && this.mailUrl) || this.url, bytes);
    const seconds = Number(findHeader(reply.headers, /^retry-after$/));
    if (reply.status === 429 && seconds <= MAX_RETRY_SECONDS && !ignoresRetryAfter) {
      session.play(Math.ceil(seconds * 1000) + PAUSE_MS);
      reply = fetchInSession(session, this.url, bytes);
    }
    session.play(reply.body.includes(JWT_START) && !isMailbox ? PAUSE_MS : AFTERMATH_MS);
    return reply;
  }

  #leave(): void {
    this.#session?.close();
    this.#session = undefined;
    this.#played = [];
  }
}
