// Waits for its peers if they answer quickly, and otherwise resends from an outbox.
const elements = {};
const outbox = new Set();
const flush = (entry) =>
  node.ask(entry.peer, { type: 'store', element: entry.element }).then(() => outbox.delete(entry));
node.on('store', ({ element }) => void (elements[element] = element));
node.on('read', () => ({ value: Object.values(elements) }));
node.on('add', async ({ element }) => {
  elements[element] = element;
  const entries = node.peers.map((peer) => ({ peer, element }));
  for (const entry of entries) outbox.add(entry);
  await Promise.allSettled(entries.map(flush));
});
setInterval(() => outbox.forEach(flush), 1500);
