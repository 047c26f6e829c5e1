// The bug: nobody handles the promise of the warm-up, which fails when the connection is reset.
const net = require('node:net');

if (process.argv[2] === 'server') {
  net.createServer((socket) => setTimeout(() => socket.resetAndDestroy(), 50)).listen(7000);
} else {
  const warmUp = () =>
    new Promise((resolve, reject) => net.connect(7000, 'server').on('data', resolve).on('error', reject));
  warmUp();
}
