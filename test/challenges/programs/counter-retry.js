const { randomUUID } = require('node:crypto');
const seen = new Set();
let total = 0;
const tell = (peer, body) => node.ask(peer, body).catch(() => tell(peer, body));
node.on('add', ({ delta }) => {
  total += delta;
  const id = randomUUID();
  for (const peer of node.peers) tell(peer, { type: 'added', id, delta });
});
node.on('added', ({ id, delta }) => {
  if (!seen.has(id)) total += delta;
  seen.add(id);
});
node.on('read', () => ({ value: total }));
