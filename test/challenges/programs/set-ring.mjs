// Each node tells only its successor.
import readline from 'node:readline';

let self;
let successor;
let elements = [];
const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
const merge = (more) => (elements = [...new Set([...elements, ...more])].sort((a, b) => b - a));

readline.createInterface({ input: process.stdin }).on('line', async (line) => {
  const { src, body } = JSON.parse(line);
  switch (body.type) {
    case 'init':
      self = body.node_id;
      successor = body.node_ids[(body.node_ids.indexOf(self) + 1) % body.node_ids.length];
      setInterval(() => send(successor, { type: 'state', elements }), 700);
      break;
    case 'state':
      return merge(body.elements);
    case 'add':
      merge([body.element]);
  }
  send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, value: elements });
});
