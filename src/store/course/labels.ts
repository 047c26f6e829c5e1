/** Texts for people, in place of those that stay fixed because JSON files and the keys of failures hold them. */
import { formatCount } from '../../base/lib/words.ts';
import type { PointsTable } from '../../check/points-table.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { listGradedSteps } from './points/store-rubric.ts';

const STEPS = [...listGradedSteps('read'), ...listGradedSteps('update')];

/** Returns the label of a grading criterion. Most criteria are their own label. */
export function getClaimLabel(claim: string): string {
  return STEPS.find((step) => step.claim === claim)?.label ?? claim;
}

/** Returns a copy of the table for printing. */
export function withLabels(table: PointsTable): PointsTable {
  return { ...table, rows: table.rows.map((row) => ({ ...row, claim: getClaimLabel(row.claim) })) };
}

/** Formats the title of a classic testcase, such as `quorum reads on 10 nodes`. */
export function formatClassicTitle({ title, grading, hosts }: Scenario): string {
  const isCrud = ['create', 'read', 'update', 'delete'].includes(grading ?? '');
  return isCrud ? `quorum ${grading}s on ${formatCount(hosts.length, 'node')}` : title;
}
