/** The application in its simulation, where each request can be tried after any others. */

import { must } from '../../base/lib/assert.ts';
import { removeTerminalCodes } from '../../base/lib/terminal-codes.ts';
import { maskText } from '../../base/os/secrets.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { formatLogLine } from '../../sim/trace/process-note.ts';
import type { ServicesCode } from '../../systems/services/services-code.ts';
import { fetchInSession, type Reply } from '../race/play/fetch.ts';
import { isFlowRequest, requireFlowPassed, toPlainScenario, UntestableError } from '../race/play/flow.ts';
import { Session } from '../race/play/session.ts';
import { findErrorLine } from '../run/error-line.ts';
import { dropSnapshots } from '../run/snapshots.ts';
import type { Sent, Server } from './draft.ts';
import { JWT_START, PAUSE_MS } from './script.ts';

/** The only client of the scenario. Runs with and without a script share their set-up. */
export const CLIENT_COMMAND =
  "sh -c 'if test -e /run/flow.mjs; then exec node /run/flow.mjs; fi; exec sleep 1000000'";
/** A process that dies within this time after a response has died of the request. */
const AFTERMATH_MS = 5;

export class SimulatedServer implements Server {
  readonly url: URL;
  readonly mailUrl: URL | undefined;
  readonly #scenario: Scenario;
  #session: Session | undefined;
  #played: string[] = [];

  constructor(scenario: Scenario, url: URL) {
    const mail = scenario.hosts.find(({ process }) => process?.use === 'smtp')?.process;
    this.#scenario = toPlainScenario(scenario);
    this.url = url;
    this.mailUrl = mail && new URL(`http://${mail.service}`);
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

  send(earlier: readonly Sent[], request: Sent): Reply {
    if (this.#played.some((bytes, index) => earlier[index]?.bytes !== bytes)) this.#leave();
    this.#session ??= this.#start();
    for (const step of earlier.slice(this.#played.length)) this.#play(this.#session, step);
    this.#session.saveSnapshot();
    return this.#play(this.#session, request);
  }

  runScript(script: string): ReturnType<Server['runScript']> {
    this.#leave();
    const session = new Session(withScript(this.#scenario, script), 'brief');
    try {
      session.playUntil(() => session.isOver);
      requireFlowPassed(session);
      return undefined;
    } catch (error) {
      if (!(error instanceof UntestableError)) throw error;
      const results = session.exchanges.flatMap((live) =>
        isFlowRequest(session.scenario, live) ? [live.exchange.result] : [],
      );
      if (results.length === 0) throw error;
      return {
        position: results.filter((result) => result && !result.error).length,
        reason: results.at(-1)?.error ? `${results.at(-1)?.summary} when the script runs` : error.message,
      };
    } finally {
      session.close();
    }
  }

  close(): void {
    this.#leave();
    dropSnapshots(this.#scenario);
  }

  #start(): Session {
    const session = new Session(this.#scenario, 'brief');
    const client = session.world.host(
      this.#scenario.hosts.find(({ process }) => process?.role === 'client')?.number ?? 0,
    );
    this.#session = session;
    session.playUntil(() => client.node !== undefined || session.isOver);
    if (client.node === undefined) requireFlowPassed(session);
    return session;
  }

  #play(session: Session, { bytes, isMailbox }: Sent): Reply {
    const [exitCount, eventCount] = [session.exits.length, session.rareEvents.length];
    if (isMailbox) session.play(PAUSE_MS);
    const reply = fetchInSession(session, (isMailbox && this.mailUrl) || this.url, bytes);
    session.play(reply.body.includes(JWT_START) && !isMailbox ? PAUSE_MS : AFTERMATH_MS);
    this.#played.push(bytes);
    const hasDied = session.exits
      .slice(exitCount)
      .some(({ host }) => session.world.host(host).node?.exitStatus !== 0);
    if (!hasDied && reply.status < 500) return reply;
    // The output says more than the response.
    const output = session.rareEvents
      .slice(eventCount)
      .flatMap((event) => (event.kind === 'noted' ? (formatLogLine(event.note) ?? []) : []));
    const reason = maskText(findErrorLine(removeTerminalCodes(output.join('\n'))) ?? reply.body);
    return hasDied ? { ...reply, status: 0, body: `a service dies: ${reason}` } : { ...reply, body: reason };
  }

  #leave(): void {
    this.#session?.close();
    this.#session = undefined;
    this.#played = [];
  }
}

function withScript(scenario: Scenario, script: string): Scenario {
  const protocol = must(scenario.protocol, 'protocol');
  const code = protocol.program as ServicesCode;
  const program: ServicesCode = {
    ...code,
    resolvePlan(written) {
      const plan = code.resolvePlan(written);
      return plan.command === CLIENT_COMMAND
        ? { ...plan, runFiles: { ...plan.runFiles, '/run/flow.mjs': script } }
        : plan;
    },
  };
  return { ...scenario, protocol: { ...protocol, program } };
}
