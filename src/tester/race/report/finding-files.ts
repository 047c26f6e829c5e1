import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { applicationCommand } from '../../../base/os/home.ts';
import { writeFile } from '../../../base/os/make-folder.ts';
import { quotePath } from '../../../base/os/quote.ts';
import { explainFailedWrite } from '../../../base/os/system-error.ts';
import { OUT_ADVICE } from '../../../runner/drive/result-files.ts';
import type { Recording } from '../../../runner/explain/recording.ts';
import { formatMovedScenario } from '../../../runner/open/moved-scenario.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import type { Testcase } from '../../../runner/open/testcase.ts';
import { REPORT_FILE } from '../../../runner/report/pages/write-report.ts';
import { nameServiceHosts } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { describeServicesRun } from '../../services/report/describe-services-run.ts';
import { findSourceFile } from '../../services/report/source-excerpts.ts';
import { writeServicesReport } from '../../services/report/write-services-report.ts';
import type { RaceFinding, TrialRecord } from '../finding.ts';
import { narrowScenario, toFileName, toRecording } from '../finding-scenario.ts';
import type { SavedFinding } from './race-page.ts';

const INDEX_FILE = 'index.html';
const JSON_FILE = 'summary.json';
/** Marks the scenarios that may be removed. */
const HEADER =
  '# Written by `orrery race`. The next search in this folder removes it, unless you delete this line.\n';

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

  /** Removes the index, the JSON, and the scenarios and pages of an earlier search. Other files stay. */
  removeOld(): void {
    if (!existsSync(this.#folder)) return;
    explainFailedWrite(this.#folder, OUT_ADVICE, () => {
      for (const path of [this.indexPath, this.jsonPath]) rmSync(path, { force: true });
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
    const scenario = narrowScenario(this.#scenario, finding);
    // The user may have edited the file that is being run.
    if (!this.#isRunning(path))
      writeFile(path, HEADER + formatMovedScenario(scenario, this.#testcase.file, path), OUT_ADVICE);
    return this.#getCommand(finding);
  }

  /** Writes the page of a finding. */
  savePage(finding: RaceFinding, record: TrialRecord): SavedFinding {
    const recording = toRecording(this.#scenario, finding, record);
    const name = this.#getName(finding);
    const testcase = { name, file: this.#getScenarioPath(finding) };
    writeServicesReport(join(this.#folder, name), {
      testcase,
      command: this.#getCommand(finding),
      playCommand: formatRunCommand(testcase, this.#scenario.seed, 'play'),
      recording,
      scenarioFile: this.#testcase.file,
      traffic: record.traffic,
    });
    return {
      link: `${name}/${REPORT_FILE}`,
      command: this.#getCommand(finding),
      excerpts: this.#readExcerpts(recording, record),
    };
  }

  /** Returns the source of the statements that show the cause. */
  #readExcerpts(recording: Recording, { traffic }: TrialRecord): SavedFinding['excerpts'] {
    const { hosts } = recording.scenario;
    const { file } = this.#testcase;
    const exchanges = traffic.exchanges.filter(({ id }) => traffic.clash?.exchanges.includes(id));
    return describeServicesRun(recording, file, { traffic: { ...traffic, exchanges } }).excerpts.map(
      (excerpt) => {
        const plan = hosts[nameServiceHosts(hosts).indexOf(excerpt.hosts[0] ?? '')]?.process;
        return {
          ...excerpt,
          file: plan && findSourceFile(excerpt.source.replace(/(?::\d+)+$/, ''), plan, dirname(file)),
        };
      },
    );
  }

  get indexPath(): string {
    return join(this.#folder, INDEX_FILE);
  }

  get jsonPath(): string {
    return join(this.#folder, JSON_FILE);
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

  #getName(finding: RaceFinding): string {
    const { key } = finding;
    return this.#names.getOrInsertComputed(key, () => {
      const slug = toFileName(finding);
      return [...this.#names.values()].includes(slug) ? `${slug}-${this.#names.size + 1}` : slug;
    });
  }
}
