// The bug: a payment is sent again when its connection breaks, although the bank may have booked it.
const net = require('node:net');
const { always } = require('orrery-sim');

if (process.argv[2] === 'bank') {
  const booked = new Set();
  net
    .createServer((socket) => {
      socket
        .on('error', () => {})
        .on('data', (bytes) => {
          always('a payment is booked once', !booked.has(`${bytes}`));
          booked.add(`${bytes}`);
          socket.write('ok');
        });
    })
    .listen(7000);
} else {
  let payment = 1;
  const connect = () => {
    const socket = net.connect(7000, 'bank', () => pay());
    const pay = () => socket.writable && socket.write(`${payment}`);
    socket.on('data', () => ++payment <= 40 && setTimeout(pay, 50));
    socket.on('error', () => {}).on('close', () => setTimeout(connect, 100));
  };
  connect();
}
