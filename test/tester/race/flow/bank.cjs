// Nobody can guess its sign-up. Two withdrawals at once overdraw a wallet. SCHEME is `cookie` or `token`.
const { randomUUID } = require('node:crypto');
const { appendFile, readFile } = require('node:fs/promises');
const express = require('express');

const [users, wallets] = [[], new Map()];
let closedUntil = 0;
express()
  .use(express.json())
  .post('/members', ({ body: { person = {}, password, inviteCode } }, response) => {
    if (inviteCode !== 'open-sesame-77') return response.status(400).json({ error: 'not invited' });
    if (
      users.some(
        (one) => one.email === person.email || one.phone === person.phone || one.alias === person.alias,
      )
    )
      return response.sendStatus(409);
    response.json({ id: users.push({ ...person, password, ticket: randomUUID() }) });
  })
  .post('/enter', ({ body: { email, password } }, response) => {
    const { ticket } = users.find((one) => one.email === email && one.password === password) ?? {};
    if (!ticket) return response.sendStatus(401);
    if (Date.now() < closedUntil) return response.set('retry-after', '5').sendStatus(429);
    closedUntil = Date.now() + 5000;
    process.env.SCHEME === 'cookie'
      ? response.cookie('sid', ticket).end()
      : response.json({ pass: { ticket } });
  })
  .use((request, response, next) => {
    const { cookie, 'x-ticket': sent } = request.headers;
    request.user = users.find(({ ticket }) => cookie === `sid=${ticket}` || sent === `Mine ${ticket}`);
    request.user ? next() : response.sendStatus(401);
  })
  .post('/wallets', async ({ user, body: { amount } }, response) => {
    const id = randomUUID();
    wallets.set(id, { user, amount });
    await appendFile(`${id}.txt`, '');
    response.json({ wallet: { id } });
  })
  .post('/wallets/:id/withdraw', async ({ user, params: { id }, body: { amount, password } }, response) => {
    const wallet = wallets.get(id);
    if (wallet?.user !== user || password !== user.password) return response.sendStatus(403);
    if (!(amount <= wallet.amount - (await readFile(`${id}.txt`)).length)) return response.sendStatus(400);
    response.end(await appendFile(`${id}.txt`, 'x'.repeat(amount)));
  })
  .post('/echo', ({ user }, response) => response.status(418).end(`no ${user.password}`))
  .listen(80);
