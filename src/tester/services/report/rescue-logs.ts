/**
 * Saves the logs of hosts if this process is interrupted. A simulation blocks the event loop, so no signal handler
 * could do that. The logs therefore go to a temporary folder line by line, and a shell waits for this process to die.
 */
import { spawn } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import { maskText } from '../../../base/os/secrets.ts';
import { nameServiceHosts } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { formatHostLogLine, toLogLines } from '../explain/host-log.ts';

/** `read` returns when this process has died. The reader of standard error may be gone by then. */
const RESCUE_SCRIPT = `trap '' PIPE; read _
mkdir -p -- "$2" && cp -R -- "$1/." "$2" && printf '\\ninterrupted; the logs of the hosts so far are in %s\\n' "$2" >&2
rm -rf -- "$1"`;

/** @param play must pass the events of its run to `onEvent` */
export function rescueLogs<Result>(
  scenario: Scenario,
  folder: string | undefined,
  play: (onEvent?: (event: RareEvent) => void) => Result,
): Result {
  const temporary =
    folder && scenario.system?.code && attempt(() => mkdtempSync(join(tmpdir(), 'orrery-logs-')));
  if (!temporary) return play();
  const names = nameServiceHosts(scenario.hosts);
  // In its own session, the shell does not get the Ctrl-C. Without a shell, the run just goes on.
  const shell = spawn('/bin/sh', ['-c', RESCUE_SCRIPT, 'sh', temporary, folder], {
    stdio: ['pipe', 'ignore', 'inherit'],
    detached: true,
  }).on('error', () => {});
  try {
    return play((event) => {
      for (const line of toLogLines(event, names.length))
        attempt(() =>
          appendFileSync(
            join(temporary, `${names[line.host - 1]}.log`),
            maskText(`${formatHostLogLine(line)}\n`),
          ),
        );
    });
  } finally {
    if (shell.pid !== undefined) shell.kill('SIGKILL');
    rmSync(temporary, { recursive: true, force: true });
  }
}
