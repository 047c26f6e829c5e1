// The bug: after eight failures in a row the worker stops asking, for ever.
const { always } = require('orrery-sim');

if (process.argv[2] === 'queue') {
  require('node:http')
    .createServer((_, response) => response.end('job'))
    .listen(80);
} else {
  let failures = 0;
  let lastJobAt = 0;
  const ask = async () => {
    try {
      await (await fetch('http://queue/', { signal: AbortSignal.timeout(1000) })).text();
      [failures, lastJobAt] = [0, performance.now()];
    } catch {
      if (++failures === 8) return;
    }
    setTimeout(ask, 1000);
  };
  ask();
  setTimeout(() => always('the worker takes jobs again', performance.now() - lastJobAt < 5000), 59_000);
}
