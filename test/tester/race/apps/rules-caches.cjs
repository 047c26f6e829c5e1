// A stale value that lasts for an hour or a minute, and a rate limit that keeps its entries as bytes.
const { randomBytes } = require('node:crypto');
const Redis = require('ioredis');
const { isFixed, serve } = require('./serve.cjs');

const route = (work) => () => {
  const redis = new Redis({ host: 'redis', enableReadyCheck: false });
  return work(redis).finally(() => redis.disconnect());
};

serve({
  'GET /motto': route(async (redis) => {
    await redis.set('cached', (await redis.get('motto')) ?? 'old', 'EX', isFixed ? 60 : 3600);
    return 200;
  }),
  'PUT /motto': route((redis) =>
    redis
      .multi()
      .set('motto', 'fresh')
      .del('cached')
      .exec()
      .then(() => 200),
  ),
  'POST /tries': route(async (redis) => {
    if (isFixed) return (await redis.incr('tries')) > 3 ? 429 : 200;
    const earlier = (await redis.getBuffer('tries')) ?? Buffer.of(0x80);
    if (earlier.length > 3 * 32) return 429;
    await redis.set('tries', Buffer.concat([earlier, randomBytes(32)]), 'EX', 3600);
    return 200;
  }),
});
