import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { teach } from '../support/browser-teacher.ts';
import { latestOperation, operate } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { join } from '../support/browser-line.ts';
import { CUT, request } from '../support/guided-run.ts';

const stage = new SteppedStage();

test('a lecture plays in several clusters, with one cut for all of them', async () => {
  const lesson = await stage.open({ system: 'etcd', nodes: 2, overflow: 'refuse' });
  const wall = await lesson.wall();
  const teacher = await teach(stage, lesson);

  // Whoever finds no free node waits, and is in as soon as the next act has one.
  const phone = await lesson.student('Ada');
  await join(lesson.origin, lesson.room.code, 'Ben');
  const late = await lesson.page(lesson.room.joinUrl, { viewport: { width: 390, height: 844 } });
  await late.getByLabel('Your name').fill('Cem');
  await late.getByRole('button', { name: 'Join', exact: true }).click();
  await late.getByText('All nodes are taken').waitFor();
  await expectAccessible(late);
  await operate(phone, 'Write', 'red');
  await latestOperation(phone, /red.*OK/s);

  const forms = Array.from({ length: 4 }, () => ({ system: 'last-write-wins', nodes: 4 }));
  await teacher.cue({ kind: 'act', forms, overflow: 'refuse' });
  await phone.getByText(/Now: .*last write wins/i).waitFor();
  await wall.getByRole('heading', { name: /last write wins/i }).waitFor();
  await late.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
  await late.getByText(/cluster \d of 4/).waitFor();

  // One cut reaches every cluster, and the wall says in a sentence what came of it.

  await wall.getByRole('button', { name: /^Cluster 4:/ }).waitFor();
  await teacher.everywhere(CUT);
  await teacher.everywhere(request('n1', 'write', 'colour', 'red'));
  await teacher.everywhere(request('n4', 'write', 'colour', 'blue'));
  await stage.clock.pass(4000);
  await wall.getByRole('heading', { name: /^4 clusters accept writes on more than one side/ }).waitFor();
  await expectAccessible(wall);

  // A press on a small picture shows it large, and Escape leads back.
  await wall.getByRole('button', { name: /^Cluster 3:/ }).click();
  await wall.getByText('Cluster 3 of 4').waitFor();
  await wall.getByText('Split brain').first().waitFor();
  await wall.keyboard.press('Escape');
  await wall.getByRole('button', { name: /^Cluster 3:/ }).waitFor();

  // A goal has the wall until somebody tries, and then stays below the clusters.

  const question = { text: 'Read green.', goal: { ops: { kind: 'read', got: 'green' } } };
  await teacher.cue({ kind: 'ask', question });
  await wall.getByRole('heading', { name: 'Read green.' }).waitFor();
  await operate(phone, 'Write', 'blue');
  await wall.getByText('Make this happen: Read green.').waitFor();
  await wall.getByRole('button', { name: /^Cluster 3:/ }).waitFor();
  await expectAccessible(wall);
  await teacher.cue({ kind: 'dismiss' });
  await wall.getByText('Make this happen').waitFor({ state: 'detached' });

  // At the end wall and phones say how each act went, and lead to the replays.
  await teacher.everywhere({ kind: 'end' });
  await wall.getByRole('heading', { name: 'This class is over' }).waitFor();
  // Both sides served requests, so the wall shows what the system kept.
  await wall.getByText('It served 3 of 3 requests during the partition.').waitFor();
  await expect
    .poll(() => phone.getByRole('list', { name: 'Chapters' }).innerText())
    .toMatch(/on etcd[^]*1 confirmed[^]*last write wins[^]*4 clusters/i);
  for (const page of [wall, phone]) await expectAccessible(page);
  await expect
    .poll(() => wall.getByRole('img', { name: /QR code/ }).getAttribute('aria-label'))
    .toContain(`/replay/${lesson.room.id}`);
  await phone.getByRole('link', { name: /on etcd$/ }).click();
  await phone.waitForURL(`**/replay/${lesson.room.id}?step=1-1`);
  const list = await lesson.page(`/recordings?class=${lesson.room.id}`);
  await list.getByRole('link', { name: 'Downloads' }).click();
  await list.getByText('Free play: 4 clusters').waitFor();
  await expectAccessible(list);
});
