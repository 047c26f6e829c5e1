import type { Application } from '../draft.ts';
import type { Folder } from '../folder.ts';
import { BUILD_COMMAND } from '../shell-line.ts';
import { guessRequests } from './guess-requests.ts';
import { CLIENT, describesStore, LAUNCH, listCodeSections, readReadme } from './readme.ts';

/** What is known of a store that nothing starts. */
export interface StoreOutline {
  /** Its `services`, with the lines to fill in. */
  readonly text: string;
  /** The likeliest `workload`. */
  readonly requests: object;
}

const MAX_QUOTED_LINES = 6;

/** Returns undefined unless the README describes a replicated store. */
export function outlineStore(project: Folder, tried: readonly Application[] = []): StoreOutline | undefined {
  const readme = readReadme(project);
  if (!describesStore(readme)) return undefined;
  const starts = listCodeSections(readme)
    .flat()
    .filter(
      (line) => LAUNCH.test(line) && line.includes(' ') && !CLIENT.test(line) && !BUILD_COMMAND.test(line),
    );
  const lines = [
    '# Written by `orrery init`. `orrery help scenario` lists all fields.',
    'services:',
    ...[...new Set(starts)]
      .slice(0, MAX_QUOTED_LINES)
      .map((line) => `  # The README shows: ${line.replace(/\s/g, ' ')}`),
    ...tried.map(({ command }) => `  # This alone does not start it: ${command.replace(/\s/g, ' ')}`),
    '  db:',
    '    hosts: 3 # TODO: the number of nodes',
    '    port: 8000 # TODO: the port for clients',
    `    command: TODO # such as ./store --id \${index} --port 8000 --peers \${others:{host}:8000}`,
  ];
  const { shown, guesses } = guessRequests(project, []);
  const [[put], [read]] = [shown.http.writes, shown.http.reads];
  // A REPL would be one more line that nothing has tried.
  const plain = guesses.find((guess) => !('command' in guess && guess.command.shell));
  return {
    text: `${lines.join('\n')}\n`,
    requests: put && read ? { http: { put, read } } : (plain ?? {}),
  };
}
