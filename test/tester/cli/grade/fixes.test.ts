/** The way from a finding to its fix, with the printed commands. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { runApplication } from '../../../cli/application.ts';
import { formatStoreScenario, LOG_STORE } from '../../grade/search/stores.ts';
import { writeProject } from '../../services/hosting/run-project.ts';

const SWARM = 'swarm: { rounds: 1, failover: 300, faults: [crash], busy: false }';
const GRADE = 'grade orrery.yaml --rows crash-all --fail-fast --seeds 1 --no-coverage';

function createProject(t, store, rest = SWARM) {
  const folder = dirname(writeProject(t, formatStoreScenario({ rest }), { 'store.js': store }));
  return {
    folder,
    run: (words) => runApplication(words.split(' '), folder),
    read: (name) => readFileSync(join(folder, name), 'utf8'),
    edit: (text) => writeFileSync(join(folder, 'store.js'), text),
  };
}

const countCrashes = (text) => text.match(/crash: /g).length;

test('grade saves the cut run beside the whole one, and a check of a fix answers with it first', (t) => {
  const { folder, run, read, edit } = createProject(t, LOG_STORE);
  const first = run(`${GRADE} --workers 2`);
  const [cut, whole] = ['', '.whole'].map((name) => read(`out/grade/orrery/crash-all-1${name}.yaml`));
  t.is(countCrashes(cut), 1);
  t.true(countCrashes(whole) > 1);
  t.is(/key: .*/.exec(cut)[0], /key: .*/.exec(whole)[0]);
  t.regex(first.stdout, /The page also has the names of the rows that --rows skipped/);
  t.notRegex(first.stdout, /has had no run|kill-all/);

  const { stdout } = run('explain out/grade/orrery/crash-all-1.yaml');
  t.regex(
    stdout,
    /failed: .*– the run passes if this survives .* log.*\n +1\. .*last calls .*has to survive/s,
  );
  t.is(stdout.match(/the stack of /g).length, 1);
  t.notRegex(stdout, /shorter run|shrunk/);
  t.regex(stdout, /shrink +.* explain .*crash-all-1.yaml --seed 1 --time 2m/);

  const again = run(`${GRADE} --workers 1`);
  t.regex(
    again.stderr,
    /the saved run fails again: a write is acknowledged before any copy is synced.*rows planned/s,
  );
  t.regex(read(/explain (\S+)/.exec(again.stdout)[1]), /unshrunk: crash-all-1\.whole\.yaml/);

  cpSync(join(folder, 'out'), join(folder, 'other'), { recursive: true });
  // The bug is still there, but the power now fails before the store accepts a write.
  edit(LOG_STORE.replace('try {', "if (Date.now() % 60000 < 900) return 'error'; $&"));
  t.regex(run(`${GRADE} --workers 1 --out other`).stderr, /undecided \(no write has succeeded before/);

  // The fix is right, and a second bug shows only after more restarts than the cut run has.
  edit(`${LOG_STORE.replace('process.env.SYNC', 'true')}
fs.appendFileSync('starts', '+', { flush: true });
if (fs.statSync('starts').size > 2) throw new Error('too many starts');`);
  const fixed = run(`${GRADE} --workers 1`);
  t.is(fixed.status, 1);
  t.regex(
    fixed.stderr,
    /the saved run passes now, but the rows still have to confirm the fix: a write is acknowledged.*rows planned/s,
  );
  t.regex(fixed.stdout, /new: .*Earlier causes:\s+the saved run passes now/s);
});

test('a saved run whose crash point is gone is undecided', (t) => {
  const synced = LOG_STORE.replace('process.env.SYNC', 'true');
  const rewrite = `if (values.size % 5 === 4) {
    const all = fs.readFileSync('log');
    fs.ftruncateSync(log), fs.fsyncSync(log), fs.writeSync(log, all);
  }`;
  const { run, edit } = createProject(t, synced.replace('try {', `$& ${rewrite}`));
  t.is(run(`${GRADE} --workers 1`).status, 1);
  edit(synced);
  const { status, stderr } = run(`${GRADE} --workers 1`);
  t.regex(stderr, /the saved run is undecided \(no host has reached the crash point/);
  t.is(status, 0);
});

test('explain cuts a run that is still whole, and its commands lead to the cut run', (t) => {
  const crashes = [200, 500, 800].map((at) => `{ at: ${at}, crash: all, unsynced: lost, until: ${at + 50} }`);
  const { run, read } = createProject(t, LOG_STORE, `timeFrom: ready\nheal: 1000\nfaults: [${crashes}]`);
  const { stdout } = run('explain orrery.yaml');
  t.regex(stdout, /failed: .*shows the shorter run.*passes if/s);
  t.is(countCrashes(read('out/orrery/1/cut.yaml')), 1);
  t.regex(stdout, /replay out\/orrery\/1\/cut\.yaml .*--step/);
});

test('explain does not say that the last fault alone causes a failure', (t) => {
  const store = `${LOG_STORE}
fs.appendFileSync('starts', '+');
if (fs.statSync('starts').size > 2) values.clear();`;
  const kills = [200, 500].map((at) => `{ at: ${at}, kill: all, until: ${at + 50} }`);
  const { run } = createProject(t, store, `timeFrom: ready\nheal: 700\nfaults: [${kills}]`);
  t.regex(run('explain orrery.yaml').stdout, /needs the fault of step \d+, and may need earlier ones/);
});
