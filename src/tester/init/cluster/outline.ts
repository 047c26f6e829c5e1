import type { Application } from '../draft.ts';
import type { Folder } from '../folder.ts';
import { BUILD_COMMAND } from '../shell-line.ts';
import { CLIENT, LAUNCH, listCodeSections, readReadme } from './readme.ts';

const MAX_QUOTED_LINES = 6;
const NODES = '  db:\n    hosts: 3\n    port: 8000\n    command: TODO\n';

/** Returns the `services` of a store that nothing starts. The line to fill in is the last, so that others can follow it. */
export function outlineStore(project: Folder, tried: readonly Application[] = []): string {
  const readme = readReadme(project);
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
    ...tried.map(({ command }) => `  # This alone starts no cluster: ${command.replace(/\s/g, ' ')}`),
    NODES,
  ];
  return lines.join('\n');
}
