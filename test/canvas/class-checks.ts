import { expect } from 'vitest';
import { viewOf, type PaintingClass } from './painting-class.ts';

/** What a picture must have cost, from the answers that its clients got and nothing else. */
export function expectedCosts({ strokes }: PaintingClass) {
  const confirmed = strokes.filter((stroke) => stroke.class === 'ok').map(({ key }) => key);
  const repeated = confirmed.filter((key, i) => confirmed.indexOf(key) < i);
  const errors = strokes.filter((stroke) => stroke.class !== 'ok' && !stroke.error.startsWith('taken by'));
  return { errors: errors.length, brokenPromises: repeated.length, disputedCells: new Set(repeated).size };
}

/** Each phone has exactly its own strokes, and calls one lost if it was confirmed and no node holds it. */
export function expectTruePhones({ room, strokes, simulation: { world } }: PaintingClass): void {
  const { data } = world.view('n1');
  const fateOf = ({ key, value }) =>
    !data[key].values.includes(value) ? 'lost' : data[key].values.length > 1 ? 'conflicting' : 'kept';
  for (const student of room.students) {
    const own = strokes.filter(({ value }) => value.endsWith(` ${student.person}`));
    const { results, budget } = viewOf(student);
    expect(own.length).toBeLessThanOrEqual(budget);
    expect(results.map(({ answer, fate }) => answer === 'yours' && fate)).toEqual(
      own.map((stroke) => stroke.class === 'ok' && fateOf(stroke)),
    );
  }
}

export async function voteOn(painting: PaintingClass, move: string): Promise<void> {
  await painting.move(move);
  await painting.room.pass(300);
  await Promise.all([painting.vote(3), painting.vote(3)]);
  await painting.tap(500);
}
