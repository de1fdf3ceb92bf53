import { expect, test } from 'vitest';
import { currentEngine } from '#shared/engine/engines.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { debriefOf, roundsOf } from '#shared/teaching/decisions/debrief.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { compileRun } from '#shared/teaching/planning/scripts.ts';
import { BUILT_IN, check } from './support.ts';

const FILE = BUILT_IN.find(({ id }) => id === '31-box-office');

/** The debriefs of concert, gala and cinema. */
function play(run: string, steps = FILE.script.steps) {
  const lesson = parseLesson(FILE);
  const plan = planOf(lesson);
  const { header, entries } = compileRun({ ...lesson, script: { ...lesson.script, steps } }, run);
  const played = { header: { ...header, engine: currentEngine.number }, entries };
  return roundsOf(plan, Infinity).map(({ index }) => debriefOf(plan, index, played));
}

test.each(['main', 'consistency', 'availability', 'patience'])(
  'on a healthy network, the bots of %s reach the ideal',
  (run) => {
    const rounds = play(
      run,
      FILE.script.steps.filter((step) => step.do === 'reserve'),
    );
    expect(rounds).toMatchObject(Array(3).fill({ requests: 20, score: { ok: 20, fail: 0, damage: 0 } }));
  },
);

test('selling wins the concert, refusing the gala, and waiting the slow round', () => {
  const scores = (run: string) =>
    play(run).map(({ score: { ok, damage, points } }) => `${ok} ${damage} ${points}`);
  expect(scores('availability')).toEqual(['20 3 37', '20 5 -60', '20 5 15']);
  expect(scores('consistency')).toEqual(['14 0 28', '12 0 24', '0 0 0']);
  expect(scores('patience')).toEqual(['14 0 28', '12 0 24', '20 0 40']);
});

test('the slow round is charted between the two nodes that sold the same seat', () => {
  const { scene, seats, damage } = play('availability')[2];
  const { tickets } = seats.find(({ seat }) => seat === damage[0].key);
  expect(scene.timeline.lanes.map(({ id }) => id).toSorted()).toEqual(
    tickets.map(({ node }) => node).toSorted(),
  );
});

test('the moment does not show a sale that came later', () => {
  const choose = (node, option) => ({ at: 2500, do: 'decide', node, decision: 'serve', option });
  const steps = [...FILE.script.steps, choose('n1', 'sell'), choose('n3', 'wait')].toSorted(
    (a, b) => a.at - b.at,
  );
  const [{ moment, seats }] = play('main', steps);
  expect(moment).toMatchObject({ move: { node: 'n1' }, damage: { key: '2A' } });
  const copies = JSON.stringify(
    moment.scene.groups.flatMap(({ nodes }) => nodes.map(({ holdings }) => holdings)),
  );
  expect(copies).toContain('Ada');
  expect(copies).not.toContain('Cleo');
  expect(seats.filter(({ seat }) => ['1C', '2A', '2B'].includes(seat))).toMatchObject([
    { tickets: [{ customer: 'Xia' }], wasRefused: false },
    { tickets: [{ customer: 'Ada' }, { customer: 'Cleo' }] },
    { tickets: [], wasRefused: true },
  ]);
});

test.each([
  ['rule', { values: ['majority', 'haggle'] }, /values.*haggle/],
  ['round-2', { hidden: false }, /followed by the hidden scene/],
  ['debrief-2', { stakes: undefined }, /needs `stakes`/],
])('a mistake in slide %s is refused', (id, change, message) => {
  const slides = FILE.slides.map((slide) => (slide.id === id ? { ...slide, ...change } : slide));
  expect(() => parseLesson({ ...FILE, slides })).toThrow(message);
});

test('once the copies agree, the picture names the customers who lose their seats', () => {
  const heal = { kind: 'recap', id: 'merged', run: 'availability', from: 2000, until: 18_000 };
  const slides = { ...FILE.words.slides, merged: { caption: 'The partition heals.' } };
  const { plan, rehearsal } = check({
    ...FILE,
    slides: [...FILE.slides, heal],
    words: { ...FILE.words, slides },
  });
  const { scenes } = rehearsal.stills[plan.slides.findIndex(({ spec }) => spec.id === 'merged')];
  expect(scenes.get('availability').summary.map(({ text }) => text)).toEqual([
    'All copies agree on who keeps 2A, 2F, 3C',
    expect.stringMatching(/^(Ada|Cleo) loses 2A, (Gia|Omar) loses 2F, (Pia|Tom) loses 3C$/),
  ]);
});
