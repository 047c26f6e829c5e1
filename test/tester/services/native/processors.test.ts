import { execSync } from 'node:child_process';
import { dirname } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { dropSnapshots } from '../../../../src/runner/run/snapshots.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { parseJavaStack } from '../../../../src/tester/services/native/inspect/command-inspector.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { runProject, testTraced, writeProject } from '../hosting/run-project.ts';

const COUNT = `echo $(nproc) $(getconf _NPROCESSORS_ONLN) $(grep -c ^processor /proc/cpuinfo) $(grep -c '^cpu[0-9]' /proc/stat) \
$(cat /sys/devices/system/cpu/online) $(grep Cpus_allowed_list /proc/self/status | cut -f2) "go=$GOMAXPROCS"`;

async function listCounts(t, rest: string): Promise<string[]> {
  const text = `services:
  store: { file: store.js, port: 80 }
  usual: { command: sh count }
  four: { command: sh count, processors: 4 }
  go: { command: sh count, envFile: go.env }
  prepared: { command: cat prepared, prepare: sh -c 'sh count >prepared' }
clients: { user: { command: sh count } }
${rest}`;
  const store = "require('http').createServer((request, response) => response.end()).listen(80)";
  const { log } = await runProject(t, text, { count: COUNT, 'go.env': 'GOMAXPROCS=3', 'store.js': store });
  return log.filter((line) => line.includes(' go=')).sort();
}

testTraced(
  'with a workload, a server sees two processors or those that it names, and a client one',
  async (t) => {
    t.deepEqual(await listCounts(t, 'workload: { operations: 1 }\nbaseline: false'), [
      'four1 prints 4 4 4 4 0-3 0-3 go=',
      'go1 prints 2 2 2 2 0-1 0-1 go=3',
      'prepared1 prints 2 2 2 2 0-1 0-1 go=1',
      'user1 prints 1 1 1 1 0 0 go=',
      'usual1 prints 2 2 2 2 0-1 0-1 go=1',
    ]);
  },
);

testTraced('an application sees one processor, unless it names more', async (t) => {
  t.like(await listCounts(t, ''), {
    0: 'four1 prints 4 4 4 4 0-3 0-3 go=',
    4: 'usual1 prints 1 1 1 1 0 0 go=',
  });
});

/** It has one worker for each processor. With `early` it replies before it writes; with `spin` it replies under a spin lock. */
const POOL = String.raw`#include <arpa/inet.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>
char keys[999][32], values[999][32], *mode;
int server, poller, is_held;
volatile long rounds;
void watch(int change, int fd) { epoll_ctl(poller, change, fd, &(struct epoll_event){ EPOLLIN | EPOLLONESHOT, { .fd = fd } }); }
void serve(int fd, char *line) {
  char key[32], value[32];
  int i = 0, count = sscanf(line, "%s %s", key, value);
  while (*keys[i] && strcmp(keys[i], key)) i++;
  strcpy(keys[i], key);
  if (count == 1) dprintf(fd, "%s\n", *values[i] ? values[i] : "not found");
  else if (*mode == 'e') dprintf(fd, "OK\n"), strcpy(values[i], value);
  else strcpy(values[i], value), dprintf(fd, "OK\n");
}
void *work(void *unused) {
  for (struct epoll_event event; epoll_wait(poller, &event, 1, -1) == 1; watch(EPOLL_CTL_MOD, event.data.fd)) {
    char line[99] = "";
    if (event.data.fd == server) watch(EPOLL_CTL_ADD, accept(server, 0, 0));
    else if (read(event.data.fd, line, 98) <= 0) close(event.data.fd);
    else {
      if (strcmp(mode, "spin") == 0) for (long i = 0; __sync_lock_test_and_set(&is_held, 1); i++) rounds = i;
      serve(event.data.fd, line);
      is_held = 0;
    }
  }
}
int main(int count, char **words) {
  signal(SIGPIPE, SIG_IGN);
  mode = words[1], server = socket(AF_INET, SOCK_STREAM, 0), poller = epoll_create1(0);
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, 4);
  bind(server, (void *)&(struct sockaddr_in){ AF_INET, htons(80) }, 16), listen(server, 9), watch(EPOLL_CTL_ADD, server);
  for (long i = 1, thread; i < sysconf(_SC_NPROCESSORS_ONLN); i++) pthread_create((void *)&thread, 0, work, 0);
  work(0);
}`;

