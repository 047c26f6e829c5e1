// A small API with its description. SCHEME is `cookie`, or the word before a token. Two likes at once lose one.
const { randomUUID } = require('node:crypto');
const { readFile, rename, writeFile } = require('node:fs/promises');
const { connect } = require('node:net');

const { SCHEME } = process.env;
const [users, posts] = [[], new Map()];
const json = (properties) => ({
  requestBody: {
    content: { 'application/json': { schema: { properties, required: Object.keys(properties) } } },
  },
});
const credentials = json({ email: { type: 'string' }, password: { type: 'string' } });
const ODD = `'\`\${process.exit(7)}\`\\\n\u2028*/`;
const paths = {
  '/logout': { post: {} },
  '/posts/{postId}/likes': { post: {} },
  '/posts/{id}': {
    delete: {},
    put: {
      requestBody: {
        content: { 'multipart/form-data': { schema: { properties: { image: { format: 'binary' } } } } },
      },
    },
  },
  '/pins': { post: json({ post_id: { type: 'string' } }) },
  '/posts': {
    post: {
      ...json({ title: { example: ODD }, [ODD]: { type: 'integer' } }),
      responses: {
        201: { links: { share: { operationId: 'share', parameters: { ticket: '$response.body#/hint' } } } },
      },
    },
  },
  '/shares/{ticket}': { post: { operationId: 'share' } },
  '/sessions': { post: credentials },
  '/users': { post: credentials },
  '/pins/{id}': {
    delete: { parameters: [{ in: 'header', name: 'X-By', required: true, example: 'Łukasz' }] },
  },
  '/bans': { post: {} },
  [`/${ODD}`]: { post: {} },
};

async function sendMail(to, text) {
  const socket = connect(25, 'mail');
  const lines = [
    'HELO app',
    'MAIL FROM:<app@example.com>',
    `RCPT TO:<${to}>`,
    'DATA',
    `Subject: Hi\r\n\r\n${text}\r\n.`,
  ];
  for await (const _ of socket) if (lines.length > 0) socket.write(`${lines.shift()}\r\n`);
}

async function handle(route, id, body, user, text) {
  const named = users.find(({ email }) => email === body.email);
  if (route === 'GET /openapi.json')
    return [200, { openapi: '3.1.0', servers: [{ url: 'https://club.example/v2' }], paths }];
  if (route === 'POST /v2/users' && !named) {
    users.push({ ...body, code: randomUUID() });
    sendMail(body.email, `Go to https://club.example/welcome/${users.at(-1).code}`);
    return [201];
  }
  if (route === 'GET /welcome/?') return [200, delete users.find(({ code }) => code === id)?.code];
  if (route === 'POST /v2/sessions' && named?.password === body.password && !named.code) {
    named.token ??= randomUUID();
    return SCHEME === 'cookie'
      ? [200, {}, { 'set-cookie': `sid=${named.token}; Path=/` }]
      : [200, { data: { token: named.token } }];
  }
  if (!route.includes(' /v2/')) return [404];
  if (!user) return [401];
  if (route === 'POST /v2/logout') return [204, delete user.token];
  if (route === 'POST /v2/bans') return [user.email === 'root' ? 201 : 403];
  if (route === 'POST /v2/posts' && body.title === ODD && body[ODD] === 1) {
    if (body.topic !== 'news')
      return [400, { message: body.topic ? '"topic" must be one of [news, sports]' : '"topic" is required' }];
    const post = { id: randomUUID(), hint: randomUUID() };
    posts.set(post.id, { ...post, user });
    return [201, post];
  }
  if (route === 'POST /v2/shares/?' && [...posts.values()].some(({ hint }) => hint === id)) return [201];
  if (route === 'DELETE /v2/pins/k77') return [204];
  const post = posts.get(id ?? body.post_id);
  if (!post) return [404, ODD];
  if (route === 'POST /v2/pins') return [201, undefined, { location: '/v2/pins/k77' }];
  if (route === 'POST /v2/posts/?/likes' && post.user !== user) {
    const temporary = `likes.${randomUUID()}`;
    await writeFile(temporary, `${Number(await readFile('likes.txt', 'utf8').catch(() => 0)) + 1}`);
    return [201, await rename(temporary, 'likes.txt')];
  }
  if (post.user !== user) return [403];
  return route === 'DELETE /v2/posts/?' ? [204, posts.delete(id)] : [text.includes('PNG') ? 200 : 400];
}

users.push({ email: 'root', password: 'a:b' });
require('node:http')
  .createServer(async (request, response) => {
    const { method, url, headers } = request;
    const text = `${Buffer.concat(await request.toArray())}`;
    const [id] = /[\da-f-]{36}/.exec(url) ?? [];
    const user = users.find(
      ({ token }) => headers.cookie === `sid=${token}` || headers.authorization === `${SCHEME} ${token}`,
    );
    const [status, body, more] = await handle(
      `${method} ${url.replace(id, '?')}`,
      id,
      text.startsWith('{') ? JSON.parse(text) : {},
      user,
      text,
    );
    response.writeHead(status, more).end(JSON.stringify(body));
  })
  .listen(3000);
