/** Finds the ways in which an owner starts a whole cluster on one machine. */
import { quoteWord } from '../../../systems/process/command-words.ts';
import { readProcfile } from '../application.ts';
import type { Folder } from '../folder.ts';
import { BUILD_COMMAND } from '../shell-line.ts';
import {
  CLIENT,
  describesStore,
  findWorkingFolder,
  LAUNCH,
  listCodeSections,
  readReadme,
  useBuiltPrograms,
} from './readme.ts';

export interface StartScript {
  /** Where it was found. */
  readonly origin: string;
  /** Where a host gets `text`, which is for bash. Many scripts find the project from their own path. */
  readonly path: string;
  readonly text: string;
  readonly missingSteps: readonly string[];
}

export const JOIN_WORD =
  /(?<![a-z])(join|add[-_/]?(node|peer|voter|learner|server|member|replica)|member(ship|s| add)|bootstrap|init|register|cluster (create|meet)|replicaof|slaveof)(?![a-z])/i;
const MAX_PER_KIND = 3;
const OWN_PATH = '.orrery-start.sh';
const OTHER_PURPOSE = /stop|kill|clean|bench|deploy|docker|build|install|client|perf/i;
const SHELL_SYNTAX = /^(cd|mkdir|export|cp|sleep|for|while|do|done)\b|\bdone$|^\w+=("[^"]*"|\S*)$/;

/** The likeliest comes first. */
export function listStartScripts(project: Folder): readonly StartScript[] {
  const readme = readReadme(project);
  const isStore = describesStore(readme);
  const files = listScriptFiles(project).filter(({ origin }) => isStore || /cluster|nodes/i.test(origin));
  const isDemo = ({ origin }: Found): boolean => /demo|test/i.test(origin);
  const sections = isStore ? listCodeSections(readme) : [];
  const typed = [...sections, sections.flat()].flatMap((lines) =>
    toScript('the commands of the README', lines, project),
  );
  // One command may start all nodes.
  const launchers = sections.flatMap((lines) => toScript('the command of the README', lines, project, 1));
  const found = [
    ...files.filter((file) => !isDemo(file)).slice(0, MAX_PER_KIND),
    ...(isStore ? toScript('Procfile', [...readProcfile(project).values()], project) : []),
    ...typed.slice(0, MAX_PER_KIND),
    ...files.filter(isDemo).slice(0, 1),
    ...(typed.length === 0 ? launchers : []).slice(0, MAX_PER_KIND),
  ];
  return found
    .filter(({ text }, index) => found.findIndex((other) => other.text === text) === index)
    .map((script) => ({ ...script, ...useBuiltPrograms(script.text, project, '"$ORRERY_PROJECT"') }));
}

type Found = Omit<StartScript, 'missingSteps'>;

function listScriptFiles(project: Folder): readonly Found[] {
  const paths = project
    .listSources(2)
    .filter(
      (path) =>
        /(cluster|start|run|launch|nodes|demo)[^/]*\.(sh|bash|py|[cm]?js)$/i.test(path) &&
        !OTHER_PURPOSE.test(path),
    )
    .sort((a, b) => Number(/cluster/i.test(b)) - Number(/cluster/i.test(a)));
  return paths.flatMap((path) => {
    const text = project.peek(path).replaceAll('\r\n', '\n');
    if (path.endsWith('sh'))
      return /[^&>|]&(?![&>])|daemonize/.test(text) ? [{ origin: path, path, text }] : [];
    const line = `${path.endsWith('.py') ? 'python3' : 'node'} ${quoteWord(path)}`;
    return /\b(Popen|spawn)\(/.test(text) ? [{ origin: path, path: OWN_PATH, text: line }] : [];
  });
}

/** Each block stands for a terminal. Its servers go into the background, with a pause as between typed commands. */
function toScript(
  origin: string,
  lines: readonly string[],
  project: Folder,
  minServers = 2,
): readonly Found[] {
  const isServer = (line: string): boolean =>
    LAUNCH.test(line) &&
    !CLIENT.test(line) &&
    !BUILD_COMMAND.test(line) &&
    !/^\S*(test|bench)|^\/|^[^.\s]\S*\.\w+$|<[\w-]+.*>/.test(line);
  const isLoop = lines.some((line) => /\bdone$/.test(line)) && lines.some((line) => /&( done)?$/.test(line));
  if (new Set(lines.filter((line) => isServer(line) && !/\.sh$/.test(line))).size < minServers && !isLoop)
    return [];
  const kept = lines.flatMap((line) => {
    if (line === '' || SHELL_SYNTAX.test(line)) return line;
    if (isServer(line)) return line.endsWith('&') ? line : `${line} & sleep 2`;
    return JOIN_WORD.test(line) && (line.startsWith('curl ') || CLIENT.test(line)) ? line : [];
  });
  const blocks = kept
    .join('\n')
    .trim()
    .split(/\n{2,}/);
  // With eval, a block that is no valid script does not stop the others.
  const text = blocks.map(
    (block) =>
      `cd "$ORRERY_PROJECT"/${quoteWord(findWorkingFolder(block, project))}; eval ${quoteWord(block)}`,
  );
  return [{ origin, path: OWN_PATH, text: text.join('\n') }];
}
