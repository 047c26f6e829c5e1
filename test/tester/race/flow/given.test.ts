import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runApplication } from '../../../cli/application.ts';
import { type Files, writeProject } from '../../../cli/project.ts';
import { needs } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';

const { serial } = needs(TRACER, 'curl');
const SECRETS = /sesame|Tulip|eve@/;
const PERSON =
  '"person":{"email":"eve@bank.example","phone":"+4712345678","alias":"Evie"},"password":"Tulip-4711"';
const LOGIN = '{"email":"eve@bank.example","password":"Tulip-4711"}';
const SHELL = `set -e
post() { curl -fsS -b /tmp/jar -c /tmp/jar --json "$2" "http://app$1"; }
post /members '{${PERSON},"inviteCode":"'$INVITE'"}'
post /enter '${LOGIN}'
post /wallets '{"amount":100}'`;

function openBank(t: ExecutionContext, scheme: string, files: Files) {
  const folder = writeProject(t, {
    'bank.cjs': readFileSync(join(repositoryRoot, 'test/tester/race/flow/bank.cjs'), 'utf8'),
    'orrery.yaml': `services:\n  app: { command: node bank.cjs, port: 80, env: { SCHEME: ${scheme} } }\nclients:\n  me: { command: sh start.sh, envFile: .env }\n`,
    '.env': 'INVITE=open-sesame-77',
    ...files,
  });
  symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
  return {
    folder,
    run: (...words: string[]) => runApplication(words, folder),
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
  };
}

serial("a flow goes on from the owner's script without its secrets, and race finds the overdraft", (t) => {
  const { run, read } = openBank(t, 'cookie', { 'start.sh': SHELL });
  const { stdout, stderr } = run('flow', '--from', 'start.sh');
  t.regex(stdout + stderr, /reaches 4 of 5.*is now the client/s);
  t.notRegex(stdout + stderr + read('flow.mjs') + read('orrery.yaml'), SECRETS);
  t.is(read('start.sh'), SHELL);
  t.regex(run('race', '--quick', '--workers', '1').stdout, /race POST \/wallets\/\?\/withdraw/);
});

