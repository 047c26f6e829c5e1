// One API on several frameworks. Its refusals say nothing, so only what the handlers read can lead to a valid request.
const items = [];
// They stay in the heap, as they do in an application with a module for each.
export const innerRouters = [];

const HANDLERS = [
  [
    'post',
    '/items',
    ({ item }) =>
      item?.title &&
      typeof item.price === 'number' &&
      ['new', 'used'].includes(item.grade) && { id: 70 + items.push(item) },
  ],
  [
    'put',
    '/items/:id',
    ({ lines }, { id }) =>
      items[id - 71] && Array.isArray(lines) && lines.map((line) => line.quantity)[0] > 0 && {},
  ],
];

function listenWithExpress({ default: express }) {
  const router = express.Router();
  for (const [method, path, handle] of HANDLERS)
    router[method](path, ({ body, params }, response) => {
      const result = handle(body, params);
      response.status(result ? 200 : 400).json(result || {});
    });
  express().use(express.json()).use('/shop', router).listen(80);
}

const LISTENERS = {
  express: listenWithExpress,
  express4: listenWithExpress,
  fastify({ fastify }) {
    const addRoutes = (inner, _, done) => {
      for (const [method, path, handle] of HANDLERS)
        inner[method](path, ({ body, params }, reply) => handle(body, params) || reply.code(400).send());
      done();
    };
    fastify().register(addRoutes, { prefix: '/shop' }).listen({ host: '0.0.0.0', port: 80 });
  },
  async koa({ default: Koa }) {
    const { default: Router } = await import('@koa/router');
    const router = new Router();
    for (const [method, path, handle] of HANDLERS)
      router[method](path, async (context) => {
        context.body =
          handle(JSON.parse(Buffer.concat(await context.req.toArray())), context.params) ||
          context.throw(400);
      });
    innerRouters.push(router);
    new Koa().use(new Router().use('/shop', router.routes()).routes()).listen(80);
  },
  async hono({ Hono }) {
    const { serve } = await import('@hono/node-server');
    const router = new Hono();
    for (const [method, path, handle] of HANDLERS)
      router[method](path, async (context) => {
        const result = handle(await context.req.json(), context.req.param());
        return context.json(result || {}, result ? 200 : 400);
      });
    innerRouters.push(router);
    serve({ fetch: new Hono().route('/shop', router).fetch, port: 80 });
  },
};

LISTENERS[process.argv[2]](await import(process.argv[2]));
