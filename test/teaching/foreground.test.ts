import { describe, expect, test } from 'vitest';
import { foregroundOf, type ActivityViews, type Viewpoint } from '#shared/teaching/foreground.ts';

const NOTHING: ActivityViews = { question: null, lesson: null, merge: null, hasChallenge: false };
const QUESTION_PHASES = ['open', 'closed', 'revealed', 'graded'] as const;

/** Each activity in each of its phases. */
const STATES: Record<string, Partial<ActivityViews>> = {
  cluster: {},
  ...Object.fromEntries(QUESTION_PHASES.map((is) => [`poll ${is}`, { question: { is, kind: 'choice' } }])),
  'poll goal': { question: { is: 'open', kind: 'goal' } },
  'merge open': { merge: { phase: 'open' } },
  'merge discarded': { merge: { phase: 'discarded' } },
  'merge written': { merge: { phase: 'written' } },
  challenge: { hasChallenge: true },
  lesson: { lesson: { hasPoll: false } },
  'what-if': { lesson: { hasPoll: false, whatIf: [] } },
};
const LETTERS = { P: 'poll', M: 'merge', C: 'challenge', L: 'lesson', W: 'what-if', '.': 'cluster' };

const WALL = { role: 'screen', isLookingBack: false, isPartitioned: false } as const;
const PHONE = { role: 'student', isLookingBack: false } as const;

/**
 * Each row pairs a state with itself and with those above it, in order. `-`: two phases of one activity, which exclude
 * each other. The tables are for a wall or a console, a wall during a partition, and a phone, and then for a wall and a
 * phone that look back.
 */
const TABLES = `
  cluster          .             .             .             .             .
  poll open        PP            PP            PP            ..            PP
  poll closed      .-.           .-.           .-.           .-.           .-.
  poll revealed    P--P          P--P          .--.          .--.          .--.
  poll graded      P---P         P---P         .---.         .---.         .---.
  poll goal        P----P        P----P        .----.        .----.        .----.
  merge open       MPMPPPM       .P.PPP.       MPMMMMM       .......       .P.....
  merge discarded  MPMPPP-M      .P.PPP-.      .P....-.      ......-.      .P....-.
  merge written    MPMPPP--M     .P.PPP--.     .P....--.     ......--.     .P....--.
  challenge        CP.PPPCCCC    CP.PPPCCCC    CP....CCCC    C.....CCCC    CP....CCCC
  lesson           LPPPPPLLLCL   LPPPPPLLLCL   LPPPPPLLLCL   .........C.   .P.......C.
  what-if          WPPPPPWWWC-W  WPPPPPWWWC-W  LPPPPPLLLC-L  .........C-.  .P.......C-.`;
const ROWS = TABLES.trim()
  .split('\n')
  .map((line) => line.trim().split(/ {2,}/));

function combine(one: string, other: string): ActivityViews {
  const views = { ...NOTHING, ...STATES[one], ...STATES[other] };
  return { ...views, lesson: views.lesson && { ...views.lesson, hasPoll: views.question !== null } };
}

describe.each<[string, Viewpoint, number]>([
  ['the wall', WALL, 1],
  ['the console', { role: 'instructor' }, 1],
  ['the wall during a partition', { ...WALL, isPartitioned: true }, 2],
  ['a phone', PHONE, 3],
  ['the wall looking back', { ...WALL, isLookingBack: true }, 4],
  ['a phone looking back', { ...PHONE, isLookingBack: true }, 5],
])('%s', (_name, viewpoint, table) => {
  test('shows the right one of every pair of activities and phases', () => {
    const names = Object.keys(STATES);
    expect(ROWS.map(([name]) => name)).toEqual(names);
    for (const [row, one] of names.entries()) {
      for (const [column, other] of names.slice(0, row + 1).entries()) {
        const letter = ROWS[row][table][column];
        if (letter === '-') continue;
        expect(foregroundOf(combine(one, other), viewpoint), `${one} with ${other}`).toBe(LETTERS[letter]);
      }
    }
  });
});

test.each(QUESTION_PHASES)('a lesson’s own %s question is part of the lesson', (is) => {
  const views = { ...NOTHING, lesson: { hasPoll: false }, question: { is, kind: 'choice' } };
  expect([WALL, PHONE].map((viewpoint) => foregroundOf(views, viewpoint))).toEqual(['lesson', 'lesson']);
  expect(foregroundOf(views, { ...PHONE, isLookingBack: true })).toBe(is === 'open' ? 'lesson' : 'cluster');
});
