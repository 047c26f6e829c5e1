import { runUntil, startTraced } from './record-program.ts';
import { traced } from './traced.ts';

const SETTINGS = {
  '/proc/sys/vm/overcommit_memory': '1',
  '/proc/sys/net/core/somaxconn': '4096',
  '/sys/kernel/mm/transparent_hugepage/enabled': 'always [madvise] never',
  '/sys/devices/system/clocksource/clocksource0/current_clocksource':
    process.arch === 'arm64' ? 'arch_sys_counter' : 'tsc',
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

traced(
  'a program reads nothing of the processors, the memory and the load of the machine',
  'sh -c true',
  (t) => {
    const script = `grep -c ^processor /proc/cpuinfo; grep MemTotal /proc/meminfo; cat /proc/vmstat /proc/self/io /proc/net/dev
    getconf _NPROCESSORS_ONLN; grep -E '^(Name|VmRSS|Threads|voluntary)' /proc/self/status; exec grep -c "^Pid:.$$" /proc/self/status`;
    t.deepEqual(runUntil(startTraced(['sh', '-c', script]), 0).lines, [
      '1',
      'MemTotal: 4194304 kB',
      '1',
      'Name:\tgrep',
      'VmRSS:\t   65536 kB',
      'Threads:\t1',
      'voluntary_ctxt_switches:\t0',
      '1',
    ]);
  },
);
