/**
 * Status 0 means that nothing was found, and CI reads only the status. So each warning, note and caveat needs a reason why
 * the system may be sound although it is printed. If there is none, make the run fail, or undecided.
 */

import test from 'ava';
import { parse, sourcesUnder } from './sources.ts';
import { listWarningSites } from './warnings.ts';

const NO_PASS = 'it comes only with a failed or undecided verdict';
const ASKED = 'the user has asked for this by a flag or a line of the scenario';
const SCOPE =
  'it names a fault or an operation that the scenario has not asked for; all that ran was checked';
const SPARE = 'it concerns a search beyond the promised rows, which decide the verdict';
const TOOL = 'it is about the command or its files, and the runs are checked as usual';
const SETTING = 'it says how a setting was read; the run is checked as it was played';
const FORMAT = 'it says how the file was read; the history is checked in full under that reading';
const UNKNOWN = 'the operation counts as unknown, and `workload` is undecided if none of its kind succeeds';
const REAL = 'a real machine would do the same, and the checkers judge what follows';

/** For each file, a part of each place that makes such a text, and the reason. */
const REASONS = {
  'check/formats/operation-record.ts': [['assumed to be its start', FORMAT]],
  'check/judge-events.ts': [
    ['are not understood', FORMAT],
    ['is earlier than a line', FORMAT],
    ['dropVersions', FORMAT],
    ['unread.formatNotes', 'the lines and fields that are left out are no operations'],
    ['ends within its last record', 'a history is still valid without its last event'],
    ['FINAL_READS_NOTE', 'the counters of Maelstrom promise only that they converge'],
    ['every read returned nil', ASKED],
    ['verdict.note', 'the model has held, and counts what it allows, such as duplicates'],
  ],
  'check/judge-registers.ts': [
    ['a failed cas is assumed', NO_PASS],
    ['they are left out', 'a failed cas need not have read anything, and the rest is linearizable'],
    ['missing.reason', ASKED],
    ['assumed to mean a missing key', FORMAT],
  ],
  'check/lenient-readings.ts': [['takes them as equal', NO_PASS]],
  'check/recovery/panics.ts': [
    ['excused', 'a server may stop on a fault that it cannot handle, and `recovery` demands its return'],
  ],
  'tester/cli/explore-services.ts': [['does not promise', ASKED]],
  'cli/parse-set.ts': [
    ["Orrery's own", TOOL],
    ['is older than', TOOL],
  ],
  'tester/cli/run/print-tested-run.ts': [
    ['recommendFaults', SCOPE],
    ['listGaps', SCOPE],
  ],
  'cli/sweep/combinations.ts': [['groupBy(testcases', SETTING]],
  'cli/sweep/sweep.ts': [
    ['the workers of --queue', TOOL],
    ['before --resume', TOOL],
  ],
  'tester/grade/grade-findings.ts': [
    ['was damaged', 'the rows still run in full, as in a first grading'],
    ['is missing, damaged', 'the rows still run in full, as in a first grading'],
  ],
  'tester/grade/grade-search.ts': [['was interrupted', NO_PASS]],
  'tester/grade/read-finding.ts': [
    ['are not repeated', 'the scenario no longer promises those faults'],
    ['only the shrunk faults', 'the shrunk faults have shown the failure too'],
  ],
  'cli/open-run.ts': [
    ['is a run on real processes', TOOL],
    ['simulating the same faults', TOOL],
    ['differs from the saved one', TOOL],
  ],
  'runner/open/own-node-testcase.ts': [
    ['has no versions', 'the checks of the state demand the same by values'],
    ['need not overlap', "the node's own settings promise no such reads"],
    ['are for the built-in node', SETTING],
  ],
  'runner/open/run-plan.ts': [
    ['judge?.remarks', 'it describes the baseline, whose failures and doubts are verdicts of each run'],
    ['listRemarks', SETTING],
  ],
  'tester/grade/stores.ts': [
    ['only the *.conf files', TOOL],
    ['is left out', TOOL],
  ],
  'tester/grade/report/report.ts': [
    [
      'describeCrashPoints',
      'the points of a program have no bound, so a row tries as many as its budget allows',
    ],
    ['while another host was down', 'a store may refuse an action until all hosts are up'],
    ['no host took over', 'a store may have a fixed leader; those cells show no pass'],
    ['FORWARDED_READS', 'clients see only the leader; the cells for agreement show no pass'],
  ],
  'tester/services/report/gaps.ts': [
    ['has no faults', SCOPE],
    ['only a few short faults', SCOPE],
  ],
  'runner/run/format-facts.ts': [
    ['formatLostKeys', 'the run is undecided unless its testcase allows the loss'],
    ['returnedKeys', 'the run is undecided unless its testcase allows the loss'],
    [
      'isSplit',
      'a detector with timeouts cannot tell loss from death, and a key that this costs counts as lost',
    ],
    ['formatQuorumWarning', ASKED],
    ['secondReply', 'a client sees only the first reply, which is checked'],
    [
      'UNCHECKED_WARNINGS',
      'the settings let the ring be in flux, or points judge the run; any other is undecided',
    ],
  ],
  'runner/run/skipped-set-ups.ts': [["kind: 'warning'", NO_PASS]],
  'tester/judge/list-caveats.ts': [
    ["kind: 'warning'", SETTING],
    [
      "kind: 'guessed'",
      'the run has passed under each meaning of the response, or the meaning is a usual one',
    ],
  ],
  'tester/grade/search/aim-faults.ts': [
    ['NO_TIME', SPARE],
    ['NO_TIME', SPARE],
    ['NO_MOMENT', SPARE],
  ],
  'tester/grade/search/grade-store.ts': [
    ['NO_FAILOVER', 'a store may have a fixed leader, and `recovery` still demands its return'],
    ['deletes were not tested', SCOPE],
    ['has no bursts', ASKED],
    ['two different runs', 'both runs were checked; only their replay is in doubt'],
  ],
  'tester/grade/search/standbys.ts': [
    ['standby', 'a standby opens its port when it is promoted, as another run has seen'],
  ],
  'tester/services/kernel/kernel.ts': [
    ['where nobody listens', REAL],
    ['without talking to any service', 'a client may only test itself, and its status is its verdict'],
    ['which no service has', REAL],
  ],
  'tester/nemesis/plan/expand.ts': [
    ['describeFailover', SETTING],
    ['operations has no effect', SETTING],
  ],
  'tester/plan/placeholders.ts': [['is not filled in', SETTING]],
  'tester/plan/shell-syntax.ts': [
    ['advice', SETTING],
    ['are sent as they stand', SETTING],
  ],
  'store/classic/conf/vary.ts': [['POINTS_REMARK', SETTING]],
  'cli/run/run-printer.ts': [
    ['listRemarks', SETTING],
    ['this run also has', SETTING],
  ],
  'tester/services/native/command-process.ts': [
    [
      'toText(bytes)',
      'the tracer names a limit of the simulation under which the program goes on; a refused call is undecided',
    ],
    ['which is read-only', REAL],
  ],
  'tester/services/native/program-log.ts': [
    ['fallback', 'other file systems refuse the feature too, and the fallback is checked'],
    ['busy loop', 'a real scheduler may choose the same order'],
  ],
  'tester/services/servers/tls/offer.ts': [['gets no TLS', REAL]],
  'tester/services/hosting/missed-fault.ts': [
    ['warned', 'rounds try many places, and a fix may remove that of a finding; a listed fault is undecided'],
  ],
  'tester/services/hosting/monitor/hang-judge.ts': [
    [
      "'warned', text }",
      'a request may wait for a host that never returns; with `no-hang` the run is undecided',
    ],
    ['request.describe', 'a long poll looks the same; with `no-hang` the run fails'],
  ],
  'tester/services/hosting/operator/operator.ts': [
    ['changed no file', 'a repair or a compaction may find nothing to do'],
    ['JOIN', 'a cluster may refuse a change of members during a fault; its other members are checked'],
  ],
  'tester/scenario/expand/complete.ts': [['listSettingRemarks', SETTING]],
  'tester/scenario/migrate.ts': [
    ['formatRemark', 'it names a line that no longer excuses a failure, so more is checked'],
  ],
  'runner/run/recovery/ledger.ts': [
    ['register:', 'the scenario names a model that compares only the last reads'],
    ['reads: 0', 'the scenario asks for no reads; a fault without a later read leaves the run undecided'],
    ['overtaken', 'the first attempt of the write is judged'],
    ['line.checker', 'a line of `expect` allows it'],
  ],
  'tester/services/hosting/restart-timer.ts': [
    ['restart', '`no-panic` judges the cause of the exit, and `recovery` the return'],
    ["'warned', text }", 'the adapter is no part of the store, and its open operations count as unknown'],
  ],
  'tester/services/hosting/workload/untested.ts': [
    ['has not sent', 'the scenario ends first; without a read after the last fault, the run is undecided'],
  ],
  'tester/services/transports/template-transport.ts': [
    ['its outcome is unknown', UNKNOWN],
    ['RESEND_WARNING', 'the repetition may really have taken effect, and is in the history'],
  ],
};

/** Returns the places without a reason, and the reasons without a place. */
function compare(path, sites, rows = []) {
  const left = [...sites];
  const outdated = rows.filter(([part]) => {
    const index = left.findIndex((site) => site.includes(part));
    return index < 0 || left.splice(index, 1).length === 0;
  });
  return [
    ...left.map((site) => `${path} has no reason for ${site}`),
    ...outdated.map(([part]) => `${path} lacks ${part}`),
  ];
}

test('each warning that a pass can have says why the system may be sound', (t) => {
  const sites = new Map(
    sourcesUnder('src').map((source) => [source.fileName.slice(4), listWarningSites(source)]),
  );
  const paths = new Set([...sites.keys(), ...Object.keys(REASONS)]);
  t.deepEqual(
    [...paths].flatMap((path) => compare(path, sites.get(path) ?? [], REASONS[path])),
    [],
  );
});

for (const text of [
  "kernel.record({ kind: 'warned', text: 'new' });",
  "this.remarks.push('new');",
  "const result = { notes: [...notes, 'new'] };",
  "warn('new');",
])
  test(`a new warning is found in ${text}`, (t) => {
    t.is(compare('a', listWarningSites(parse('src/sim/a.ts', text))).length, 1);
  });
