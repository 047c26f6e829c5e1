/**
 * Identifies one of the seven classic testcases: the course assignment's `*.conf` runs, which are graded in
 * points.
 */
export type ClassicSubject =
  | 'create'
  | 'read'
  | 'update'
  | 'delete'
  | 'single-failure'
  | 'multi-failure'
  | 'lossy-single-failure';

/** Maps each classic testcase's file name, without the extension, to its subject. */
export const SUBJECTS: Readonly<Record<string, ClassicSubject>> = {
  create: 'create',
  read: 'read',
  update: 'update',
  delete: 'delete',
  singlefailure: 'single-failure',
  multifailure: 'multi-failure',
  msgdropsinglefailure: 'lossy-single-failure',
};

/** Returns the subject with this testcase name, or undefined if there is none. */
export function findSubject(name: string): ClassicSubject | undefined {
  return Object.hasOwn(SUBJECTS, name) ? SUBJECTS[name] : undefined;
}
