// ABD without the library. It counts itself, retransmits, and times out with an Error.
const { createInterface } = require('node:readline');

const state = {};
const rounds = new Map();
let [self, members, nextRound] = [null, [], 0];
const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
const compare = (a, b) => a.tag - b.tag || a.value - b.value;

function exchange(key, offered) {
  state[key] ??= { tag: 0, value: null };
  if (offered && compare(offered, state[key]) > 0) state[key] = offered;
  return state[key];
}

async function round(key, offered) {
  const id = nextRound++;
  const answers = new Map([[self, exchange(key, offered)]]);
  const transmit = () =>
    members
      .filter((to) => !answers.has(to))
      .forEach((to) => send(to, { type: 'exchange', id, key, offered }));
  const retry = setInterval(transmit, 300);
  try {
    await new Promise((resolve, reject) => {
      rounds.set(id, (from, held) => answers.set(from, held).size > members.length / 2 && resolve());
      setTimeout(() => reject(new Error('no quorum')), 2000);
      transmit();
    });
  } finally {
    clearInterval(retry);
    rounds.delete(id);
  }
  return [...answers.values()].sort(compare).pop();
}

async function serve({ type, key, value }) {
  const latest = await round(key);
  await round(key, type === 'read' ? latest : { tag: latest.tag + 1, value });
  return type === 'read' ? { type: 'read_ok', value: latest.value } : { type: 'write_ok' };
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  const reply = (fields) => send(src, { ...fields, in_reply_to: body.msg_id });
  if (body.type === 'init') {
    [self, members] = [body.node_id, body.node_ids];
    reply({ type: 'init_ok' });
  } else if (body.type === 'exchange')
    send(src, { type: 'held', id: body.id, held: exchange(body.key, body.offered) });
  else if (body.type === 'held') rounds.get(body.id)?.(src, body.held);
  else {
    serve(body)
      .then(reply)
      .catch((error) => reply({ type: 'error', code: 13, text: error.message }));
  }
});
