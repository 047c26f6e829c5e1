import { retry, sleepUntil } from './waits.mjs';

const send = (host, key, options) =>
  retry(async () => {
    // The server has no timeout on its connection to a leader that has lost power.
    const signal = AbortSignal.timeout(7000);
    const response = await fetch(`http://${host}:8000/${key}`, { ...options, signal });
    const text = (await response.text()).trim();
    if (text.startsWith('Error')) throw new Error(text);
    return text;
  });

await send('db1', 'a', { method: 'PUT', body: 'before' });
await sleepUntil(36_000);
await send('db2', 'b', { method: 'PUT', body: 'during' });
console.log('without db1:', await send('db3', 'a'), await send('db3', 'b'));
await sleepUntil(69_800);
await send('db2', 'c', { method: 'PUT', body: 'last' });
await sleepUntil(72_000);
console.log('at db1:', await send('db1', 'a'), await send('db1', 'b'), await send('db1', 'c'));
