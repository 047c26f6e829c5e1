const { appendFile, stat } = require('node:fs/promises');
const { pbkdf2, randomUUID } = require('node:crypto');

require('node:http')
  .createServer(async (_, response) => {
    await appendFile('count', '.', { flush: true });
    const { size } = await stat('count');
    pbkdf2('a', 'b', 1, 4, 'sha1', () => response.end(`${size} ${randomUUID()} ${Date.now()}`));
  })
  .listen(8080);
