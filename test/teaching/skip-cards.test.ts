import { expect, test } from 'vitest';
import { STAGED } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

const waitingNodes = ({ teacher }: VirtualClass) => teacher.notes.waitingFor.map(({ node }) => node);

/** The cue that Continue without them sends for the slide that the console shows now. */
const skipCue = ({ teacher }: VirtualClass) => ({
  kind: 'slide',
  move: 'skip-cards',
  act: teacher.notes.act,
  from: teacher.slide.index,
});

/** Presses Next with students who play no cards, and waits until one is dealt. */
async function nextWithIdleStudents(room: VirtualClass): Promise<void> {
  for (const student of room.students) student.obeys = false;
  await room.press('next');
  await room.until(() => waitingNodes(room).length > 0, 5000);
}

/** The teacher has skipped n2's card, and the next slide has cards for n1 and n3. */
async function afterSkipping() {
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('predict');
  await nextWithIdleStudents(room);
  const stale = skipCue(room);
  await room.cue(stale);
  await room.until(() => room.teacher.notes.next.does === 'slide', 5000);
  return { room, stale };
}

test('a late Continue without them does not skip the next slide’s cards', async () => {
  const { room, stale } = await afterSkipping();
  await nextWithIdleStudents(room);
  expect(await room.cue(stale)).toEqual({ ok: true });
  await room.pass(1000);
  expect(waitingNodes(room)).toEqual(['n1', 'n3']);

  await room.press('skip-cards');
  await room.pass(1000);
  expect(waitingNodes(room)).toEqual([]);
});

test('a Continue without them that is queued behind Next does not skip the new cards', async () => {
  const { room, stale } = await afterSkipping();
  await Promise.all([room.press('next'), room.cue(stale)]);
  await room.pass(1000);
  expect(waitingNodes(room)).toEqual(['n1', 'n3']);
});

test('a Continue without them from before Restart does not skip the same slide’s cards', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  await nextWithIdleStudents(room);
  const stale = skipCue(room);
  await room.press('restart');
  await nextWithIdleStudents(room);
  expect(room.teacher.slide.index).toBe(stale.from);
  await room.cue(stale);
  await room.pass(1000);
  expect(waitingNodes(room)).toEqual(['n2']);
});
