import { existsSync, mkdirSync } from 'node:fs';

function afterRestart() {
  console.log('restarted', Math.random());
}

const beforeKill = () => mkdirSync('marker');

class Log {
  neverCalled() {
    console.log('never');
  }
}

console.log('ready');
setTimeout(() => (existsSync('marker') ? afterRestart() : beforeKill()), 50);
setTimeout(() => new Log().neverCalled(), 100_000);