serial('a second user waits for Retry-After, and sends a token as a Node script of the owner does', (t) => {
  const { run, read } = openBank(t, 'token', {
    'start.mjs': `const post = async (path, body, more) => (await fetch('http://localhost' + path,
        { method: 'POST', body: JSON.stringify(body), headers: { 'content-type': 'application/json', ...more } })).json();
      await post('/members', { ${PERSON}, inviteCode: process.env.INVITE });
      const { pass } = await post('/enter', ${LOGIN});
      await post('/wallets', { amount: 100 }, { 'x-ticket': 'Mine ' + pass.ticket });`,
  });
  const { stdout, stderr } = run('flow', '--from', 'start.mjs');
  t.regex(stdout + stderr, /reaches 4 of 5/);
  t.regex(read('flow.mjs'), /twin\.send\('POST', `\/wallets\/\$\{twinWallet\.wallet\.id\}\/withdraw/);
});

serial('a failing script is reported with its refused request', (t) => {
  const { status, stderr } = openBank(t, 'cookie', { 'start.sh': SHELL, '.env': '' }).run(
    'flow',
    '--from',
    'start.sh',
  );
  t.is(status, 3);
  t.regex(
    stderr,
    /start\.sh fails: exit status 22\n +request 1, POST http:\/\/app\/members: 400 .*not invited/,
  );
});

serial('the report begins with the failed sign-up, and folds the refusals that follow', (t) => {
  const { stdout } = openBank(t, 'cookie', {}).run('flow');
  t.regex(
    stdout,
    /first step that fails is POST \/members: 400 .*\n +curl .*inviteCode.*\n.*explains 4 more/,
  );
  t.notRegex(stdout, /more rights|not reached/);
});

serial('after Ctrl-C to its process group, a flow saves the requests so far', async (t) => {
  const { folder, read } = openBank(t, 'cookie', { 'start.sh': SHELL });
  const child = spawn(join(repositoryRoot, 'Application'), ['flow', '--from', 'start.sh'], {
    cwd: folder,
    detached: true,
  });
  child.stdout.on(
    'data',
    (text) => `${text}`.includes('Trying') && process.kill(-Number(child.pid), 'SIGINT'),
  );
  t.deepEqual(await once(child, 'close'), [2, null]);
  t.regex(read('flow.mjs'), /twin\.send.*withdraw: not tried/s);
});

serial('a sign-up is tried again once its club exists, as JSON, and with a phone for each user', (t) => {
  const { run, read } = openBank(t, 'cookie', {
    'bank.cjs': `const express = require('express'), phones = new Set(); let id;
      express().use(express.json()).post('/clubs', (_, response) => response.json({ id: id = 'c7' }))
      .post('/signup', require('multer')().single('photo'), ({ body: { phone, password, clubId, isAdult } }, response) =>
        !id || clubId !== id || isAdult !== true || phones.has(phone) ? response.status(422).end('phone is required, password is required'.repeat(!password))
          : response.cookie('sid', phones.add(phone).size).end()).listen(80);`,
  });
  t.regex(run('flow').stdout, /reaches 2 of 2/);
  t.regex(read('flow.mjs'), /bob\.send\('POST', '\/signup', \{/);
});

serial('the status of an invalid token is not taken for a login', (t) => {
  const { run } = openBank(t, 'cookie', {
    'bank.cjs': `const express = require('express'), token = 't'.repeat(20);
      express().use(express.json()).post('/signup', ({ body: { email, password } }, response) => response.json({ token }))
      .use(({ headers: { authorization } }, response, next) =>
        authorization === 'Bearer ' + token ? next() : response.sendStatus(authorization ? 400 : 401))
      .get('/users', (_, response) => response.sendStatus(403)).post('/notes', (_, response) => response.json({})).listen(80);`,
  });
  t.regex(run('flow').stdout, /reaches 2 of 2/);
});

serial("a token in a header of a response, and a key in the owner's path, are used on other routes", (t) => {
  const { run, read } = openBank(t, 'cookie', {
    'bank.cjs': `const express = require('express');
      const lend = () => ({ headers, params }, response) =>
        response.sendStatus(headers['x-auth-token'] !== 'ticket' ? 401 : params.bookId === 'dune' ? 200 : 404);
      express().use(express.json()).post('/signup', (_, response) => response.set('x-auth-token', 'ticket').json({ id: 1 }))
      .post('/borrow/:bookId', lend()).post('/return/:bookId', lend())
      .get('/openapi.json', (_, response) => response.json({ openapi: '3.0.0', paths: { '/return/{bookId}':
        { post: { parameters: [{ in: 'header', name: 'x-auth-token', required: true, schema: { type: 'string' } }] } } } })).listen(80);`,
    'start.sh': `curl -fsS --json '${LOGIN}' http://app/signup && curl -fsS -X POST -H 'x-auth-token: ticket' http://app/borrow/dune`,
  });
  t.regex(run('flow', '--from', 'start.sh').stdout, /reaches 3 of 3/);
  t.regex(read('flow.mjs'), /twin\.send\('POST', `\/borrow\//);
});

serial('the script waits for a write that an earlier request makes after its response', (t) => {
  const { run, read } = openBank(t, 'cookie', {
    'bank.cjs': `let isSaved = false;
      require('express')().post('/loans', (_, response) => { setTimeout(() => { isSaved = true; }, 5); response.json({ id: 1 }); })
      .post('/loans/:id/return', (_, response) => response.sendStatus(isSaved ? 200 : 404)).listen(80);`,
  });
  t.regex(run('flow').stdout, /reaches 2 of 2/);
  t.regex(read('flow.mjs'), /sleep\(1000\);\nawait .*return/);
});

serial('a shell script with CRLF is told so', (t) => {
  const { run } = openBank(t, 'cookie', { 'start.sh': 'curl -fsS http://app/wallets\r\n' });
  t.regex(run('flow', '--from', 'start.sh').stderr, /start\.sh has Windows line endings/);
});

serial('the failed sign-up is blamed, although a logout has tried the login since', (t) => {
  const { run } = openBank(t, 'cookie', {
    'bank.cjs': `const express = require('express');
      const refuse = (status) => ({ body: { email, password } }, response) => response.sendStatus(status);
      express().use(express.json()).post('/signup', refuse(400)).post('/login', refuse(401))
      .post('/logout', (_, response) => response.sendStatus(401)).listen(80);`,
  });
  t.regex(run('flow').stdout, /first step that fails is POST \/signup: 400/);
});

serial("another user's 403 neither hides the privileged user's response nor prevents the retry", (t) => {
  const { run } = openBank(t, 'cookie', {
    'bank.cjs': `const express = require('express'); let count = 0, hasShelf = false;
      const guard = (work) => ({ headers }, response) => response.sendStatus(headers.cookie === 'sid=1' ? work() : 403);
      express().use(express.json()).post('/signup', ({ body: { email, password } }, response) => response.cookie('sid', ++count).end())
      .post('/books', guard(() => hasShelf ? 200 : 409)).post('/fines', guard(() => 402))
      .put('/shelf', guard(() => (hasShelf = true, 200))).listen(80);`,
  });
  t.regex(run('flow').stdout, /POST \/fines: 402.*reaches 3 of 4/s);
});

serial('two users of a script stay apart although they have no passwords', (t) => {
  const { run } = openBank(t, 'cookie', {
    'bank.cjs': `const express = require('express'); let count = 0;
      const only = (id) => ({ headers }, response) => response.sendStatus(headers.cookie === 'sid=' + id ? 200 : 403);
      express().post('/guests', (_, response) => response.cookie('sid', ++count).end())
      .post('/hello', (_, response) => response.end()).post('/sell', only(1)).post('/buy', only(2)).listen(80);`,
    'start.sh':
      'for path in guests hello; do for jar in /tmp/a /tmp/b; do curl -fsS -b $jar -c $jar -X POST http://app/$path; done; done',
  });
  t.regex(run('flow', '--from', 'start.sh').stdout, /reaches 4 of 4/);
});
