import { drawBelow } from '#server/base/secrets.ts';
import { failInvariant } from '#shared/base/assert.ts';
import { PREDICTIONS, stageOf } from '#shared/boards/reads/model.ts';
import { shopCatchUpOf } from '#shared/boards/shop/copies.ts';
import { DESIGNS, FEATURES, type Design } from '#shared/boards/shop/design.ts';
import { healDueAt } from '#shared/boards/shop/price-drop.ts';
import { PRODUCTS } from '#shared/boards/shop/trip.ts';
import type { PhaseMove } from '#shared/round/phases.ts';
import type { RoundView } from '#shared/wire/round.ts';
import { CUT, drawFrom, drawWeighted, HEAL, type BotClass, type Screen } from './bot-class.ts';

/** A mix, so that the class meets both errors and anomalies. */
const POPULAR_DESIGN: Design = { price: 'ap', review: 'ap', stock: 'cp', card: 'ap' };

/** Each student reads their own copy and asks the majority, before the cut and during it. */
export async function playReads(room: BotClass): Promise<void> {
  const round = () => room.teacher.latest('round').round as RoundView<'reads'>;
  const readBoth = (ms: number): Promise<void> => {
    const stage = stageOf(round().phase);
    const reads = room.students.flatMap((student) =>
      ['own', 'majority'].map((choice) => () => request(student, { kind: 'read', stage, choice, number: 1 })),
    );
    return room.spread(reads, ms);
  };
  await room.cue({ kind: 'ready-setup', setup: 'reads' });
  if (round().phase === 'lobby') await move(room, 'warm-up');
  await room.clock.pass(5000);
  await readBoth(4000);
  await move(room, 'predict');
  const predict = (student: Screen) => () =>
    request(student, { kind: 'predict', prediction: PREDICTIONS[drawWeighted([1, 4, 9, 3])] });
  await room.spread(room.students.map(predict), 3000);
  await room.command(CUT);
  await room.clock.pass(5000);
  await readBoth(6000);
  await room.clock.pass(8000);
  await room.command(HEAL);
  await room.clock.until('the copies', () => round().content.canReveal);
  await move(room, 'reveal');
  await room.clock.pass(2000);
}

/** Each student designs the shop, and runs every errand during the partition. */
export async function playShop(room: BotClass): Promise<void> {
  const round = () => room.teacher.latest('round').round as RoundView<'shop'>;
  const trip = () => round().content.trip ?? failInvariant('the shop is open');
  await room.cue({ kind: 'ready-setup', setup: 'shop' });
  if (round().phase === 'lobby') await move(room, 'design');
  const design = (student: Screen) => () =>
    request(student, { kind: 'design', design: drawFrom([POPULAR_DESIGN, drawFrom(DESIGNS)]) });
  await room.spread(room.students.map(design), 3000);
  await move(room, 'warm-up');
  await room.clock.pass(4000);
  await room.command(CUT);
  await room.clock.pass(3500);
  const errands = room.students.flatMap((student) =>
    FEATURES.map((feature) => () => {
      const details = {
        price: {},
        review: { stars: 1 + drawBelow(5) },
        stock: { product: drawFrom(PRODUCTS) },
        card: {},
      };
      return request(student, {
        kind: 'errand',
        trip: trip().number,
        order: { feature, ...details[feature] },
        attempt: 1,
      });
    }),
  );
  await room.spread(errands, 10_000);
  await room.clock.pass(8000);
  await room.clock.until(
    'the shopping',
    () => room.simulation.world.now >= healDueAt(room.simulation, trip(), round().content.retried),
  );
  await room.command(HEAL);
  while (shopCatchUpOf(room.simulation, trip()).state === 'running') await room.clock.pass(500);
  await room.clock.until('the replays', () => !round().content.isReplaying);
  await move(room, 'reveal');
  await room.clock.pass(2000);
  await move(room, 'compare');
}

/** Goes through the slides. Students play their cards, and guess at each question. */
export async function playLesson(room: BotClass, lesson: string): Promise<void> {
  const played = new Set<string>();
  const playCards = (): void => {
    for (const student of room.students) {
      const card = student.latest('activity').activity?.card ?? null;
      if (card === null || played.has(card.ref + room.students.indexOf(student))) continue;
      played.add(card.ref + room.students.indexOf(student));
      void student.send('operate', { ref: card.ref, request: card.request });
    }
  };
  await room.startLesson(lesson);
  for (;;) {
    await room.clock.until('the end of a slide', () => {
      playCards();
      return ['slide', 'end'].includes(room.teacher.latest('slide').notes?.next.does ?? '');
    });
    const { slide, notes } = room.teacher.latest('slide');
    if (slide === null || notes === null || notes.next.does === 'end') return;
    const { question } = room.teacher.latest('question');
    if (question?.is === 'open') await room.vote(question.choices.map(() => 1));
    await room.cue({ kind: 'slide', move: 'next', act: notes.act, from: slide.index });
  }
}

function move(room: BotClass, name: PhaseMove): Promise<void> {
  const { act, round } = room.teacher.latest('round');
  return room.cue({ kind: 'round', act, round: round.number, move: name });
}

function request(student: Screen, content: object): Promise<void> {
  const { act, round } = student.latest('own-round');
  return student.send('round-request', { act, round: round.number, request: content });
}
