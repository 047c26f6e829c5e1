// The bug: a call that is under way when the connection breaks is forgotten, and never settles.
const net = require('node:net');
const { always } = require('orrery-sim');

if (process.argv[2] === 'server') {
  net.createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7000);
} else {
  let waiting = [];
  let socket;
  const connect = () => {
    socket = net.connect(7000, 'server').on('error', () => {});
    socket.on('data', (bytes) => {
      for (const resolve of waiting.splice(0, bytes.length)) resolve();
    });
    socket.on('close', () => {
      connect();
      waiting = [];
    });
  };
  connect();
  const call = () => new Promise((resolve) => waiting.push(resolve) && socket.write('?'));
  let open = 0;
  const timer = setInterval(() => ++open && call().then(() => open--), 100);
  setTimeout(() => clearInterval(timer), 3000);
  if (process.env.CLAIM) setTimeout(() => always('every call settles', open === 0), 20_000);
  else always('the client starts', true);
}
