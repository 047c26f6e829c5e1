/**
 * Identifies one of the seven classic testcases: the `*.conf` runs of the assignments of the course Cloud
 * Computing Concepts, which are graded in points.
 */
export type ClassicTestcaseKind =
  'create' | 'read' | 'update' | 'delete' | 'single-failure' | 'multi-failure' | 'lossy-single-failure';

/** Keyed by the testcase's file name, without the extension. */
export const TESTCASE_KIND_BY_FILE_NAME: Readonly<Record<string, ClassicTestcaseKind>> = {
  create: 'create',
  read: 'read',
  update: 'update',
  delete: 'delete',
  singlefailure: 'single-failure',
  multifailure: 'multi-failure',
  msgdropsinglefailure: 'lossy-single-failure',
};

/** Returns the testcase with this file name, if there is one. */
export function findTestcaseKind(name: string): ClassicTestcaseKind | undefined {
  return Object.hasOwn(TESTCASE_KIND_BY_FILE_NAME, name) ? TESTCASE_KIND_BY_FILE_NAME[name] : undefined;
}
