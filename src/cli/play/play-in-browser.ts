import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { serveFile } from '../../base/os/static-folder.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import { formatScenario } from '../../runner/open/parse/format-scenario.ts';
import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { formatVariationFlags, isVaried } from '../../runner/run/variation.ts';
import type { OpenedRun } from '../open-run.ts';
import { out } from '../output.ts';
import { parseSeed } from '../parse-number.ts';
import { isForLoopback, type Routes, reply } from './http.ts';
import { formatFragment } from './link.ts';
import { SessionRoute } from './session-route.ts';
import { findOrBuildSite } from './site.ts';
import { waitForStopSignal } from './stop-signals.ts';

export interface PlayOptions {
  /** Faults to add to the run, as entries of the scenario's `faults`. */
  readonly changes: readonly ScenarioChange[];
  /** 0 picks any free port. */
  readonly port: number;
}

/**
 * Implements the `play` command: serves the browser player on loopback until SIGINT or SIGTERM. The run is passed in the
 * URL fragment and simulated in the browser, unless it has code of the user's. Without a run, the player opens an example.
 * @throws UserError, ScenarioError
 */
export function playInBrowser(run: OpenedRun | undefined, options: PlayOptions): Promise<ExitStatus> {
  return servePage(run && { run, routes: new SessionRoute(run), formatPath: formatRunFragment }, options);
}

export interface ServedRun {
  readonly run: OpenedRun;
  readonly routes: Routes;
  /** Returns the address of its page, after the first slash. */
  readonly formatPath: (run: OpenedRun, changes: readonly ScenarioChange[]) => string;
}

export async function servePage(
  served: ServedRun | undefined,
  { changes, port }: PlayOptions,
): Promise<ExitStatus> {
  const server = createServer(createRequestHandler(served, changes));
  const pagePath = served?.formatPath(served.run, changes) ?? '';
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
  served: ServedRun | undefined,
  changes: readonly ScenarioChange[],
): RequestListener {
  const siteFolder = findOrBuildSite();
  return (request, response) => {
    const [path, query] = (request.url ?? '').split('?');
    if (served !== undefined && path === '/served-run.json' && isForLoopback(request)) {
      const { run, formatPath } = served;
      const seed = new URLSearchParams(query).get('seed');
      const page = attempt(() =>
        seed === null ? formatPath(run, changes) : formatPath(withSeed(run, parseSeed(seed)), []),
      );
      return reply(response, 200, 'application/json', JSON.stringify(page ?? null));
    }
    if (served?.routes.handle(request, response)) return;
    void serveFile(siteFolder, request, response).then((isServed) => {
      if (!isServed) response.writeHead(404, { 'content-type': 'text/plain' }).end('not found\n');
    });
  };
}

function withSeed({ saved: _, ...run }: OpenedRun, seed: number): OpenedRun {
  return { ...run, scenario: run.testcase.build(seed) };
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
