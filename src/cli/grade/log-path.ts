/** Finds the testcase and the student of a log in its path. */
import { parse, sep } from 'node:path';
import { SUBJECTS } from '../../check/points/subject.ts';

/**
 * Finds the classic testcase of a log in its name or else in the nearest folder: `read.log`, `mp2-read.txt`,
 * `read/dbg.log`. @returns undefined if there is none, or if one name holds several
 */
export function findTestcaseInPath(path: string): string | undefined {
  for (const part of path.split(sep).reverse()) {
    const name = parseDownloadedName(part)?.file ?? part;
    const named = name
      .toLowerCase()
      .split(/[^a-z]+/)
      .filter((word) => Object.hasOwn(SUBJECTS, word));
    if (named.length > 0) return new Set(named).size === 1 ? named[0] : undefined;
  }
  return undefined;
}

/**
 * Finds the student of a log in its path below the folder of the course: the first name other than that of the testcase,
 * such as `ann` in `ann/read.log`, `read/ann.log` and `ann-read.log`. @returns '' for `read.log`, `read/dbg.log` and `dbg.log`
 */
export function findStudentInPath(path: string, testcase = 'dbg'): string {
  const { dir, name } = parse(path);
  const word = new RegExp(`[-_. ]*(?<![a-z])${testcase}(?![a-z])[-_. ]*`, 'i');
  const names = [...dir.split(sep), name].map(
    (part) => parseDownloadedName(part)?.student ?? part.replace(word, ''),
  );
  return names.find((part) => part !== '' && !/^dbg$/i.test(part)) ?? '';
}

/** The file names by which learning platforms distinguish students in a common folder. */
const DOWNLOADED: readonly RegExp[] = [
  // Canvas: `smithanna_1234_99887_read.log`, `smithanna_LATE_1234_…`, or `anon_x7Gh2_99887_…` where names are hidden.
  /^(?:LATE_)?(?<name>anon)(?<id>_[^_]+)_\d+_(?<file>.+)$/,
  /^(?<name>.+?)(?:_LATE)?(?<id>_\d+)_\d+_(?<file>.+)$/,
  // Moodle: `Anna Smith_1234_assignsubmission_file_read.log`.
  /^(?<name>.+)(?<id>_\d+)_assignsubmission_file_(?<file>.+)$/,
  // Blackboard: `Project 2_asmith_attempt_2026-12-01-10-30-00_read.log`.
  /^.+_(?<name>[^_]+)_attempt_\d{4}(?:-\d\d){5}_(?<file>.+)$/,
];

/** The parts of such a name. */
export interface DownloadedName {
  /** With the number of the student if there is one, since names are not unique. */
  readonly student: string;
  /** The name that the student gave the file. */
  readonly file: string;
}

/** @returns undefined for other file names */
export function parseDownloadedName(name: string): DownloadedName | undefined {
  for (const form of DOWNLOADED) {
    const { name: student, id = '', file } = form.exec(name)?.groups ?? {};
    if (student !== undefined && file !== undefined) return { student: `${student}${id}`, file };
  }
  return undefined;
}
