import { join } from 'node:path';
import { BUGS, CORPUS_FOLDER, installStore, writeScenario } from '../stores.ts';

export type RaftBug = keyof typeof BUGS.raft;

export const RAFT_FOLDER = join(CORPUS_FOLDER, 'raft');
export const RAFT_BUGS = Object.keys(BUGS.raft) as readonly RaftBug[];

export function compileRaft(folder: string, sourceFolder?: string, moreFlags?: readonly string[]): void {
  installStore('raft', folder, sourceFolder, moreFlags);
}

export function writeRaftScenario(folder: string, bug?: RaftBug): string {
  return writeScenario('raft', folder, bug);
}
