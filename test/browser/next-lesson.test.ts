import { test } from 'vitest';
import { UNITS } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectFewControls } from '../support/dashboard.ts';
import { LiveClass } from './live-class.ts';

const stage = new SteppedStage();

test('the live class leads to Three regions with the same students', async () => {
  const live = await LiveClass.open(stage, { students: 3, phone: {} });
  const { console: page, wall, phone } = live;
  for (const name of ['Start painting', 'Next: predict', 'Show the votes', 'Cut the network'])
    await live.press(name);
  await live.shows(phone, 'Paint the house');
  await live.othersPaint([]);
  await live.heal();
  await live.press('Reveal');
  await live.press('Compare three systems');
  for (const use of ['concert seats', 'shared drawing']) {
    await live.press(`Vote: ${use}`);
    await live.press('Show the votes');
  }
  await page.locator('.button.primary').getByText('Next: Three regions').waitFor();
  await live.button(page, 'Finish for today').waitFor();
  for (const screen of [page, wall]) await live.shows(screen, 'tap “Save my class”');
  await live.press('Next: Three regions');
  await live.heading(phone, 'Stop one region with a single cut.');

  await live.press('Overview');
  await live.button(page, `Lesson: ${english[UNITS.core[1]].title} · To come`).waitFor();
  await live.press('More: Live round: Round 1: Losing the quorum');
  await live.press('Again');
  for (const screen of [page, phone]) await live.shows(screen, 'Losing the quorum');
  await live.shows(wall, 'Painting together');
});

test('without students, the console’s status prompts no class, states the rule, and offers to play alone', async () => {
  const opened = await stage.open({ system: 'etcd', workload: 'canvas', nodes: 5 });
  const page = await opened.page(opened.room.consoleUrl, { viewport: { width: 1366, height: 768 } });
  const guide = page.getByRole('region', { name: 'Your notes' });
  const whatIf = 'What if nodes crash, and no link is cut?';
  const rounds = ['Begin the round', 'Cut the network', 'Heal the network', 'Reveal', `Try it: ${whatIf}`];
  for (const name of ['Start with bots', ...rounds, 'Switch a bot off']) {
    if (name.endsWith(whatIf)) await page.getByText(whatIf).click();
    await page.getByRole('button', { name, exact: true }).waitFor();
    await expectNow(guide.getByRole('status').allInnerTexts().then(String)).not.toMatch(
      /\bAsk\b|everybody|hands|somebody/,
    );
    await expectNow(guide.getByRole('link').getAttribute('href')).toBe('/solo.html#play&lesson=live-class');
    await expectFewControls(page, name);
    if (name === 'Cut the network') await guide.getByText('a majority of all nodes').first().waitFor();
    await stage.clock.request(() => page.getByRole('button', { name, exact: true }).click());
    await stage.clock.pass(5000);
  }
});
