// Raft. Reads go through the log too, and a request that is forwarded twice is applied once.
const log = [{ term: 0 }];
const data = {};
const applied = new Set();
const waiting = new Map();
let [role, term, votedFor, leader, commit, deadline, lastId] = ['follower', 0, null, null, 0, 0, 0];
let [votes, next, match] = [new Set(), {}, {}];
const isMajority = (count) => 2 * count > node.all.length;
const resetDeadline = () => (deadline = Date.now() + 600 + Math.random() * 600);

function observe(seen) {
  if (seen > term) [role, term, votedFor, leader] = ['follower', seen, null, null];
}

function commitUpTo(index) {
  while (commit < index) {
    const { id, type, key, value } = log[++commit];
    if (id === undefined || applied.has(id)) continue;
    applied.add(id);
    if (type === 'write') data[key] = value;
    waiting.get(id)?.({ value: data[key] ?? null });
  }
}

function replicate() {
  for (const peer of node.peers) {
    const previous = next[peer] - 1;
    node.send(peer, {
      type: 'append',
      term,
      previous,
      previousTerm: log[previous].term,
      entries: log.slice(previous + 1),
      commit,
    });
  }
}

function propose(request) {
  log.push({ ...request, term });
  replicate();
}

node.on('init', () => void resetDeadline());
node.on('vote', (body, from) => {
  observe(body.term);
  const isCurrent = (body.lastTerm - log.at(-1).term || body.length - log.length) >= 0;
  if (body.term < term || !isCurrent || (votedFor ?? from) !== from) return;
  votedFor = from;
  resetDeadline();
  node.send(from, { type: 'voted', term });
});
node.on('voted', (body, from) => {
  if (role !== 'candidate' || body.term !== term || !isMajority(votes.add(from).size)) return;
  [role, leader] = ['leader', node.id];
  for (const peer of node.peers) [next[peer], match[peer]] = [log.length, 0];
  propose({});
});
node.on('append', (body, from) => {
  observe(body.term);
  if (body.term < term) return node.send(from, { type: 'appended', term });
  [role, leader] = ['follower', from];
  resetDeadline();
  if (log[body.previous]?.term !== body.previousTerm)
    return node.send(from, { type: 'appended', term, retryAfter: commit });
  body.entries.forEach((entry, offset) => {
    const index = body.previous + 1 + offset;
    if (log[index]?.term !== entry.term) log.splice(index, Infinity, entry);
  });
  const matched = body.previous + body.entries.length;
  commitUpTo(Math.min(body.commit, matched));
  node.send(from, { type: 'appended', term, matched });
});
node.on('appended', (body, from) => {
  observe(body.term);
  if (role !== 'leader' || body.term !== term) return;
  match[from] = Math.max(match[from], body.matched ?? body.retryAfter ?? 0);
  next[from] = match[from] + 1;
  const index = match[from];
  if (log[index].term === term && isMajority(1 + node.peers.filter((peer) => match[peer] >= index).length))
    commitUpTo(index);
});
node.on('forward', ({ request }) => {
  if (role === 'leader') propose(request);
});
for (const type of ['read', 'write']) {
  node.on(type, ({ key, value }) => {
    if (leader === null) throw { code: 11, text: 'no leader' };
    const id = `${node.id}/${++lastId}`;
    node.send(leader, { type: 'forward', request: { id, type, key, value } });
    return new Promise((resolve) => waiting.set(id, resolve));
  });
}
setInterval(() => {
  if (role === 'leader') return replicate();
  if (Date.now() < deadline) return;
  [role, term, votedFor, leader, votes] = ['candidate', term + 1, node.id, null, new Set([node.id])];
  resetDeadline();
  for (const peer of node.peers)
    node.send(peer, { type: 'vote', term, length: log.length, lastTerm: log.at(-1).term });
}, 100);
