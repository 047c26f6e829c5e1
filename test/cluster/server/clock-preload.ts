/** Loaded into a node with `--import`. Its system clock is wrong by the milliseconds in the file `CLOCK_FILE`. */
import { readFileSync } from 'node:fs';

const readWrongMs = (): number => Number(readFileSync(process.env['CLOCK_FILE'] ?? '', 'utf8'));
const readDate = Date.now;
let wrongMs = readWrongMs();

Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + wrongMs });
Date.now = (): number => readDate() + wrongMs;
setInterval(() => {
  wrongMs = readWrongMs();
}, 100).unref();
