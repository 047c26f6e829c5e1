/** Finds students who have handed in the same file. That is a note for the teacher, and changes no verdict. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import { findHostedCode, getAssignment, type Student } from './grade-solution.ts';
import type { Handout } from './handout.ts';
import { hash } from './submission-files.ts';

/** The other files come with the framework, or from the assignment before. */
const GRADED_FILES = { membership: 'MP1Node.cpp', store: 'MP2Node.cpp' } as const;

/** Returns the notes for each student. */
export function noteEqualFiles(
  students: readonly Student[],
  handout: Handout | undefined,
): ReadonlyMap<Student, readonly string[]> {
  const notes = new Map<Student, string[]>();
  for (const assignment of ['membership', 'store'] as const) {
    const name = GRADED_FILES[assignment];
    const template = hashSource(handout?.[assignment] ?? handout?.store, name);
    const byContent = Map.groupBy(students, (student) => {
      const testcase = student.testcases.find((testcase) => getAssignment(testcase) === assignment);
      return testcase && hashSource(findHostedCode(student, testcase), name);
    });
    for (const [content, group] of byContent)
      for (const student of content === undefined || content === template || group.length === 1
        ? []
        : group) {
        const others = group.filter((other) => other !== student).map(({ path }) => path);
        notes.getOrInsert(student, []).push(`${name} equals that of ${joinWithAnd(others)}`);
      }
  }
  return notes;
}

function hashSource(folder: string | undefined, name: string): string | undefined {
  return folder && attempt(() => hash(readFileSync(join(folder, name), 'latin1').replaceAll('\r', '')));
}
