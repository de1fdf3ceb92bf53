const EventEmitter = require('events');

class Replica extends EventEmitter {
  totals = {};
  send(dest, body) {
    process.stdout.write(`${JSON.stringify({ src: this.id, dest, body })}\n`);
  }
}

const replica = new Replica();
replica.once('init', ({ node_id, node_ids }, reply) => {
  replica.id = node_id;
  replica.totals[node_id] = 0;
  const announce = () => {
    for (const id of node_ids)
      if (id !== node_id) replica.send(id, { type: 'total', of: node_id, total: replica.totals[node_id] });
    setTimeout(announce, 4000 + Math.random() * 1000).unref();
  };
  process.nextTick(announce);
  reply({});
});
replica.on('total', ({ of, total }) => (replica.totals[of] = Math.max(replica.totals[of] || 0, total)));
replica.on('add', ({ delta }, reply) => {
  replica.totals[replica.id] += delta;
  reply({});
});
replica.on('read', (_, reply) => reply({ value: Object.values(replica.totals).reduce((a, b) => a + b) }));

let buffer = '';
process.stdin.setEncoding('utf8').on('data', (chunk) => {
  const lines = (buffer + chunk).split('\n');
  buffer = lines.pop();
  for (const { src, body } of lines.map((line) => JSON.parse(line))) {
    replica.emit(body.type, body, (fields) =>
      replica.send(src, { ...fields, type: `${body.type}_ok`, in_reply_to: body.msg_id }),
    );
  }
});
