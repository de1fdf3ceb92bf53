import { stdin, stdout } from 'node:process';
import * as readline from 'node:readline/promises';
import { setTimeout as sleep } from 'node:timers/promises';

export const data = {};

async function answer({ src, dest, body }) {
  if (body.type === 'write') data[body.key] = body.value;
  const value = data[body.key] ?? null;
  await sleep(Math.random() * 30);
  stdout.write(
    JSON.stringify({
      src: dest,
      dest: src,
      body: { type: `${body.type}_ok`, in_reply_to: body.msg_id, value },
    }),
  );
  stdout.write('\n');
}

for await (const line of readline.createInterface({ input: stdin })) answer(JSON.parse(line));
