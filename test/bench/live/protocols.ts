export type Verb = 'put' | 'get' | 'delete';

/** `refused`: the server replies at once that it is overloaded. `failed`: any other reply that is no success. */
export type Outcome = 'ok' | 'refused' | 'failed';

/** As much of a protocol as a load needs: how to format requests, and how to find the end of a reply. */
export interface Protocol {
  readonly put: (key: string, value: string) => string;
  readonly get: (key: string) => string;
  readonly delete: (key: string) => string;
  /** @returns length and outcome of the first reply; undefined while it is incomplete */
  readonly parseReply: (
    received: string,
  ) => { readonly length: number; readonly outcome: Outcome } | undefined;
}

export const PROTOCOLS = {
  orrery: http('/kv/'),
  linearizable: http('/kv/', '?level=linearizable'),
  etcd: etcd(),
  redis: redis(),
};
export type ProtocolName = keyof typeof PROTOCOLS;

function http(path: string, query = ''): Protocol {
  return {
    put: (key, value) => formatRequest('PUT', `${path}${key}${query}`, `{"value":"${value}"}`),
    get: (key) => `GET ${path}${key}${query} HTTP/1.1\r\nhost: localhost\r\n\r\n`,
    delete: (key) => `DELETE ${path}${key}${query} HTTP/1.1\r\nhost: localhost\r\n\r\n`,
    parseReply: parseHttpReply,
  };
}

/** The JSON gateway of etcd. Only for the time that a killed member costs, never for rates. */
function etcd(): Protocol {
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  return {
    put: (key, value) =>
      formatRequest('POST', '/v3/kv/put', `{"key":"${base64(key)}","value":"${base64(value)}"}`),
    get: (key) => formatRequest('POST', '/v3/kv/range', `{"key":"${base64(key)}"}`),
    delete: (key) => formatRequest('POST', '/v3/kv/deleterange', `{"key":"${base64(key)}"}`),
    parseReply: parseHttpReply,
  };
}

function redis(): Protocol {
  const command = (...args: readonly string[]) =>
    `*${args.length}\r\n${args.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
  return {
    put: (key, value) => command('SET', key, value),
    get: (key) => command('GET', key),
    delete: (key) => command('DEL', key),
    parseReply: (received) => {
      const end = received.indexOf('\r\n');
      if (end === -1) return undefined;
      const bytes = received.startsWith('$') ? Math.max(-2, Number(received.slice(1, end))) + 2 : 0;
      const length = end + 2 + bytes;
      const isOk = !received.startsWith('-') && bytes !== 1;
      return received.length < length ? undefined : { length, outcome: isOk ? 'ok' : 'failed' };
    },
  };
}

function formatRequest(method: string, path: string, body: string): string {
  const head = `${method} ${path} HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\n`;
  return `${head}content-length: ${body.length}\r\n\r\n${body}`;
}

function parseHttpReply(received: string): ReturnType<Protocol['parseReply']> {
  const end = received.indexOf('\r\n\r\n');
  if (end === -1) return undefined;
  const length = end + 4 + Number(/\r\ncontent-length: (\d+)/i.exec(received)?.[1] ?? 0);
  if (received.length < length) return undefined;
  return {
    length,
    outcome: received.startsWith('HTTP/1.1 20') ? 'ok' : classifyError(received.slice(0, end)),
  };
}

function classifyError(head: string): Outcome {
  return /^HTTP\/1\.1 (429|503) [\s\S]*\r\nretry-after: /i.test(head) ? 'refused' : 'failed';
}
