/** Opens what a student has handed in for the course: a folder, a zip file, or a folder with a zip file. */
import { accessSync, constants, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { attempt, catchError } from '../../base/lib/attempt.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import { EXIT } from '../../base/os/exit-status.ts';
import { badInput, UserError } from '../../base/os/user-error.ts';
import {
  describeMissingFramework,
  findSolution,
  isSolution,
  type Solution,
} from '../solution/find-solution.ts';
import { type Handout, layOnHandout } from './handout.ts';
import { readZip } from './read-zip.ts';
import { keepFiles, readSubmitted } from './submission-files.ts';

export interface Submission extends Solution {
  /** As on the command line. */
  readonly path: string;
  /** What `--protocol` gets: `path`, or a copy that is unpacked or laid on the handout. */
  readonly protocol: string;
  /** Why it has no solution. This costs all points. */
  readonly error?: string;
  /** Why it cannot be graded, through no fault of the student. */
  readonly obstacle?: string;
  readonly remarks: readonly string[];
  /** The files that the student has edited, and for which the handout's are used. */
  readonly replaced: readonly string[];
}

const ZIP_NAME = /\.zip$/i;

export function isSubmission(path: string): boolean {
  const names = listNames(path);
  return isZip(path) || isSolution(path) || (names.length > 0 && names.every((name) => ZIP_NAME.test(name)));
}

export function openSubmission(path: string, handout: Handout | undefined): Submission {
  const remarks: string[] = [];
  let [protocol, origin] = [path, path];
  const replaced: string[] = [];
  const solution = catchError(UserError, () => {
    readSubmitted(path, () => accessSync(path, constants.R_OK));
    const zip = findZip(path);
    if (zip !== undefined) [protocol, origin] = [unpack(zip, remarks), zip];
    const own = findSolution(protocol);
    if (handout === undefined) return own;
    const laid = layOnHandout(statSync(protocol).isFile() ? dirname(protocol) : protocol, own, handout);
    remarks.push(...laid.remarks);
    replaced.push(...laid.replaced);
    protocol = keepFiles(path, laid.files);
    return findSolution(protocol);
  });
  const identity = { path, protocol, remarks, replaced };
  if (solution instanceof UserError) {
    if (solution.status === EXIT.badUsage) throw solution;
    const message = solution.message.replaceAll(protocol, () => origin);
    const cause = solution.status === EXIT.badInput ? { error: message } : { obstacle: message };
    return { ...identity, membership: undefined, store: undefined, ...cause };
  }
  const [missing] = listCode(solution).flatMap((code) => describeMissingFramework(code) ?? []);
  if (missing === undefined) return { ...identity, ...solution };
  const obstacle = `${path} ${missing}; to grade its node files, name the handout with --framework FOLDER`;
  return { ...identity, ...solution, obstacle };
}

export function listCode({ membership, store }: Solution): readonly string[] {
  return [membership, store].filter((folder) => folder !== undefined);
}

/** Returns the error if it is the student's. One of the teacher or the machine must not cost any points. */
export function catchBadInput<T>(action: () => T): T | UserError {
  const result = catchError(UserError, action);
  if (result instanceof UserError && result.status !== EXIT.badInput) throw result;
  return result;
}

/** Moodle puts each student's zip file into a folder. */
function findZip(path: string): string | undefined {
  if (isZip(path)) return path;
  const zips = (isSolution(path) ? [] : listNames(path)).map((name) => join(path, name)).filter(isZip);
  if (zips.length > 1)
    throw badInput(`${path} has several zip files; pass one of them, or for a class, ${join(path, '*')}`);
  return zips[0];
}

function unpack(zip: string, remarks: string[]): string {
  const { files, links } = readZip(zip);
  if (links.length > 0) remarks.push(`links are not unpacked: ${joinWithAnd(links)}`);
  const folder = keepFiles(zip, files);
  if (!isSolution(folder) && files.keys().some((name) => ZIP_NAME.test(name)))
    throw badInput(`${zip} holds other zip files, and no MP1Node.cpp; unpack it, and pass those`);
  return folder;
}

function isZip(path: string): boolean {
  return ZIP_NAME.test(path) && !attempt(() => statSync(path).isDirectory());
}

function listNames(folder: string): readonly string[] {
  return (attempt(() => readdirSync(folder)) ?? []).filter((name) => !name.startsWith('.'));
}
