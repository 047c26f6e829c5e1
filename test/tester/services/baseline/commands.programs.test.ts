import { runProject } from '../hosting/run-project.ts';
import { testWith } from '../servers/installed.ts';
import { measureHooked, runHooked } from './hooked-store.ts';

/** With a second argument, it forks a worker that listens on a port of its own. */
const SERVER = `import os, socket, sys
port = int(sys.argv[1]) + (len(sys.argv) > 2 and os.fork() == 0)
server = socket.create_server(('', port))
while True:
    with server.accept()[0] as client:
        _, verb, key, *value = client.makefile().readline().split()[1].split('/')
        if 'CRASH' in os.environ and not os.path.exists('done'):
            open('done', 'w')
            print('serving', key, flush=True)
            os.kill(os.getpid(), 11)
        if value: open(key, 'w').write(value[0])
        client.sendall(b'HTTP/1.0 200 OK\\r\\n\\r\\n' + (open(key, 'rb').read() if os.path.exists(key) else b''))`;
const OPTIONS = {
  hosts: 1,
  program: 'command: sh start.sh',
  workload: "once: 1, http: { put: { path: '/put/{key}/{value}' }, read: { path: '/get/{key}' } }",
  rest: 'network: { reads: whole }\nswarm: { rounds: 1, failover: 200, faults: [pause] }',
};
const startWith = (script: string) => ({
  'server.py': SERVER,
  'start.sh': script.replaceAll('serve', 'python3 -S server.py'),
});

testWith(['python3'], 'equal servers on the only host prevent a pass, and workers do not', async (t) => {
  const listReasons = async (script: string) =>
    (await measureHooked(t, OPTIONS, startWith(script))).reasons.join();
  t.regex(
    await listReasons('serve 80 & serve 81 & wait'),
    /equal servers share the only host, on the ports 80 and 81/,
  );
  t.regex(await listReasons('serve 81 & exec serve 80'), /equal servers/);
  t.is(await listReasons('serve 80 fork'), '');
});

testWith(
  ['python3'],
  'a fatal signal fails, also behind a shell, and a routine line is no part of its cause',
  async (t) => {
    const { unmet } = await runHooked(t, '', OPTIONS, startWith('CRASH=1 serve 80; exit $?'));
    t.regex(unmet, /^no-panic broken: db1 died at \d+ ms: exit status 139$/);
  },
);

testWith(
  ['date'],
  'peers that start or restart together read different clocks, so that their random seeds differ',
  async (t) => {
    const text = `services: { db: { command: "sh -c 'date +%s%N; sleep 9'", hosts: 6 } }
faults: [{ at: 100, crash: all, until: 200 }]
end: 300`;
    const { log } = await runProject(t, text, {});
    t.is(new Set(log.flatMap((line) => /prints (\d+)$/.exec(line)?.[1] ?? [])).size, 12);
  },
);

testWith(['python3', 'java'], 'the JVM of a cluster compiles only its hottest code', async (t) => {
  const script = 'java -XX:+PrintCommandLineFlags -version | grep Tier3CompileThreshold=40000 && serve 80';
  t.is((await measureHooked(t, OPTIONS, startWith(script))).norm?.answering, 1);
});

testWith(['java', 'javac'], 'the counters of a JVM do not count as files of its store', async (t) => {
  const source = `public class Store {
    public static void main(String[] arguments) throws Exception {
      var values = new java.util.HashMap<String, String>();
      for (var server = new java.net.ServerSocket(80); ; )
        try (var client = server.accept()) {
          var request = new byte[1000];
          client.getInputStream().read(request);
          var words = new String(request).split(" ")[1].split("/");
          if (words.length > 3) values.put(words[2], words[3]);
          client.getOutputStream().write("HTTP/1.0 200 OK\\r\\n\\r\\n".concat(values.getOrDefault(words[2], "")).getBytes());
        }
    }
  }`;
  const options = { ...OPTIONS, program: 'command: java Store.java' };
  t.is((await measureHooked(t, options, { 'Store.java': source })).writesFiles, false);
});
