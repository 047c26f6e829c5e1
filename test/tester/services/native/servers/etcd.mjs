import { count } from './counter.mjs';

async function call(method, fields) {
  const body = JSON.stringify({ key: btoa('n'), ...fields });
  const response = await fetch(`http://app1:2379/v3/kv/${method}`, { method: 'POST', body });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** `fetch` may still have a connection from before the power failure, which the server resets. */
const readRange = () => call('range').catch(() => call('range'));

let sent = 0;
await count(async () => ({
  increment: () => call('put', { value: btoa(sent + 1) }).then(() => ++sent),
  read: async () => Number(atob((await readRange()).kvs?.[0].value ?? '')),
}));
