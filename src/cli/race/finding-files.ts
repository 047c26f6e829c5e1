import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { applicationCommand } from '../../base/os/home.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { quotePath } from '../../base/os/quote.ts';
import { explainFailedWrite } from '../../base/os/system-error.ts';
import { formatScenario } from '../../runner/open/parse/format-scenario.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import type { RaceFinding, TrialRecord } from '../../runner/race/finding.ts';
import { toPlainScenario, withCopiedHost } from '../../runner/race/play/flow.ts';
import type { JudgedRow } from '../../runner/run/judge.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { relocateScenarioPaths } from '../../systems/protocol/load/relocate.ts';
import { REPORT_FILE, writeReport } from '../report/write-report.ts';

const ADVICE = 'choose another folder with --out DIR';
const INDEX_FILE = 'index.html';
/** Marks the scenarios that may be removed. */
const HEADER =
  '# Written by `orrery race`. The next search in this folder removes it, unless you delete this line.\n';
const MAX_NAME_LENGTH = 80;
/** That of the field `title`. */
const MAX_TITLE_LENGTH = 200;

/** Writes the scenario and the page of each finding. */
export class FindingFiles {
  readonly #testcase: Testcase;
  readonly #scenario: Scenario;
  readonly #folder: string;
  readonly #names = new Map<string, string>();

  constructor(testcase: Testcase, scenario: Scenario, folder: string) {
    this.#testcase = testcase;
    this.#scenario = scenario;
    this.#folder = folder;
  }

  /** Removes the index, and the scenarios and pages of an earlier search. Other files stay. */
  removeOld(): void {
    if (!existsSync(this.#folder)) return;
    explainFailedWrite(this.#folder, ADVICE, () => {
      rmSync(join(this.#folder, INDEX_FILE), { force: true });
      for (const entry of readdirSync(this.#folder, { withFileTypes: true })) {
        const path = join(this.#folder, entry.name);
        if (!entry.isFile() || !path.endsWith('.yaml') || !readFileSync(path, 'utf8').startsWith(HEADER))
          continue;
        const pageFolder = path.slice(0, -'.yaml'.length);
        rmSync(join(pageFolder, REPORT_FILE), { force: true });
        if (existsSync(pageFolder) && readdirSync(pageFolder).length === 0) rmdirSync(pageFolder);
        if (!this.#isRunning(path)) rmSync(path);
      }
    });
  }

  /** Saves a scenario that searches for this finding only, and returns the command that runs it. */
  saveScenario(finding: RaceFinding): string {
    const path = this.#getScenarioPath(finding);
    const [route = '', beside] = finding.operations ?? finding.routes;
    const { schedule } = finding;
    const scenario: Scenario = {
      ...this.#scenario,
      title: (beside === undefined
        ? `${route} happens wholly or not at all`
        : `${route} does not race with ${beside}`
      ).slice(0, MAX_TITLE_LENGTH),
      race: {
        route,
        ...(beside === undefined ? { crash: true } : { beside }),
        ...(schedule && { schedule }),
      },
    };
    // The user may have edited the file that is being run.
    if (!this.#isRunning(path))
      writeFile(
        path,
        HEADER + formatScenario(relocateScenarioPaths(scenario, this.#testcase.file, path)),
        ADVICE,
      );
    return this.#getCommand(finding);
  }

  /** Writes the page of a finding. Returns the path of that from the index. */
  savePage(finding: RaceFinding, { traffic, events, digest }: TrialRecord): string {
    const scenario = toPlainScenario(withCopiedHost(this.#scenario, finding.schedule?.from.copiedHost));
    const why = `${finding.title}: ${finding.effect}`;
    const witness = { kind: finding.key, why, events: [] };
    const row: JudgedRow = {
      checker: 'races',
      wanted: 'holds',
      verdict: 'broken',
      met: false,
      seen: why,
      witness,
    };
    const recording = {
      scenario,
      events,
      judged: { rows: [row], met: 'no' as const },
      points: undefined,
      digest,
    };
    const name = this.#getName(finding);
    const testcase = { name, file: this.#getScenarioPath(finding) };
    // `isReal`: the scenario alone does not repeat this run.
    writeReport(join(this.#folder, name), {
      testcase,
      command: this.#getCommand(finding),
      playCommand: '',
      recording,
      isReal: true,
      scenarioFile: this.#testcase.file,
      traffic,
    });
    return `${name}/${REPORT_FILE}`;
  }

  saveIndex(page: string): string {
    const path = join(this.#folder, INDEX_FILE);
    writeFile(path, page, ADVICE);
    return path;
  }

  #isRunning(path: string): boolean {
    return resolve(path) === resolve(this.#testcase.file);
  }

  #getCommand(finding: RaceFinding): string {
    return `${applicationCommand()} ${quotePath(this.#getScenarioPath(finding))}`;
  }

  #getScenarioPath(finding: RaceFinding): string {
    return join(this.#folder, `${this.#getName(finding)}.yaml`);
  }

  #getName({ key }: RaceFinding): string {
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const slug = (key.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-').slice(0, MAX_NAME_LENGTH);
    const name = [...this.#names.values()].includes(slug) ? `${slug}-${this.#names.size + 1}` : slug;
    this.#names.set(key, name);
    return name;
  }
}
