import type { Folder } from '../folder.ts';

/** What a folder's language and framework say about running it. All commands are lines for a shell. */
export interface Stack {
  /** The file by which it was recognized. */
  readonly mark: string;
  /** A text in which the names of the packages that it uses can be searched. */
  readonly dependencies: string;
  /** How such a project is usually started. */
  readonly start: string | undefined;
  /** The port of its framework. */
  readonly port: number;
  readonly migration: string | undefined;
  /** A command that may create the tables. It is tried if one is missing. */
  readonly setUpScript?: string | undefined;
  /** A command that fills the tables for development. */
  readonly seed?: string | undefined;
  /** The command of tests that send requests to the application. */
  readonly apiTests?: string | undefined;
  /** Makes a line run what is installed and built here, without watching files or going into the background. */
  adapt(line: string): string;
  /** Returns what an adapted line runs in the end, if it only names a script. */
  expand?(line: string): string;
  /** Lists the commands that must install or build something before an adapted line and migration can run. */
  listMissingSteps(line: string, migration?: string): readonly string[];
}

/** Returns undefined for a folder in another language. */
export type ReadStack = (folder: Folder) => Stack | undefined;
