// An outside service that accepts everything.
require('node:http')
  .createServer((request, response) => request.resume().on('end', () => response.end('{}')))
  .listen(80);
