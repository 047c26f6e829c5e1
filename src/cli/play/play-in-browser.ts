import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import { formatScenario } from '../../runner/open/parse/format-scenario.ts';
import { serveFile } from '../../runner/report/pages/static-folder.ts';
import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { PLAIN } from '../../runner/report/terminal/paint.ts';
import { formatVariationFlags, isVaried } from '../../runner/run/variation.ts';
import { isForLoopback, NO_CHANGES, RunRoutes, reply } from '../../tester/cli/play/run-routes.ts';
import { withFinding } from '../../tester/cli/race/with-finding.ts';
import { toRecording } from '../../tester/race/finding-scenario.ts';
import { describeServicesRun } from '../../tester/services/report/describe-services-run.ts';
import { type OpenedRun, openRun, type RunTarget } from '../open-run.ts';
import { out, warn } from '../output.ts';
import { parseSeed } from '../parse-number.ts';
import { formatFragment } from './link.ts';
import { SessionRoute } from './session-route.ts';
import { findOrBuildSite } from './site.ts';
import { waitForStopSignal } from './stop-signals.ts';

export interface PlayOptions extends Omit<RunTarget, 'target'> {
  /** A run's output folder, or a testcase file. If `undefined`, the player opens an example. */
  readonly target: string | undefined;
  /** Faults to add to the run, as entries of the scenario's `faults`. */
  readonly changes: readonly ScenarioChange[];
  /** 0 picks any free port. */
  readonly port: number;
}

/**
 * Implements the `play` command: serves the browser player on loopback until SIGINT or SIGTERM. Most runs are
 * passed in the URL fragment and simulated in the browser. Those that need Node are simulated here.
 * @throws UserError, ScenarioError
 */
export async function playInBrowser({
  target,
  seed,
  changes,
  port,
  ...flags
}: PlayOptions): Promise<ExitStatus> {
  const run = target === undefined ? undefined : openRun(target, seed, warn, flags);
  const serveRun = (routes: RunRoutes | SessionRoute | undefined): Promise<ExitStatus> =>
    serve(createRequestHandler(run, changes, routes), choosePagePath(run, changes), port);
  if (run?.scenario.race === undefined)
    return serveRun(run && needsNodeJs(run) ? new RunRoutes(run, changes) : run && new SessionRoute(run));
  if (changes.length > 0) throw badUsage(NO_CHANGES);
  return withFinding(run, { name: 'play', paint: PLAIN }, ({ finding, record }) =>
    serveRun(
      new RunRoutes(
        run,
        [],
        describeServicesRun(toRecording(run.scenario, finding, record), run.file, record),
      ),
    ),
  );
}

async function serve(handler: RequestListener, pagePath: string, port: number): Promise<ExitStatus> {
  const server = createServer(handler);
  const stopped = waitForStopSignal();
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject).listen(port, '127.0.0.1', resolve);
  }).catch((error: unknown) => {
    if (!isSystemError(error)) throw error;
    throw badInput(`port ${port}: ${describeSystemError(error)}; choose another one with --port`);
  });
  const { port: actualPort } = server.address() as AddressInfo;
  out.line(`http://127.0.0.1:${actualPort}/${pagePath}`);
  out.line('Ctrl-C stops it');
  await stopped;
  server.closeAllConnections();
  server.close();
  return EXIT.ok;
}

/** Serves the address of the run, the routes that simulate it, and the player's static files. */
function createRequestHandler(
  run: OpenedRun | undefined,
  changes: readonly ScenarioChange[],
  routes: RunRoutes | SessionRoute | undefined,
): RequestListener {
  const siteFolder = findOrBuildSite();
  return (request, response) => {
    const [path, query] = (request.url ?? '').split('?');
    if (run !== undefined && path === '/served-run.json' && isForLoopback(request)) {
      const seed = new URLSearchParams(query).get('seed');
      const page = attempt(() =>
        seed === null ? choosePagePath(run, changes) : choosePagePath(withSeed(run, parseSeed(seed)), []),
      );
      return reply(response, 200, 'application/json', JSON.stringify(page ?? null));
    }
    if (routes?.handle(request, response)) return;
    void serveFile(siteFolder, request, response).then((isServed) => {
      if (!isServed) response.writeHead(404, { 'content-type': 'text/plain' }).end('not found\n');
    });
  };
}

function withSeed({ saved: _, ...run }: OpenedRun, seed: number): OpenedRun {
  return { ...run, scenario: run.testcase.build(seed) };
}

function choosePagePath(run: OpenedRun | undefined, changes: readonly ScenarioChange[]): string {
  if (run === undefined) return '';
  return needsNodeJs(run) ? 'recorded.html' : formatRunFragment(run, changes);
}

/** Whether the run uses services or external programs (`speaks`), which a browser cannot simulate. */
function needsNodeJs({ scenario: { protocol, system } }: OpenedRun): boolean {
  return system !== undefined || protocol?.speaks !== undefined;
}

function formatRunFragment(
  { file, loss, set, protocol, name, scenario, saved }: OpenedRun,
  changes: readonly object[],
): string {
  // The page cannot apply `--loss` and `--set`.
  const isAsWritten = !isVaried({ loss, set });
  const flags = formatVariationFlags({ loss, set, protocol }).join(' ');
  return formatFragment({
    ...(isAsWritten
      ? { file: name + extname(file), text: readTestcaseText(file) }
      : { file: `${name}.yaml`, text: formatScenario(scenario), flags }),
    protocol,
    seed: scenario.seed,
    // Changes alter the digest, so there is nothing to compare.
    digest: changes.length === 0 ? saved?.digest : undefined,
    changes,
  });
}
