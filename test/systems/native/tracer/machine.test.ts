import { runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

const SETTINGS = {
  '/proc/sys/vm/overcommit_memory': '1',
  '/proc/sys/net/core/somaxconn': '4096',
  '/sys/kernel/mm/transparent_hugepage/enabled': 'always [madvise] never',
  '/sys/devices/system/clocksource/clocksource0/current_clocksource': 'tsc',
};

traced('a program reads the same settings of the kernel on every machine', 'sh -c true', (t) => {
  // Some kernels are built without one of them.
  const script = Object.entries(SETTINGS)
    .map(([path, value]) => `if [ -e ${path} ]; then read -r x <${path}; else x='${value}'; fi; echo "$x"`)
    .join('\n');
  const program = startTraced(['sh', '-c', script]);
  t.deepEqual(runUntil(program, 0).lines, Object.values(SETTINGS));
  program.kill();
});
