import { connect } from 'node:net';

/** Connects, and returns a function that sends bytes and resolves to the next message, whose size `measure` reads. */
export function openConnection(host, port, measure) {
  const socket = connect(port, host);
  const chunks = socket[Symbol.asyncIterator]();
  let received = Buffer.alloc(0);
  return async (request) => {
    if (request !== undefined) socket.write(request);
    while (received.length < 4 || received.length < measure(received))
      received = Buffer.concat([received, (await chunks.next()).value]);
    const message = received.subarray(0, measure(received));
    received = received.subarray(message.length);
    return message;
  };
}
