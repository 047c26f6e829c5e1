/** Writes one file of declarations for each entry of types.json. test/package checks that they compile. */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { generateDtsBundle } from 'dts-bundle-generator';
import { TypesUsageEvaluator } from 'dts-bundle-generator/dist/types-usage-evaluator.js';

// The generator searches the users of each symbol anew for each export, which takes most of its time. Once is enough.
const usersBySymbol = new Map();
TypesUsageEvaluator.prototype.isSymbolUsedBySymbol = function (symbol, by) {
  if (!usersBySymbol.has(symbol)) {
    const users = new Set([this.getActualSymbol(symbol)]);
    for (const user of users) for (const next of this.nodesParentsMap.get(user) ?? []) users.add(next);
    usersBySymbol.set(symbol, users);
  }
  return usersBySymbol.get(symbol).has(this.getActualSymbol(by));
};

const locate = (path) => fileURLToPath(new URL(path, import.meta.url));
const { entries } = JSON.parse(readFileSync(locate('types.json'), 'utf8'));
const texts = generateDtsBundle(
  entries.map(({ filePath }) => ({ filePath: locate(filePath), output: { noBanner: true } })),
  { preferredConfigPath: locate('tsconfig.json') },
);
for (const [index, { outFile }] of entries.entries()) writeFileSync(locate(outFile), texts[index]);
