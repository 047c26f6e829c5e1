import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { machine } from 'node:os';
import { join } from 'node:path';
import { needs, succeeds } from '../../../../needs.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { TRACER } from '../../../tracer.ts';

const SOURCES = join(repositoryRoot, 'src/tester/services/native/tracer');
const FLAGS =
  `-std=gnu17 -D_GNU_SOURCE -S -o /dev/null -Werror -fanalyzer -Wall -Wextra -Wconversion -Wshadow -Wformat=2
  -Wcast-qual -Wundef -Wvla -Wwrite-strings -Wmissing-prototypes -Wstrict-prototypes -Wlogical-op -Wduplicated-cond
  -Wduplicated-branches`.split(/\s+/);

/** These have only the warnings of `build.sh`. Add no file here. */
const EXEMPT =
  `blocking call_policy calls clock connections cpu_affinity datagrams descriptors file_owners files
  fs/arguments fs/attributes fs/copy_up fs/exec fs/landlock fs/listing fs/mounts fs/names fs/open
  fs/resolve fs/status fs/undo_log fs/writes futex heap ids image interfaces job_control lifecycle limits
  main memory messages polls proc_files program protocol randomness segments signal_files signal_waits
  signals snapshot/adopted snapshot/descriptor_tables snapshot/epolls snapshot/folder snapshot/mappings
  snapshot/open_files snapshot/processes snapshot/remote_calls snapshot/snapshot snapshot/socket_pairs
  snapshot/storage snapshot/thread_states socket_io socket_options socket_table sockets spins stops
  streams threads timer_files timer_signals timers unix_sockets users x86_64/snapshots call_table
  x86_64/instructions vdso/clock`
    .split(/\s+/)
    .map((name) => `${name}.c`);

for (const file of readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })) {
  if (!file.endsWith('.c') || EXEMPT.includes(file)) continue;
  const processor = /^(x86_64|aarch64)\//.exec(file)?.[1] ?? machine();
  const compiler = processor === machine() ? 'gcc' : `${processor}-linux-gnu-gcc`;
  const analyzer = succeeds(
    `${compiler} -fanalyzer -fsyntax-only -xc /dev/null`,
    `the analyzer of ${compiler}`,
  );
  needs(TRACER, analyzer).test(`${file} passes the analyzer and the strict warnings`, (t) => {
    t.like(spawnSync(compiler, [...FLAGS, '-I', processor, file], { cwd: SOURCES, encoding: 'utf8' }), {
      status: 0,
      stderr: '',
    });
  });
}
