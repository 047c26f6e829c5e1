import type { IncomingMessage, ServerResponse } from 'node:http';
import { text as readText } from 'node:stream/consumers';
import type { ExitStatus } from '../../../base/os/exit-status.ts';
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import type { OpenedRun } from '../../../cli/open-run.ts';
import { isFromThisPage, type Routes, reply } from '../../../cli/play/http.ts';
import { parseChanges } from '../../../cli/play/parse-changes.ts';
import { type PlayOptions, servePage } from '../../../cli/play/play-in-browser.ts';
import { runKillably } from '../../../cli/play/stop-signals.ts';
import { recordRun } from '../../../runner/explain/recording.ts';
import { isUserError } from '../../../runner/open/internal-error.ts';
import { formatScenario } from '../../../runner/open/parse/format-scenario.ts';
import type { ScenarioChange } from '../../../runner/report/recording/change.ts';
import { changeScenario } from '../../../runner/report/recording/change-scenario.ts';
import { describeRecording } from '../../../runner/report/recording/describe-recording.ts';
import { formatRecordedRun } from '../../../runner/report/recording/recorded-run.ts';
import { playRun } from '../../../runner/run/judge-run.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findScripts } from '../../plan/scenario.ts';
import type { ServicesRun } from '../../services/recording/services-run.ts';
import { describeServicesRun, recordServices } from '../../services/report/describe-services-run.ts';

export const NO_CHANGES = 'a finding of race runs without faults; edit race.schedule in its scenario instead';

/** Implements `play` for programs. */
export function playRecorded(
  run: OpenedRun,
  options: PlayOptions,
  finding?: ServicesRun,
): Promise<ExitStatus> {
  const routes = new RunRoutes(run, options.changes, finding);
  return servePage({ run, routes, formatPath: () => 'recorded.html' }, options);
}

/**
 * HTTP routes of `play` for testcases that the browser cannot simulate, because they use services or external
 * programs. `GET /about.json` describes the testcase; `POST /run` simulates it here, and returns the recorded
 * run.
 */
class RunRoutes implements Routes {
  readonly #run: OpenedRun;
  /** The faults that the user has added on the command line. The page starts with them. */
  readonly #changes: readonly ScenarioChange[];
  /** The run of a finding of `race`, which the scenario alone does not give. */
  readonly #finding: ServicesRun | undefined;
  #played: Scenario | undefined;

  constructor(run: OpenedRun, changes: readonly ScenarioChange[], finding?: ServicesRun) {
    this.#finding = finding;
    this.#run = run;
    this.#changes = changes;
  }

  handle(request: IncomingMessage, response: ServerResponse): boolean {
    if (request.method === 'GET' && request.url === '/about.json') {
      const { name, scenario } = this.#run;
      const about = { name, changes: this.#changes, runsServices: scenario.system !== undefined };
      reply(response, 200, 'application/json', JSON.stringify(about));
      return true;
    }
    if (request.method !== 'POST' || request.url !== '/run') return false;
    if (isFromThisPage(request)) void this.#runAndReply(request, response);
    else reply(response, 403, 'text/plain', 'only the page of this server may run the testcase');
    return true;
  }

  async #runAndReply(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const changes = parseChanges(await readText(request));
      if (this.#finding && changes.length > 0) return reply(response, 422, 'text/plain', NO_CHANGES);
      if (this.#finding) return reply(response, 200, 'application/json', JSON.stringify(this.#finding));
      const { scenario } = this.#run;
      const change = (): Scenario => {
        if (changes.length === 0) return scenario;
        this.#played ??= findScripts(scenario) ? playRun(scenario).scenario : scenario;
        return changeScenario(this.#played, changes);
      };
      // Services cannot be simulated from inside a promise callback.
      const json = await runInMacrotask(() => runKillably(() => recordAsJson(change(), this.#run.file)));
      reply(response, 200, 'application/json', json);
    } catch (error) {
      if (isUserError(error)) reply(response, 422, 'text/plain', error.message);
      else reply(response, 500, 'text/plain', error instanceof Error ? `${error.stack}` : String(error));
    }
  }
}

function recordAsJson(scenario: Scenario, file: string): string {
  if (scenario.system === undefined)
    return formatRecordedRun(describeRecording(recordRun(scenario), formatScenario(scenario)));
  const { recording, traffic } = recordServices(scenario);
  return JSON.stringify(describeServicesRun(recording, file, { traffic }));
}
