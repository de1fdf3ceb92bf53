import { expect } from 'vitest';
import { currentPrice } from '#shared/boards/reads/auction.ts';
import { READS_SETUP } from '#shared/boards/reads/model.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { readRecording } from '#shared/recording/read.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { RegionsClass } from '../canvas/regions/regions-class.ts';
import { PlainClass } from '../round/plain-class.ts';
import { ShoppingClass } from '../shop/shopping-class.ts';
import { ServedClass } from '../story/served-class.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';

/* Each of these plays a seeded class, and returns its chapters with the figures that the class was shown. */

const count = (items: readonly unknown[], isCounted: (item: any) => boolean) => items.filter(isCounted).length;

async function recordingOf(room: VirtualClass) {
  await room.pass(2000);
  return readRecording(room.medium.recordings.get(room.classroom.act.first.cluster.id)).recording;
}

/** From the results that each reveal stored for the story. */
async function paintedChapters({ room }: PaintingClass) {
  const recording = await recordingOf(room);
  const { story } = await (await ServedClass.of(room)).read(room.students[0].token);
  return story.chapters
    .filter(({ kind, round }) => kind === 'round' && round !== null)
    .map(({ round: { picture, revealedAt, strokes, colours } }) => ({
      source: { recording, scope: { board: 'canvas', picture, revealedAt } },
      colours,
      seen: {
        lostStrokes: count(strokes, ([, , , fate]) => fate === 'lost'),
        errors: count(strokes, ([, , answer]) => answer === 'failed' || answer === 'unknown'),
        taken: count(strokes, ([, , answer, , waitedMs]) => answer === 'taken' && waitedMs === 0),
        disputedCells: count(colours, ({ length }) => length > 1),
      },
    }));
}

export async function canvasClass(system: string, students = 12, rounds = 2) {
  const painting = await PaintingClass.open(system, students);
  for (let round = 0; round < rounds; round++) {
    await painting.move('predict');
    await painting.room.pass(4000);
    await painting.command(CUT);
    await painting.room.pass(3000);
    await painting.tap(8000);
    await painting.room.pass(system === 'etcd' ? 8000 : 1000);
    await painting.healAndReveal();
    await painting.room.pass(3000);
  }
  return paintedChapters(painting);
}

export async function regionsClass() {
  const regions = await RegionsClass.planning(9);
  await regions.play(regions.plans.leaderLink);
  await regions.move('next-task');
  await regions.awaitLeader();
  await regions.play(0b111);
  return paintedChapters(regions);
}

export async function readsClass() {
  const room = await VirtualClass.open({ form: { ...setupForm(READS_SETUP, 6), seed: 5 } }, 6);
  const round = () => room.wall.latest['round'].round;
  const move = async (name: string) => {
    expect(await room.cue({ kind: 'round', act: 1, round: round().number, move: name })).toEqual({ ok: true });
    await room.pass(500);
  };
  const command = (given: object) => room.settle(room.teacher.send('command', { ref: newRef(), command: given }));
  const chapters = [];
  for (const reads of [3, 2]) {
    await move('warm-up');
    await room.until(() => currentPrice(room.classroom.act.first.cluster.sequencer.simulation.world) >= 25);
    await command(CUT);
    await room.pass(9000);
    for (let number = 1; number <= reads; number++) {
      for (const choice of ['own', 'majority'])
        for (const student of room.students) {
          const request = { kind: 'read', stage: 'cut', choice, number };
          await room.settle(student.send('round-request', { act: 1, round: round().number, request }));
        }
      await room.pass(4000);
    }
    await command(HEAL);
    await room.until(() => round().content.canReveal);
    await move('reveal');
    await room.until(() => round().content.summary !== null);
    const { own, majority } = round().content.summary.cut;
    const seen = {
      staleReads: own.stale + majority.stale,
      errors: own.errors + majority.errors,
      freshReads: own.fresh + majority.fresh,
    };
    chapters.push({ scope: { board: 'reads', round: round().number, revealedAt: null }, seen });
  }
  const recording = await recordingOf(room);
  return chapters.map(({ scope, seen }) => ({ source: { recording, scope }, seen }));
}

export async function shopClass() {
  const shop = await ShoppingClass.open(12);
  const design = { price: 'ap', review: 'ap', stock: 'cp', card: 'ap' };
  for (const student of shop.room.students) await shop.send(student, { kind: 'design', design });
  await shop.move('warm-up');
  await shop.room.pass(4000);
  await shop.cut();
  await shop.tap(16_000);
  await shop.healAndReveal();
  const { trip, result, revealedAt } = shop.room.classroom.stored.history.current.round.state.records.at(-1);
  const { stock, card, price, review } = result.totals;
  const seen = {
    oversold: stock.anomalies,
    overdrawn: card.anomalies,
    stalePrices: price.anomalies,
    lateReviews: review.anomalies,
    errors: stock.errors + card.errors + price.errors + review.errors,
  };
  return [{ source: { recording: await recordingOf(shop.room), scope: { board: 'shop', trip, revealedAt } }, seen }];
}

export async function plainClass(system: string) {
  const play = await PlainClass.open(system);
  const [inA, inB] = [play.in('A'), play.in('B')];
  await play.send(inA, { kind: 'write', key: 'x', value: 'before' });
  await play.cut();
  await play.send(inA, { kind: 'write', key: 'x', value: 'first' });
  await play.send(inB, { kind: 'write', key: 'x', value: 'second' });
  await play.send(inA, { kind: 'read', key: 'x' }, 3000);
  await play.heal();
  const [verdict] = await play.show('reveal');
  const scope = { board: 'plain', revealedAt: play.simulation.now };
  const seen = { lostWrites: verdict.lost, staleReads: verdict.stale, errors: verdict.unserved };
  return [{ source: { recording: await recordingOf(play.room), scope }, seen }];
}
