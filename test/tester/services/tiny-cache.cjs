// A few commands in the protocol of Redis, for tests that only need some server to talk to.
const values = new Map();
const toBulk = (text) => (text === undefined ? '$-1' : `$${text.length}\r\n${text}`);

function add(key, amount) {
  values.set(key, `${Number(values.get(key) ?? 0) + amount}`);
  return `:${values.get(key)}`;
}

const COMMANDS = {
  PING: () => '+PONG',
  INFO: () => toBulk('loading:0'),
  GET: (key) => toBulk(values.get(key)),
  SET: (key, value) => values.set(key, value) && '+OK',
  INCR: (key) => add(key, 1),
  DECR: (key) => add(key, -1),
  // There are no lists, so it waits for ever.
  BLPOP: () => undefined,
};

require('node:net')
  .createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (chunk) => {
        // A chunk has whole commands, and no word has a line break or starts with `*`.
        const replies = `${chunk}`.split(/^\*\d+\r\n/m).flatMap((request) => {
          const [name, ...args] = request.split('\r\n').filter((_, index) => index % 2 === 1);
          if (name === undefined) return [];
          const run = COMMANDS[name.toUpperCase()] ?? (() => `-ERR unknown command '${name}'`);
          return run(...args) ?? [];
        });
        if (replies.length > 0) socket.write(`${replies.join('\r\n')}\r\n`);
      }),
  )
  .listen(6379);
