import test from 'ava';
import { formatFirstRequests } from '../../../../src/cluster/cli/live/first-requests.ts';
import { runShell, temporaryFolder } from '../../../cli/application.ts';

test('the printed requests to a cluster work in a shell, whatever the path of a certificate holds', (t) => {
  const flags = { tlsCert: 'cert.pem', tlsCa: "it's <mine>.pem", token: 'sesame' };
  const requests = formatFirstRequests(flags, ['127.0.0.1:1', '127.0.0.1:2']);
  t.notRegex(requests.join('\n'), /sesame/);
  // In this script, curl is a function that prints its arguments.
  const script = `ORRERY_TOKEN=sesame; curl() { printf '%s\\n' "$@"; }; ${requests.join('\n')}`;
  const auth = 'authorization: Bearer sesame';
  t.deepEqual(runShell(script, temporaryFolder(t)).trimEnd().split('\n'), [
    '--cacert',
    "it's <mine>.pem",
    '-H',
    auth,
    '-X',
    'PUT',
    'https://127.0.0.1:1/kv/greeting',
    '-d',
    '{"value":"hello"}',
    '--cacert',
    "it's <mine>.pem",
    '-H',
    auth,
    'https://127.0.0.1:2/kv/greeting',
  ]);
  t.deepEqual(
    formatFirstRequests({ tlsCert: undefined, tlsCa: undefined, token: undefined }, ['a:1', 'b:2']),
    [`curl -X PUT http://a:1/kv/greeting -d '{"value":"hello"}'`, 'curl http://b:2/kv/greeting'],
  );
});
