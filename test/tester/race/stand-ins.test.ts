import { race } from '../../../src/entries/library.ts';
import { needs } from '../../needs.ts';
import { runProject, writeProject } from '../services/hosting/run-project.ts';
import { TRACER } from '../tracer.ts';

const { test } = needs(TRACER, 'curl');

const SERVICES = `services:
  mail: { use: smtp, aliases: smtp.example.com }
  api:
    use: http
    aliases: api.example.com
    routes:
      POST /charges/*: { status: 201, body: '{"id":"{id}"}' }`;
const MAIL =
  'Subject: Hi\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\nOpen http://app/confirm?to=\r\nken=3Dabc.\r\n';
const SEND = 'curl -sS -T mail.txt -u me:secret --mail-from me@example.com --mail-rcpt ann+1@example.com';

test('the stand-ins answer with and without TLS, and a flow reads what they have received', async (t) => {
  const { met, log } = await runProject(t, `${SERVICES}\nclients: { user: { command: sh -e flow.sh } }`, {
    'mail.txt': MAIL,
    'flow.sh': `${SEND} smtp://mail:1025; ${SEND} smtps://smtp.example.com; ${SEND} --ssl-reqd smtp://smtp.example.com:587
      test $(curl -fsS mail/messages | grep -o '"subject":"Hi"' | wc -l) = 3
      test "$(curl -fsS 'mail/messages/latest/link?to=ann+1@example.com')" = 'http://app/confirm?token=abc'
      test "$(curl -fsS 'mail/messages?to=bob@example.com')" = '[]'
      charge() { curl -fsS -d amount=5 -H "Idempotency-Key: $1" https://api.example.com/charges/1; }
      test "$(charge a)" = "$(charge a)"; test "$(charge a)" != "$(charge b)"
      curl -sS api/other | grep 'no route for GET /other'
      curl -fsS api/_requests | grep -q '"body":"amount=5"'`,
  });
  t.is(met, 'yes', log.join('\n'));
});

test('a mail that is sent twice is a finding', async (t) => {
  const file = writeProject(
    t,
    `${SERVICES}\n  app: { command: node app.cjs, port: 80 }\nclients: { user: { command: curl -fsS -X POST app/invite } }`,
    {
      'mail.txt': MAIL,
      'app.cjs': `let isSent = false;
      require('node:http').createServer(async (_, response) => {
        if (!isSent) await require('node:util').promisify(require('node:child_process').exec)('${SEND} smtp://mail');
        isSent = true;
        response.end();
      }).listen(80);`,
    },
  );
  const result = await race(file, { workers: 1, depth: 'quick' });
  t.like(
    result.findings,
    [{ differences: [{ label: 'calls of MAIL mail/messages', found: '2' }] }],
    result.explain(),
  );
});
