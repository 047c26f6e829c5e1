import test from 'ava';
import { beginsWithStandardHeaders, STANDARD_HEADERS } from '../../src/course/solution/standard-headers.ts';

const INCLUDES = STANDARD_HEADERS.map((name) => `#include <${name}>\r\n`).join('');
const FILES: Readonly<Record<string, string>> = {
  'node.h':
    '/* A\n comment */\n#ifndef _NODE_H_\n#define _NODE_H_\n#include <set>\n#include "std.h" // all\n#endif',
  'std.h': `#pragma once\n#define RING_SIZE 512\n${INCLUDES}using namespace std;`,
  'loop.h': '#include "loop.h"',
};

function isPrecompiled(source: string): boolean {
  return beginsWithStandardHeaders('source', (name) => (name === 'source' ? source : (FILES[name] ?? '')));
}

test('a source that begins with all standard headers of the course gets them precompiled', (t) => {
  t.true(isPrecompiled('#include "node.h"\nint count;'));
});

test('a source gets no precompiled headers if they could change its meaning', (t) => {
  for (const first of ['#define NDEBUG', '#if 0', 'int count;', '#include "loop.h"', '#include "other.h"'])
    t.false(isPrecompiled(`${first}\n#include "node.h"`), first);
  t.false(isPrecompiled(INCLUDES.replace('#include <algorithm>', '')));
});
