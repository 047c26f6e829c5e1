import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

export const SOLUTION = join(repositoryRoot, 'test/systems/line-protocol/solution.py');

/** Two nodes, of which the second restarts. Each process costs the start of Python. */
export const SMALL_SCENARIO = `title: Two nodes
profile: classic
cluster: { nodes: 2 }
network: { latency: 1 }
faults:
  - { at: 10, operation: { create: k, value: v } }
  - { at: 22, crash: n2 }
  - { at: 25, restart: n2 }
end: 50
expect: { all-answered: holds }
`;

/** Returns a node whose line 8 is `statement`, which runs in the third tick. */
export function formatNode(statement: string): string {
  return `import os, random, subprocess, sys, time, orrery
class Node:
    def __init__(self, node):
        self.node = node
        node.set_timer("t", 3)
    def elapsed(self, timer):
        node = self.node
        ${statement}
    def received(self, sender, message):
        for _ in range(20): self.node.send(sender, message)
    def requested(self, request, operation):
        self.node.reply(request, {"kind": "failed", "reason": "unavailable"})
orrery.run(Node)
`;
}

/** Writes `small.yaml` and these files to a new folder. A file that begins with `#!` is executable. */
export function writeFolder(t: ExecutionContext, files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries({ 'small.yaml': SMALL_SCENARIO, ...files }))
    writeFileSync(join(folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  return folder;
}
