/**
 * Identifies one of the seven classic testcases: the `*.conf` runs of the assignments of the course Cloud
 * Computing Concepts, which are graded in points.
 */
export type ClassicSubject =
  | 'create'
  | 'read'
  | 'update'
  | 'delete'
  | 'single-failure'
  | 'multi-failure'
  | 'lossy-single-failure';

/** Keyed by the testcase's file name, without the extension. */
export const SUBJECTS: Readonly<Record<string, ClassicSubject>> = {
  create: 'create',
  read: 'read',
  update: 'update',
  delete: 'delete',
  singlefailure: 'single-failure',
  multifailure: 'multi-failure',
  msgdropsinglefailure: 'lossy-single-failure',
};

/** Returns the testcase with this file name, if there is one. */
export function findSubject(name: string): ClassicSubject | undefined {
  return Object.hasOwn(SUBJECTS, name) ? SUBJECTS[name] : undefined;
}
