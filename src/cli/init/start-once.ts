import { EXIT, EXIT_BY_VERDICT, type ExitStatus } from '../../base/os/exit-status.ts';
import { isUserError, runGuarded } from '../../runner/open/internal-error.ts';
import { loadTestcase } from '../../runner/open/load.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import { runTestcase } from '../../runner/open/run-testcase.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { formatLogLine } from '../../sim/trace/process-note.ts';
import type { FirstClient } from '../../systems/compose/format.ts';
import { err, out } from '../output.ts';

const LAST_LINES = 10;

/** Runs a new scenario without writing files, and prints what its services do. */
export async function startOnce(file: string, client: FirstClient | undefined): Promise<ExitStatus> {
  try {
    const testcase = loadTestcase(file);
    const scenario = testcase.build(testcase.seed);
    const outputs = new Map<string, string[]>();
    // The client prints the status of the response, or what curl has to say.
    let response: string | undefined;
    const onRareEvent = (event: RareEvent): void => {
      if (event.kind !== 'noted' || event.node === undefined) return;
      const { service = '', port } = scenario.hosts[event.node - 1]?.process ?? {};
      const { note } = event;
      if (note.kind === 'ready')
        out.line(`  ${service} is ready${port === undefined ? '' : `, on port ${port}`}`);
      if (note.kind === 'warned' || note.kind === 'not-simulated') out.line(`  warning: ${note.text}`);
      if (note.kind === 'said' && service === client?.name) response ??= note.text.trimEnd();
      const line = formatLogLine(note);
      if (line !== undefined)
        outputs.set(service, [...(outputs.get(service) ?? []), line.trimEnd()].slice(-LAST_LINES));
    };
    const { verdict } = await runGuarded(formatRunCommand(file, testcase.seed), () =>
      runTestcase({ testcase, scenario, folder: undefined, onRareEvent }),
    );
    if (client === undefined) return EXIT_BY_VERDICT[verdict];
    response ??= 'no response';
    out.line(`  GET ${client.url}: ${response}`);
    if (/^[1-4]\d\d$/.test(response)) return EXIT_BY_VERDICT[verdict];
    const lastLines = outputs.get(client.after) ?? [];
    if (lastLines.length > 0)
      out.lines([`  The last output of ${client.after}:`, ...lastLines.map((line) => `    ${line}`)]);
    return EXIT.failed;
  } catch (error) {
    if (!isUserError(error)) throw error;
    err.line(error.message);
    return EXIT.badInput;
  }
}
