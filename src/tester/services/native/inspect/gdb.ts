/** Reads the stacks of a core with gdb. */

import { spawnSync } from 'node:child_process';
import type { CoreFile } from '../../kernel/program.ts';

const TIMEOUT_MS = 60_000;
const MAX_FRAMES = 50;
/** It runs no script of the project, downloads nothing, and prints no value, since that may be a secret. */
const SETTINGS = [
  'auto-load off',
  'debuginfod enabled off',
  'print frame-arguments presence',
  'print address off',
  'width 0',
];
const FRAME = /^#\d+ +(.+) \((?:\.\.\.)?\)(?: at (.+)| from .+)?$/gm;

/**
 * A goroutine that waits has no thread. This gives gdb the registers that Go has saved for each, through an unwinder that
 * only supplies that one frame, since the registers of a core cannot be set. Source: `g` and `gobuf` in runtime/runtime2.go.
 */
const GOROUTINES = `
import gdb.unwinder, types
class Goroutine(gdb.unwinder.Unwinder):
    def __call__(self, frame):
        if frame.level() > 0: return None
        info = frame.create_unwind_info(types.SimpleNamespace(sp=gdb.Value(1), pc=frame.read_register('pc')))
        names = ('sp', 'pc') if 'aarch64' in frame.architecture().name() else ('rsp', 'rip')
        for name, field in zip(names, ('sp', 'pc')): info.add_saved_register(name, saved[field])
        return info
if gdb.lookup_global_symbol('runtime.allgs'):
    goroutines = gdb.lookup_global_symbol('runtime.allgs').value()
    goroutines = [goroutines['array'][i].dereference() for i in range(int(goroutines['len']))]
    gdb.unwinder.register_unwinder(None, Goroutine('goroutine'))
    WAITING = 4
    for g in goroutines:
        if g['atomicstatus'].address.cast(gdb.lookup_type('uint32').pointer()).dereference() != WAITING: continue
        saved = g['sched']
        gdb.invalidate_cached_frames()
        print('Thread of a goroutine')
        print(gdb.execute('bt ${MAX_FRAMES}', to_string=True).partition('\\n')[2])
`;

export function hasGdb(): boolean {
  return spawnSync('gdb', ['--version']).status === 0;
}

export function listGdbArguments({ path, executable, libraryFolders }: CoreFile): readonly string[] {
  const libraries =
    libraryFolders.length === 0 ? [] : ['-iex', `set solib-search-path ${libraryFolders.join(':')}`];
  return [...libraries, executable, path.startsWith('-') ? `./${path}` : path];
}

/** Returns frames such as `compact_log (log.c:96)`, from the inside out. It omits those without a name. */
export function readBacktraces(core: CoreFile, threads: 'first' | 'all'): readonly (readonly string[])[] {
  const commands =
    threads === 'first'
      ? [`thread apply 1 bt ${MAX_FRAMES}`]
      : [`thread apply all -ascending -c bt ${MAX_FRAMES}`, `python exec(${JSON.stringify(GOROUTINES)})`];
  const words = [
    ...SETTINGS.flatMap((setting) => ['-iex', `set ${setting}`]),
    ...commands.flatMap((command) => ['-ex', command]),
  ];
  const { stdout } = spawnSync('gdb', ['-nx', '-batch', ...words, ...listGdbArguments(core)], {
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    maxBuffer: 1 << 26,
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
  });
  return (stdout ?? '')
    .split(/^Thread .*/m)
    .slice(1)
    .map((text) =>
      [...text.matchAll(FRAME)].flatMap(([, name = '', place]) =>
        name === '??' ? [] : [place === undefined ? name : `${name} (${place})`],
      ),
    );
}
