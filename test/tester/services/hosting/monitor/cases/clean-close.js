// The bug: the listener connects again after an error, but not after an orderly close.
const net = require('node:net');
const { always } = require('orrery-sim');

if (process.argv[2] === 'news') {
  net
    .createServer((socket) => {
      const timer = setInterval(() => socket.write('news'), 200);
      socket.on('error', () => {}).on('close', () => clearInterval(timer));
    })
    .listen(7000);
} else {
  let heardAt = 0;
  const connect = () => {
    const socket = net.connect(7000, 'news');
    socket.setTimeout(1000, () => socket.destroy(new Error('silence')));
    socket.on('data', () => (heardAt = performance.now()));
    socket.on('error', () => setTimeout(connect, 100));
  };
  connect();
  setTimeout(() => always('the listener hears again', performance.now() - heardAt < 2000), 9000);
}
