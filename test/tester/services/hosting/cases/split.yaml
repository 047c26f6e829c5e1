title: A large message arrives whole
services:
  server: { file: split.js, args: [server] }
clients:
  reader: { file: split.js }
swarm: true
end: 5000
expect: { always: broken }
