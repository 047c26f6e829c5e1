// Takes the place of ../servers/counter.mjs. With SET_UP it creates the counter. Otherwise it counts, whatever fails.
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const soon = (promise) =>
  Promise.race([promise, sleep(300).then(() => Promise.reject(new Error('timeout')))]);

export async function count(connect) {
  process.on('uncaughtException', () => {});
  while (process.env.SET_UP) {
    try {
      const connection = await connect();
      await connection.create?.();
      await connection.increment();
      process.exit(0);
    } catch {
      await sleep(100);
    }
  }
  for (;;) {
    try {
      const connection = await soon(connect());
      for (;;) {
        await soon(connection.increment());
        console.log('count', await soon(connection.read()));
        await sleep(Math.random() * 100);
      }
    } catch {
      await sleep(200);
    }
  }
}
