const copies = {};
function merge(key, copy) {
  const own = copies[key];
  if (!own || copy.time > own.time || (copy.time === own.time && copy.by > own.by)) copies[key] = copy;
  node.show(copies);
}
node.on('read', ({ key }) => ({ value: copies[key]?.value ?? null }));
node.on('write', ({ key, value }) => {
  merge(key, { value, time: (copies[key]?.time ?? 0) + 1, by: node.id });
});
node.on('gossip', (body) => {
  for (const key in body.copies) merge(key, body.copies[key]);
});
setInterval(() => {
  for (const peer of node.peers) node.send(peer, { type: 'gossip', copies });
}, 1000);
