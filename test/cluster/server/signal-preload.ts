/**
 * Loaded into a node with `--import`. Its date starts out wrong by `WRONG_MS`. SIGUSR2 corrects the system clock, and
 * lets `LEAP_MS` pass at once. SIGWINCH prints the size of the heap, which needs `--expose-gc`.
 */
const [readMonotonic, readDate] = [performance.now.bind(performance), Date.now];
let wrongMs = Number(process.env['WRONG_MS'] ?? 0);
let leapedMs = 0;

Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + wrongMs });
performance.now = (): number => readMonotonic() + leapedMs;
Date.now = (): number => readDate() + wrongMs + leapedMs;

process.on('SIGUSR2', () => {
  wrongMs = 0;
  leapedMs += Number(process.env['LEAP_MS'] ?? 0);
});
process.on('SIGWINCH', () => {
  globalThis.gc?.();
  process.stdout.write(`heap ${process.memoryUsage().heapUsed} bytes\n`);
});
