const copies = new Map();
let writes = 0;
const copyOf = (key) => copies.get(key) ?? { value: null, time: 0, by: '' };
const isNewer = (a, b) => a.time > b.time || (a.time === b.time && a.by > b.by);

function askMajority(body) {
  return new Promise((resolve, reject) => {
    const replies = [];
    for (const id of node.all) {
      node.ask(id, body).then((reply) => {
        replies.push(reply);
        if (2 * replies.length > node.all.length) resolve([...replies]);
      });
    }
    setTimeout(reject, 1000, { code: 0, text: 'no majority' });
  });
}

async function newest(key) {
  const replies = await askMajority({ type: 'get', key });
  return replies.map(({ copy }) => copy).reduce((a, b) => (isNewer(b, a) ? b : a));
}

node.on('get', ({ key }) => ({ copy: copyOf(key) }));
node.on('put', ({ key, copy }) => {
  if (isNewer(copy, copyOf(key))) copies.set(key, copy);
});
node.on('write', async ({ key, value }) => {
  const { time } = await newest(key);
  await askMajority({ type: 'put', key, copy: { value, time: time + 1, by: `${node.id}/${++writes}` } });
});
node.on('read', async ({ key }) => {
  const copy = await newest(key);
  await askMajority({ type: 'put', key, copy });
  return { value: copy.value };
});