async function runPool(t, mode: string, rest: string) {
  const text = `services: { db: { command: ./pool ${mode}, port: 80, limits: { cpuSeconds: ${mode === 'spin' ? 1 : 20} } } }
timeFrom: ready
network: { latency: 1, stalls: false }
workload: { clients: 4, once: 2/3, every: 300, tcp: { put: '{key} {value}', read: { send: '{key}', value: '{value}', missing: { body: not found } } } }
faults: [{ at: 20, preempt: db1, for: 16, place: after read(socket) and write(socket), until: 600 }, { at: 20, burst: 240 }]
expect: { register: linearizable }
${rest}`;
  const file = writeProject(t, text, { 'pool.c': POOL });
  execSync('cc -w -pthread -o pool pool.c', { cwd: dirname(file) });
  const testcase = loadTestcase(file);
  t.teardown(() => dropSnapshots(testcase.build(1)));
  const { judged } = await runInMacrotask(() => {
    testcase.measureHere?.();
    return runAndJudge(testcase.build(1));
  });
  return { judged, met: judged.met, seen: judged.rows.map(({ seen }) => seen).join('; ') };
}

needs(TRACER, 'cc').test(
  'a pool of one thread for each processor shows its race, and its sound twin passes',
  async (t) => {
    t.is((await runPool(t, 'early', 'recovery: 600')).met, 'no');
    t.is((await runPool(t, 'sound', 'recovery: 600')).met, 'yes');
  },
);

for (const [how, rest] of [
  ['is restarted', 'recovery: 6000'],
  ['stays down', 'end: 1000'],
])
  needs(TRACER, 'cc').test(
    `a store that Orrery ends at limits.cpuSeconds, and that ${how}, is undecided`,
    async (t) => {
      const { met, seen, judged } = await runPool(t, 'spin', rest);
      t.is(met, 'undecided');
      t.regex(seen, /Orrery ended db1: it went on for 1 seconds.*raise limits\.cpuSeconds/);
      t.notRegex(seen, /lost|not linearizable/);
      t.deepEqual(
        judged.caveats.map(({ kind }) => kind).filter((kind) => kind !== 'warning'),
        ['unsimulated'],
      );
    },
  );

testTraced(
  'a command beside a server that Orrery ends at limits.cpuSeconds makes the run undecided',
  async (t) => {
    const { met, seen } = await runProject(
      t,
      'services: { db: { command: sleep 99, ready: { command: sh probe }, limits: { cpuSeconds: 1 } } }\nclients: { user: { command: "true" } }',
      { probe: '[ -e tried ] || { : >tried; while :; do i=$((i+1)); done; }' },
    );
    t.is(met, 'undecided');
    t.regex(seen, /Orrery ended a command on db1: it went on for 1 seconds/);
  },
);

/** Shortened from Java 25. */
const DUMP = `"main" #3 [1047] prio=5 os_prio=0 cpu=58.25ms elapsed=0.48s tid=0x00007ff97c018830 nid=1047 runnable  [0x00007ff981bfd000]
   java.lang.Thread.State: RUNNABLE
\tat Store.main(Store.java:26)

"ForkJoinPool-1-worker-1" #23 [1081] daemon prio=5 os_prio=0 cpu=191.01ms elapsed=0.36s tid=0x00007ff97c0cd390  [0x00007ff95d207000]
   Carrying virtual thread #22
\tat jdk.internal.vm.Continuation.run(java.base@25.0.2/Continuation.java:251)
   Mounted virtual thread #22
\tat Store.serve(Store.java:16)
`;

test('the stack of a carrier thread is that of its virtual thread', (t) => {
  t.deepEqual(
    [1047, 1081, 108].map((thread) => parseJavaStack(DUMP, thread)),
    [['Store.main (Store.java:26)'], ['Store.serve (Store.java:16)'], []],
  );
});

needs(TRACER).test(
  'without a workload, a process that computes for ever is an error that onError can allow for',
  async (t) => {
    const text = `services: { app: { command: "sh -c 'sleep 0.1; i=0; while :; do i=$((i+1)); done'", limits: { cpuSeconds: 1 } } }
onError: crash
end: 500`;
    const { judged } = await runInMacrotask(() =>
      runAndJudge(loadTestcase(writeProject(t, text, {})).build(1)),
    );
    t.deepEqual(
      judged.rows
        .filter(({ verdict, vacuous }) => verdict === 'undecided' && !vacuous)
        .map(({ checker }) => checker),
      [],
    );
  },
);
