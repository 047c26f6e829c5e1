import { EXIT, type ExitStatus } from '../../src/base/os/exit-status.ts';
import { badUsage } from '../../src/base/os/user-error.ts';
import type { MutantsFlags } from '../../src/cli/mutants.ts';
import { err, out } from '../../src/cli/output.ts';
import { choosePaint } from '../../src/cli/paint.ts';
import { ProgressLine } from '../../src/cli/progress-line.ts';
import { CoreBundler } from './core-bundler.ts';
import type { Catch } from './hunt.ts';
import type { Mutant } from './mutant.ts';
import { formatMutantsPage } from './page.ts';
import { runInWorker } from './run-in-worker.ts';
import { HUNTS, listHunts, MUTANTS } from './subjects.ts';
import { formatMutants, type MutantResult, type MutantsReport } from './table.ts';
import type { Finding } from './worker.ts';

const SHRINK_RUNS = 5000;

/**
 * Runs the hunts for each mutant until a checker reports it. Then runs all hunts on the unchanged core, under as many
 * seeds, to rule out false alarms.
 */
export async function testMutants(request: MutantsFlags): Promise<ExitStatus> {
  const mutants = request.unmodifiedOnly ? [] : findMutants(request.names);
  const bundler = new CoreBundler();
  const paint = await choosePaint(request.color);
  const progress = new ProgressLine(mutants.length + 1);
  const fates: MutantResult[] = [];
  for (const mutant of mutants) {
    progress.step(mutant.name);
    fates.push(await testMutant(bundler, mutant, request));
  }
  progress.step('the core as it is');
  const seeds = request.unmodifiedOnly
    ? request.seedCount
    : fates.reduce((most, fate) => Math.max(most, fate.seeds), 1);
  const script = await bundler.script(undefined);
  const hunts = HUNTS.map(({ name }) => name);
  const baseline = await runInWorker(script, { kind: 'hunt', hunts, seeds }, () => false);
  const report: MutantsReport = { fates, sound: { seeds, catches: listCatches(baseline) } };
  err.clearProgress();
  if (request.json) out.line(JSON.stringify(report, undefined, 2));
  else
    for (const line of request.markdown ? formatMutantsPage(report) : formatMutants(report, paint))
      out.line(line);
  if (report.sound.catches.length > 0) return EXIT.failed;
  return fates.every(({ mutant, catches }) => mutant.escapes !== undefined || catches.length > 0)
    ? EXIT.ok
    : EXIT.failed;
}

async function testMutant(
  bundler: CoreBundler,
  mutant: Mutant,
  request: MutantsFlags,
): Promise<MutantResult> {
  const script = await bundler.script(mutant);
  const hunted = await runInWorker(
    script,
    { kind: 'hunt', hunts: listHunts(mutant), seeds: request.seedCount },
    (finding) => finding.kind === 'hunted' && finding.catches.length > 0,
  );
  const catches = listCatches(hunted);
  const seeds = hunted.reduce((last, finding) => (finding.kind === 'hunted' ? finding.seed : last), 0);
  const fate = { mutant, seeds, catches };
  const [caught] = catches;
  if (!request.shrink || caught === undefined || caught.seed === 0) return fate;
  const start = performance.now();
  const job = { kind: 'shrink', caught, runs: SHRINK_RUNS } as const;
  const [shrunk] = await runInWorker(script, job, () => false);
  const milliseconds = Math.round(performance.now() - start);
  return shrunk === undefined ? fate : { ...fate, shrunk, milliseconds };
}

/** The failures among the findings. A core that hangs or crashes counts as caught. */
function listCatches(findings: readonly Finding[]): readonly Catch[] {
  return findings.flatMap((finding) => {
    if (finding.kind === 'hunted') return finding.catches;
    return finding.kind === 'lost' ? [{ hunt: '', seed: 0, fingerprint: `clock: ${finding.reason}` }] : [];
  });
}

function findMutants(names: readonly string[]): readonly Mutant[] {
  const known = MUTANTS.map(({ name }) => name);
  const wrong = names.find((name) => !known.includes(name));
  if (wrong !== undefined) throw badUsage(`no mutant is called ${wrong}; allowed: ${known.join(', ')}`);
  return names.length === 0 ? MUTANTS : MUTANTS.filter(({ name }) => names.includes(name));
}
