/**
 * The scenario that runs a start script on one simulated host, and the reader of what it prints. Beside the script, a
 * watcher describes each process that gets a listening socket, from /proc. Bash's trace has the other commands.
 */
import { stringify } from 'yaml';
import { sanitizeOutput } from '../../../sim/trace/format/name.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import { escapePlaceholders } from '../../plan/placeholders.ts';
import type { StartScript } from './start-scripts.ts';

export interface WatchedProcess {
  readonly words: readonly string[];
  readonly cwd: string;
  readonly executable: string;
  /** What the script has added to the environment. */
  readonly env: ReadonlyMap<string, string>;
  /** Its TCP ports. A node may have only UDP. */
  readonly ports: readonly number[];
  readonly seenAtMs: number;
}

export interface WatchedScript {
  /** The project's folder. This and all other paths are absolute, as the host has them. */
  readonly root: string;
  readonly processes: readonly WatchedProcess[];
  readonly commands: readonly { readonly cwd: string; readonly line: string }[];
  /** New files that may be configuration. */
  readonly files: ReadonlyMap<string, string>;
  readonly output: string;
}

const POLL_MS = 100;
/** Building happens outside of the simulation, and nothing is left to clean up in it. */
const SKIPPED =
  'go cargo make cmake mvn gradle ant javac gcc g++ protoc pip pip3 docker docker-compose sudo pkill killall fuser rm';
/** A shell or a version manager sets these. */
const MACHINE_VARIABLE = /^(_|(OLD)?PWD|SHLVL|PATH|_?(PYENV|RBENV|ASDF|NVM)_.*)$/;

/** It ends 8 s after the last new socket. Each record is a line with its kind, followed by its content in base64. */
const WATCHER = String.raw`
record() { echo @ "$@"; base64 -w 400; }
list_files() {
  find "$PWD"/ /tmp/ -maxdepth 4 \( -name node_modules -o -name '.?*' \) -prune -o -type f -size -20k -print |
    grep -E '\.(json|ya?ml|toml|conf|config|cfg|ini|properties|txt|env)$'
}
own=/tmp/.orrery
mkdir $own
for tool in ${SKIPPED}; do echo '#!/bin/sh' >$own/$tool; done
chmod +x $own/*
export ORRERY_PROJECT=$PWD
env -0 | record base
list_files >$own/before
sleep 1000 | PATH=$own:$PATH bash -c 'PS4="+\$PWD+ "; BASH_XTRACEFD=19; set -x; . "$0"' "./$1" >$own/output 2>&1 19>$own/trace &
exec 9< <(sleep 1000)
declare -A seen
# Splitting words is much faster than read, which makes a system call for each byte.
IFS=$'\n'
for ((poll = 0, last = 0; poll < last + 80 && poll < 600; poll++)); do
  for protocol in tcp udp; do
    for row in $(</proc/net/$protocol); do
      [[ $protocol$row = tcp*':0000 0A '* || $protocol$row = udp*':0000 07 '* ]] || continue
      IFS=' '; set -- $row; IFS=$'\n'
      address=$2; shift; inode=$9
      [[ -v seen[$protocol$address] ]] && continue
      seen[$protocol$address]=1
      IFS=: read -r _ port <<<"$address"
      [[ $protocol = udp ]] && ((16#$port >= 32768)) && continue
      last=$poll
      pid=$(find /proc/[0-9]*/fd -lname "socket:\[$inode\]" | cut -d/ -f3 | sort -n | head -1)
      [[ $pid ]] && { readlink -z /proc/$pid/cwd; readlink -z /proc/$pid/exe || printf '\0'; cat /proc/$pid/cmdline; printf '\1'; cat /proc/$pid/environ; } |
        record $protocol $pid $port $poll
    done
  done
  read -u 9 -t ${POLL_MS / 1000}
done
list_files | grep -vxFf $own/before | head -50 | while read -r file; do record file "$file" <"$file"; done
head -c 200000 $own/trace | record trace
tail -5 $own/output | record output
`;

export function formatWatchScenario({ path, text }: StartScript): string {
  const script = escapePlaceholders({
    command: `bash .orrery-watch.sh ${quoteWord(path)}`,
    files: { '.orrery-watch.sh': `exec 2>/dev/null${WATCHER}`, [path]: text },
    // All nodes share this host.
    limits: { memoryMb: 4096, cpuSeconds: 60 },
  });
  return stringify({ services: {}, clients: { script } });
}

/** @param printed the lines that the scenario's host has printed */
export function parseWatchedScript(printed: readonly string[]): WatchedScript {
  const records = printed
    .join('\n')
    .split(/^@ /m)
    .map((record) => {
      const [head = '', ...lines] = record.split('\n');
      const [kind = '', ...fields] = head.split(' ');
      return { kind, fields, content: Buffer.from(lines.join(''), 'base64').toString() };
    });
  const read = (wanted: string): string => records.find(({ kind }) => kind === wanted)?.content ?? '';
  const base = parseVariables(read('base'));
  const processes = new Map<number, WatchedProcess>();
  for (const {
    kind,
    fields: [id, port = '', poll],
    content,
  } of records) {
    if (kind !== 'tcp' && kind !== 'udp') continue;
    const [line = '', variables = ''] = content.split('\0\x01');
    const [cwd = '', executable = '', ...words] = line.split('\0');
    const added = [...parseVariables(variables)].filter(
      ([name, value]) => base.get(name) !== value && !MACHINE_VARIABLE.test(name),
    );
    const known = processes.get(Number(id)) ?? {
      words,
      cwd,
      executable,
      env: new Map(added),
      ports: [],
      seenAtMs: Number(poll) * POLL_MS,
    };
    const ports = [...known.ports, ...(kind === 'tcp' ? [Number.parseInt(port, 16)] : [])];
    if (words.length > 0) processes.set(Number(id), { ...known, ports: ports.sort((a, b) => a - b) });
  }
  return {
    root: base.get('ORRERY_PROJECT') ?? '/',
    processes: [...processes].sort(([a], [b]) => a - b).map(([, process]) => process),
    commands: [...read('trace').matchAll(/^\++(\/.*?)\+ ((?:[^'\\\n]|\\.|'[^']*')*)$/gm)].map(
      ([, cwd = '', line = '']) => ({ cwd, line }),
    ),
    files: new Map(
      records.flatMap(({ kind, fields, content }) => (kind === 'file' ? [[fields.join(' '), content]] : [])),
    ),
    output: sanitizeOutput(read('output')),
  };
}

function parseVariables(text: string): ReadonlyMap<string, string> {
  return new Map(
    text.split('\0').flatMap((entry) => {
      const [, name, value = ''] = /^(\w+)=(.*)$/s.exec(entry) ?? [];
      return name === undefined ? [] : [[name, value]];
    }),
  );
}
