import { execSync } from 'node:child_process';
import { dirname } from 'node:path';
import { dropSnapshots } from '../../../../../src/runner/run/snapshots.ts';
import { loadTestcase } from '../../../../../src/tester/load.ts';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { writeProject } from '../run-project.ts';
import { play } from './crashing-store.ts';

/** Each prints the sizes of its files when it starts. After 50 ms, a second thread or a child changes them. */
const FILES = {
  'store.c': `#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>
long size(char *path) { struct stat s; return stat(path, &s) ? -1 : s.st_size; }
int main() {
  dprintf(1, "%ld %ld\\n", size("new"), size("data"));
  int server = socket(AF_INET, SOCK_STREAM, 0);
  bind(server, (void *)&(struct sockaddr_in){ AF_INET, htons(80) }, 16), listen(server, 1);
  usleep(50000);
  if (fork()) pause();
  int file = creat("new", 0644);
  write(file, "abc", 3), fsync(file), rename("new", "data"), creat("data", 0644), unlink("data");
  dprintf(1, "done\\n");
}`,
  'store.py': `import os, socket, threading, time
print(*[os.path.getsize(path) if os.path.exists(path) else -1 for path in ('new', 'data')], flush=True)
server = socket.create_server(('', 80))
def work():
    file = open('new', 'wb', 0); file.write(b'abc'); os.fsync(file); os.rename('new', 'data'); open('data', 'w'); os.remove('data')
    print('done', flush=True)
threading.Timer(0.05, work).start()
time.sleep(9)`,
  'store.go': `package main
import ("fmt"; "net"; "os"; "time")
func size(path string) int64 { s, err := os.Stat(path); if err != nil { return -1 }; return s.Size() }
func main() {
  fmt.Println(size("new"), size("data"))
  server, _ := net.Listen("tcp4", ":80")
  time.AfterFunc(50*time.Millisecond, func() {
    file, _ := os.Create("new"); file.WriteString("abc"); file.Sync(); os.Rename("new", "data"); os.Create("data"); os.Remove("data")
    fmt.Println("done")
  })
  server.Accept()
}`,
};

const SIZES = {
  'create new after start': '0 -1',
  'write end of new after create new': '3 -1',
  'sync new after write new': '3 -1',
  'rename new to data after write new': '-1 3',
  'truncate data after rename new to data': '-1 0',
  'unlink data after truncate data': '-1 -1',
};

for (const [tool, command, build] of [
  ['cc', './store', 'cc -w -o store store.c'],
  ['python3', '/usr/bin/python3 store.py', 'true'],
  ['go', './store', 'CGO_ENABLED=0 go build -o store store.go'],
] as const)
  needs(TRACER, tool).test(`a program for ${tool} halts exactly at each of its crash points`, async (t) => {
    const text = `services: { db: { port: 80, command: ${command} } }\ntimeFrom: ready\nfaults: [{ at: 0, kill: db1, point: none, for: 5 }]\nend: 90`;
    const file = writeProject(t, text, FILES);
    execSync(build, { cwd: dirname(file) });
    const armed = loadTestcase(file).build(1);
    t.teardown(() => dropSnapshots(armed));
    const calm = { ...armed, acts: [] };
    const { points, digest } = await play(calm);
    t.deepEqual(points, Object.keys(SIZES));
    t.like(await play(armed), { points, digest });
    const crash = async (fields: object) =>
      (
        await play(
          calm,
          armed.acts.map((act) => ({ ...act, ...fields })),
        )
      ).log.slice(1);
    for (const [point, sizes] of Object.entries(SIZES))
      t.deepEqual(await crash({ points: [point] }), [`1 ${point}`, '1 process-killed', `1 ${sizes}`]);
    const power = { effect: 'crash', unsynced: 'lost' };
    t.is((await crash({ ...power, points: [points[2]] })).at(-1), '1 -1 -1');
    t.is((await crash({ ...power, points: [points[3]] })).at(-1), '1 3 -1');
  });

needs(TRACER, 'cc').test(
  'a power failure tears the first write that crosses the end of a block',
  async (t) => {
    const writes =
      'for (int i = 0; i < 5; i++) write(file, (char[3000]){}, i < 3 ? 2048 : 3000); write(file, "abc"';
    const text = `services: { db: { port: 80, command: ./store } }
timeFrom: ready
faults: [{ at: 0, crash: db1, point: write blocks of new, unsynced: torn, for: 5 }]
end: 90`;
    const file = writeProject(t, text, { 'store.c': FILES['store.c'].replace('write(file, "abc"', writes) });
    execSync('cc -w -o store store.c', { cwd: dirname(file) });
    const scenario = loadTestcase(file).build(1);
    t.teardown(() => dropSnapshots(scenario));
    t.deepEqual((await play(scenario)).log.slice(1), [
      '1 write blocks of new',
      '1 host-crashed',
      '1 8192 -1',
    ]);
  },
);
