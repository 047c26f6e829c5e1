// Each key is a subject of one stream, as in a key-value bucket. This speaks NATS's text protocol, and sends nothing twice.
import { connect } from 'node:net';

/** The codes for a message and for a whole stream that do not exist. */
const NOT_FOUND = [10037, 10059];
const connections = new Map();
const callbacks = new Map();
let requestCount = 0;

function open(host) {
  const socket = connect(4222, host).setEncoding('utf8');
  let [unread, inbox] = ['', undefined];
  socket.on('data', (text) => {
    const lines = (unread + text).split('\r\n');
    unread = lines.pop();
    for (const line of lines) {
      if (line === 'PING') socket.write('PONG\r\n');
      callbacks.get(inbox)?.(JSON.parse(line));
      inbox = /^MSG (\S+)/.exec(line)?.[1];
    }
  });
  socket.on('error', () => {}).on('close', () => connections.delete(host));
  socket.write(`CONNECT {"verbose":false}\r\nSUB inbox.${host}.* 1\r\n`);
  connections.set(host, socket);
  return socket;
}

export async function request(host, subject, body, allowedErrors = []) {
  const inbox = `inbox.${host}.${++requestCount}`;
  const reply = await new Promise((resolve, reject) => {
    callbacks.set(inbox, resolve);
    setTimeout(reject, 1500, new Error('no reply'));
    (connections.get(host) ?? open(host)).write(`PUB ${subject} ${inbox} ${body.length}\r\n${body}\r\n`);
  }).finally(() => callbacks.delete(inbox));
  if (reply.error && !allowedErrors.includes(reply.error.err_code)) throw new Error(reply.error.description);
  return reply;
}

export const put = ({ host, key, value }) => request(host, `pairs.${key}`, value);

export async function read({ host, key }) {
  const { message } = await request(host, '$JS.API.STREAM.MSG.GET.pairs', `{"last_by_subj":"pairs.${key}"}`, NOT_FOUND);
  return message && atob(message.data);
}

export const leads = async ({ host }) => (await request(host, '$JS.API.STREAM.INFO.pairs', '')).cluster.leader === host;
