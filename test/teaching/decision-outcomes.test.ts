import { expect, test } from 'vitest';
import { initialProgress, trackEntry } from '#shared/teaching/progress/cluster-progress.ts';
import { EXAMPLE } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

const SOLD = { ops: { kind: 'reserve' }, last: { class: 'ok' } };
const OUTCOME = 'Ada gets her seat.';

/** One customer comes to n1. In the rehearsal, she gets her seat. */
const ONE_CUSTOMER = {
  id: 'one-customer',
  minutes: 5,
  script: {
    seed: 1,
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true },
    nodes: 3,
    until: 3000,
    steps: [
      { at: 500, do: 'reserve', node: 'n1', key: '1A', value: 'Ada' },
      // A later step that is on time must not make the run count as the rehearsal again.
      { at: 2000, do: 'cut', between: [['n2'], ['n3']] },
    ],
  },
  slides: [{ kind: 'question' }, { kind: 'scene', id: 'sale', until: 3000, when: SOLD }, { kind: 'result' }],
  choices: [SOLD, { not: SOLD }],
  expected: 0,
  words: {
    ...EXAMPLE.words,
    choices: ['Yes', 'No'],
    slides: { sale: { caption: 'Ada wants a seat.', outcome: OUTCOME } },
  },
};

async function afterDeciding(option: string): Promise<VirtualClass> {
  const room = await VirtualClass.open(ONE_CUSTOMER, 3);
  room.at('n1').prefers = () => option;
  await room.playTo('run');
  expect(room.classroom.act.first.cluster.sequencer.simulation.world.moves).toMatchObject([
    { option, by: 'hand' },
  ]);
  return room;
}

test.each([
  ['sell', OUTCOME],
  ['refuse', null],
])(
  'after a student decides to %s, the wall reports their run and not the rehearsal',
  async (option, outcome) => {
    const room = await afterDeciding(option);
    const expected = { isPlaying: false, outcome, disturbance: null };
    expect(room.wall.slide.content).toMatchObject(expected);

    await room.restart('kill');
    await room.pass(1000);
    expect(room.wall.slide.content).toMatchObject(expected);
  },
);

test('a student’s decision makes the run differ from the rehearsal, without counting as a disturbance', () => {
  const command = { kind: 'decide', node: 'n1', decision: 'd1', option: 'refuse' } as const;
  const entry = { seq: 1, at: 500, ref: 'student-request', command };
  expect(trackEntry({ act: 1, steps: [], offset: 0 }, initialProgress(0, true), entry)).toMatchObject({
    isExact: false,
    isDisturbed: false,
  });
});
