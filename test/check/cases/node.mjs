#!/usr/bin/env node
// One node for Maelstrom's protocol. Its first argument chooses a habit.
import { createInterface } from 'node:readline';

const habit = process.argv[2];
const store = new Map();
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));

function transact(txn) {
  return txn.map(([f, key, value], index) => {
    if (f === 'w') store.set(key, value);
    // Fault: the first step, if it reads, is answered after all writes of its transaction.
    const later = txn.findLast((step) => step[0] === 'w' && step[1] === key);
    const isOnlyRead = txn.filter((step) => step[0] === 'r' && step[1] === key).length === 1;
    if (habit === 'reads-own-future' && f === 'r' && index === 0 && later && isOnlyRead)
      return [f, key, later[2]];
    return [f, key, store.get(key) ?? (habit === 'zero-for-nothing' ? 0 : null)];
  });
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const rest =
    body.type === 'txn' ? { txn: transact(body.txn) } : body.type === 'echo' ? { echo: body.echo } : {};
  send(dest, src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...rest });
});
