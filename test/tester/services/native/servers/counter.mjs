// A client that increments a counter until its server loses power, and then prints whether the count is still there.
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const sleepUntil = (time) => sleep(time - (Date.now() - Date.UTC(2020, 0)));

/** `connect` resolves to `{ create?, increment, read }`. The server fails at CRASH, and is back by RESTART. */
export async function count(connect) {
  let acknowledged = 0;
  let isCounting = true;
  (async () => {
    const first = await connect();
    await first.create?.();
    while (isCounting) {
      acknowledged = await first.increment();
      await sleep(Math.random() * 20);
    }
  })().catch((error) => isCounting && console.log(error.message));
  await sleepUntil(Number(process.env.CRASH) - 1);
  isCounting = false;
  await sleepUntil(Number(process.env.RESTART));
  if (acknowledged < 5) console.log('too few');
  else console.log((await (await connect()).read()) >= acknowledged ? 'kept' : 'lost');
}
