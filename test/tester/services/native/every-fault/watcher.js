// Asks the service every 20 ms, over a new connection. The request is a command of Redis.
import { connect } from 'node:net';

setInterval(() => {
  connect(6379, 'app')
    .on('error', () => {})
    .resume()
    .end('INCR n\r\nTIME\r\nQUIT\r\n');
}, 20);
