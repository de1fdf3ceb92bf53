const counts = {};
node.on('add', ({ delta }) => {
  counts[node.id] = (counts[node.id] ?? 0) + delta;
});
node.on('read', () => ({ value: Object.values(counts).reduce((a, b) => a + b, 0) }));
node.on('gossip', (body) => {
  for (const id in body.counts) counts[id] = Math.max(counts[id] ?? 0, body.counts[id]);
});
setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'gossip', counts })), 1000);
