import { expect, test } from 'vitest';
import { openClass, startApp } from '../support/app.ts';
import { runExample } from '../support/manual-examples.ts';

const PAGE = 'docs/reference/wire.md';
const WAIT = { timeout: 60_000 };

async function classWithBots(form: object, count: number) {
  const { url } = await startApp();
  const { code, secret } = await openClass(url, form);
  const bots = Array.from({ length: count }, () => runExample(PAGE, 'bot.mjs', { SERVER: url, CODE: code }));
  for (const bot of bots) await expect.poll(bot.output, WAIT).toMatch(/^Joined at n\d+\.\n/);
  return { bots, teacher: { SERVER: url, CODE: code, SECRET: secret } };
}

test('the manual’s bots vote and paint, while its script cuts, heals and reveals', async () => {
  const { bots, teacher } = await classWithBots({ system: 'etcd', nodes: 3 }, 2);
  const script = runExample(PAGE, 'round.mjs', teacher);
  expect([await script.exitCode, script.output()]).toEqual([0, 'Votes: 2, 0\nPhase: reveal\n']);

  // The bots sit on opposite sides, so both are promised the cell, and the heal discards one stroke.
  const results = () => bots.map((bot) => /^Cell 0: (.*)\.$/m.exec(bot.output())?.[1]).sort();
  await expect.poll(results, WAIT).toEqual(['yours, kept', 'yours, lost']);
});

test('the manual’s script leads a lesson to its end, and its bots send every card and get marks', async () => {
  const { teacher } = await classWithBots(
    { system: undefined, nodes: undefined, seed: undefined, lesson: '04-one-copy' },
    2,
  );
  const script = runExample(PAGE, 'slides.mjs', teacher);
  expect([await script.exitCode, script.output()]).toEqual([0, expect.stringMatching(/^Finished: \w/)]);

  const response = await fetch(`${teacher.SERVER}/api/classrooms/${teacher.CODE}/gradebook`, {
    headers: { authorization: `Bearer ${teacher.SECRET}` },
  });
  const { students } = await response.json();
  expect(students.map(({ marks }) => marks.length > 0 && !marks.includes(null))).toEqual([true, true]);
});
