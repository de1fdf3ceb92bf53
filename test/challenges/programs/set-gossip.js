const items = new Set();
node.on('add', ({ element }) => items.add(element));
node.on('read', () => ({ value: [...items] }));
node.on('merge', (body) => body.items.forEach((item) => items.add(item)));
setInterval(() => {
  node.show({ items });
  for (const peer of node.peers) node.send(peer, { type: 'merge', items: [...items] });
}, 2000);
