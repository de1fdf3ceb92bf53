// A hybrid logical clock, and retries until every peer has acknowledged.
const entries = new Map();
let clock = 0;

function apply({ key, value, stamp }) {
  clock = Math.max(clock, stamp[0]);
  const old = entries.get(key)?.stamp ?? [0, ''];
  if ((stamp[0] - old[0] || stamp[1].localeCompare(old[1])) > 0) entries.set(key, { value, stamp });
}

async function deliver(peer, update) {
  for (;;) {
    try {
      return await node.ask(peer, { type: 'replicate', ...update }, 800);
    } catch {
      console.error('retrying', peer);
    }
  }
}

node.on('replicate', apply);
node.on('read', ({ key }) => ({ value: entries.has(key) ? entries.get(key).value : null }));
node.on('write', ({ key, value }) => {
  const update = { key, value, stamp: [Math.max(clock + 1, Date.now()), node.id] };
  apply(update);
  node.peers.forEach((peer) => deliver(peer, update));
});
