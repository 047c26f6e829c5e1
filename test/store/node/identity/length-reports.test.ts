import test from 'ava';
import { type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { LengthReports } from '../../../../src/store/node/identity/length-reports.ts';

const OWNERS = Array.from({ length: 27 }, (_, index) => nodeId(index + 2));
const LAST = nodeId(28);

/** Lets all recipients but `silent` grant the report. */
function report(reports: LengthReports, logLength: number, silent?: NodeId): readonly NodeId[] {
  const recipients = reports.takeRecipients(OWNERS, logLength);
  for (const id of recipients) if (id !== silent) reports.onGranted(id);
  return recipients;
}

function createIdle(silent?: NodeId): LengthReports {
  const reports = new LengthReports(nodeId(1));
  reports.onClaim(LAST, { incarnation: 1, nonce: 1 });
  report(reports, 5, silent);
  return reports;
}

test('an unchanged length goes to nine owners in turn, and a new one to all', (t) => {
  const reports = createIdle();
  const cycle = [1, 2, 3].flatMap(() => report(reports, 5));
  t.deepEqual(
    cycle.toSorted((a, b) => a - b),
    OWNERS,
  );
  t.deepEqual(report(reports, 6), OWNERS);
});

test('an owner gets the length again until it replies', (t) => {
  t.true(report(createIdle(LAST), 5).includes(LAST));
});

test('an owner gets the length again after its restart, and not after each of its own reports', (t) => {
  for (const incarnation of [1, 2]) {
    const reports = createIdle();
    reports.onClaim(LAST, { incarnation, nonce: incarnation });
    t.is(report(reports, 5).includes(LAST), incarnation === 2);
  }
});

test('after a refusal all owners are asked', (t) => {
  const reports = createIdle();
  reports.onNewRefusal();
  t.deepEqual(report(reports, 5), OWNERS);
});
