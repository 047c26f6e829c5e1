import { dirname } from 'node:path';
import test from 'ava';
import { runApplication } from '../../../cli/application.ts';
import { writeProject } from '../hosting/run-project.ts';

/** It sends each write once, among many heartbeats. */
const PROTOCOL = `export default (node) => {
  let latest = null;
  const tell = (message) => node.nodes.filter((to) => to !== node.id).forEach((to) => node.send(to, message));
  setInterval(() => tell({ kind: 'beat' }), 3);
  setTimeout(() => node.decide('the value', latest), 500);
  return {
    requested(request, { value }) {
      latest = value;
      tell({ kind: 'news', value });
      node.reply(request, { kind: 'ok', value });
    },
    received(_, { kind, value }) {
      if (kind === 'news') latest = value;
    },
  };
};`;

test('the explanation of a disagreement shows the lost message and its request, and sums up heartbeats', (t) => {
  const scenario = `title: Both nodes end with the same value
protocol: once.js
cluster: { nodes: 2 }
faults: [{ at: 100, partition: [[n1], [n2]], until: 130 }, { at: 105, operation: { put: k, value: v, by: n2 } }]
end: 600
expect: { agreement: holds }`;
  const folder = dirname(writeProject(t, scenario, { 'once.js': PROTOCOL }));
  const text = runApplication(['explain', 'orrery.yaml', '--futures', '0'], folder).stdout.replaceAll(
    /\s+/g,
    ' ',
  );
  t.regex(
    text,
    /n2 gets a request: put k.* from n2 to n1 does not arrive \(the link is cut\): \{"kind":"news","value":"v"\}/,
  );
  t.regex(text, /\{"kind":"beat"\}; n1 misses 10 of this kind/);
});
