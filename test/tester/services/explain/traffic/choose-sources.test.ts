import test from 'ava';
import { chooseSources } from '../../../../../src/tester/services/explain/traffic/choose-sources.ts';

const choose = (...calls: string[][]) =>
  chooseSources(
    calls.map(([shape = '', source, ...callers]) => ({
      fields: { role: 'command', shape },
      origin: { source, callers },
    })),
  );

test('a statement that goes through a helper has the line that calls the helper', (t) => {
  const sources = choose(
    ['SELECT', 'db.js:3', 'app.js:7', 'app.js:30'],
    ['UPDATE', 'db.js:3', 'app.js:8', 'app.js:30'],
  );
  t.deepEqual(sources, ['app.js:7', 'app.js:8']);
});

test('a helper that calls a helper is skipped too', (t) => {
  const sources = choose(
    ['SELECT a', 'db.js:3', 'db.js:9', 'app.js:7'],
    ['SELECT b', 'db.js:3', 'db.js:9', 'app.js:8'],
    ['UPDATE', 'db.js:3', 'app.js:9', 'app.js:30'],
  );
  t.deepEqual(sources, ['app.js:7', 'app.js:8', 'app.js:9']);
});

test('a line that sends the same statements for all of its callers is kept', (t) => {
  const sources = choose(
    ['SELECT', 'users.js:3', 'app.js:7'],
    ['UPDATE', 'users.js:3', 'app.js:7'],
    ['SELECT', 'users.js:3', 'app.js:8'],
  );
  t.deepEqual(sources, ['users.js:3', 'users.js:3', 'users.js:3']);
});

test('a line that only a helper calls is skipped with it', (t) => {
  const sources = choose(
    ['SELECT', 'db.php:3', 'db.php:9', 'app.php:7'],
    ['UPDATE', 'db.php:3', 'db.php:9', 'app.php:8'],
  );
  t.deepEqual(sources, ['app.php:7', 'app.php:8']);
});

test("a statement without an origin has what sqlcommenter's comment says", (t) => {
  const cases = [
    ["SELECT 1 /*file='cart%2Fadd.go%3A7',route='%2Fcart'*/;", 'cart/add.go:7'],
    ["SELECT 1 /*action='add',controller='cart'*/", 'cart#add'],
    ["SELECT 1 /*route='100%'*/", '100%'],
    ["SELECT 1 /*route='a%1Bb'*/", 'a b'],
    ["SELECT 1 /*traceparent='00'*/", undefined],
    [`SELECT "/*file='a.go:1'*/"`, undefined],
  ] as const;
  for (const [text, source] of cases)
    t.deepEqual(chooseSources([{ fields: { role: 'command', shape: '', text }, origin: undefined }]), [
      source,
    ]);
});

test('a line with two statements is kept when its stack is shorter after the first', (t) => {
  const sources = choose(
    ['SELECT', 'app.js:3', 'app.js:9', 'router.js:7'],
    ['UPDATE', 'app.js:3', 'router.js:7'],
  );
  t.deepEqual(sources, ['app.js:3', 'app.js:3']);
});
