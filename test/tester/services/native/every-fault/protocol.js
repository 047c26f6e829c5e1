// Every 20 ticks a node saves an entry, and then tells the other node its time and what it found on its disk.
export const saver = (node) => {
  const found = node.saved.map((entry) => entry ?? 'corrupted').join();
  node.setTimer('save', 20);
  return {
    elapsed() {
      node.save(node.id, () => node.send(3 - node.id, { now: node.now(), found }));
      node.setTimer('save', 20);
    },
  };
};
