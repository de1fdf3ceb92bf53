const data = new Map();
node.on('read', ({ key }) => ({ value: data.get(key) ?? null }));
node.on('write', ({ key, value }) => data.set(key, value));
