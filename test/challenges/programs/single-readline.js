#!/usr/bin/env node
'use strict';
const readline = require('readline');
const store = Object.create(null);
let node;

function reply(request, body) {
  console.log(
    JSON.stringify({ src: node, dest: request.src, body: { ...body, in_reply_to: request.body.msg_id } }),
  );
}

function main() {
  const input = readline.createInterface({ input: process.stdin, output: process.stdout, terminal: false });
  input.on('close', () => process.exit(0));
  input.on('line', (line) => {
    const request = JSON.parse(line);
    const { type, key, value } = request.body;
    console.warn('received %s: größe ≤ %j', type, request);
    if (type === 'init') node = request.body.node_id;
    if (type === 'write') store[key] = value;
    if (type !== 'read') reply(request, { type: `${type}_ok` });
    else if (key in store) reply(request, { type: 'read_ok', value: store[key] });
    else reply(request, { type: 'error', code: 20, text: 'not found' });
  });
}

if (require.main === module) main();
