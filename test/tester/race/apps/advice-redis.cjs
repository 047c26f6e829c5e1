// One bug for each piece of advice. The fix does what the advice says.
const { serve, isFixed } = require('./serve.cjs');

const Redis = require('ioredis');

const APPEND = "redis.call('SET', KEYS[1], (redis.call('GET', KEYS[1]) or '') .. 'x')";

// Each request has a connection of its own.
const route = (work) => (body) => {
  const redis = new Redis({ host: 'redis', enableReadyCheck: false });
  return work(redis, body).finally(() => redis.disconnect());
};

route((redis) => redis.set('code', 'ann'))();
serve({
  'POST /prize': route(async (redis) => {
    if ((await redis.get('prize')) !== null) return 409;
    return (await redis.set('prize', 'taken', ...(isFixed ? ['NX'] : []))) === null ? 409 : 200;
  }),
  'POST /owner': route(async (redis, { name }) => {
    if ((await redis.get('owner')) !== null) return 409;
    return (await redis.set('owner', name, ...(isFixed ? ['NX'] : []))) === null ? 409 : 200;
  }),
  'POST /code': route(async (redis) => {
    const owner = await redis.get('code');
    return owner !== null && ((await redis.del('code')) === 1 || !isFixed) ? [200, { owner }] : 410;
  }),
  'POST /views': route(async (redis) => {
    await (isFixed ? redis.incrby('views', 1) : redis.set('views', Number(await redis.get('views')) + 1));
    return 200;
  }),
  'POST /marks': route(async (redis) => {
    await (isFixed
      ? redis.eval(APPEND, 1, 'marks')
      : redis.set('marks', `${(await redis.get('marks')) ?? ''}x`));
    return 200;
  }),
  'POST /move': route(async (redis) => {
    await (isFixed
      ? redis.multi().decr('left').incr('right').exec()
      : redis.decr('left').then(() => redis.incr('right')));
    return 200;
  }),
});
