import { createChance } from '../support/runs.ts';
import { VirtualClass, type Screen } from './virtual-class.ts';

/** The spread of log-normal thinking times: two thirds take between 0.6 and 1.65 times the median. */
const SIGMA = 0.5;

type Round = { readonly seconds: number; readonly decisions: readonly number[] };

/**
 * Gives a lesson to students who think about each decision for a median of `thinkMs` and then pick any option. Returns
 * each of the class's own scenes with the decisions that each student made in it. The teacher presses Next at once.
 */
export async function playThinking(id: string, students: number, thinkMs: number, seed: number) {
  const room = await VirtualClass.open(id, students);
  const chance = createChance(seed);
  const uniform = () => (chance(1_000_000) + 0.5) / 1_000_000;
  const normal = () => Math.sqrt(-2 * Math.log(uniform())) * Math.cos(2 * Math.PI * uniform());
  const made = new Map<Screen, number>();
  for (const student of room.students) {
    let seen = '';
    student.obeys = false;
    student.onTurn = ({ open, isSittingOut }) => {
      if (isSittingOut) void student.send('rejoin', {});
      if (open === null || open.id === seen) return;
      seen = open.id;
      room.clock.after(thinkMs * Math.exp(SIGMA * normal()), async () => {
        const { ok } = await student.decide(open.options[chance(open.options.length)], open.id);
        if (ok) made.set(student, (made.get(student) ?? 0) + 1);
      });
    };
  }
  const scenes: (Round & { readonly isHidden: boolean })[] = [];
  while (room.teacher.slide.section !== 'result') {
    const start = room.clock.now();
    made.clear();
    await room.press('next');
    await room.until(() => room.teacher.notes.next.does === 'slide', 600_000);
    const { kind } = room.teacher.slide.content;
    if (kind !== 'round' && kind !== 'scene') continue;
    const decisions = room.students.map((student) => made.get(student) ?? 0);
    scenes.push({ isHidden: kind === 'round', seconds: (room.clock.now() - start) / 1000, decisions });
  }
  const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
  const minutes = sum(scenes.map(({ seconds }) => seconds)) / 60;
  const rounds = scenes.filter(({ isHidden }) => isHidden);
  return {
    perMinute: sum(scenes.flatMap(({ decisions }) => decisions)) / students / minutes,
    fewestInRound: Math.min(...rounds.flatMap(({ decisions }) => decisions)),
    roundSeconds: sum(rounds.map(({ seconds }) => seconds)) / rounds.length,
    errors: room.errors,
  };
}
