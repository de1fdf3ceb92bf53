import { describe, test } from 'vitest';
import type { SetupId } from '#shared/boards/boards.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { PRODUCTS } from '#shared/boards/shop/trip.ts';
import { newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { IS_FULL_SWEEP, sweepCases, sweepRow } from '../support/sweep.ts';
import { SweptClass } from './swept-class.ts';

const stage = new SteppedStage();
/** A class of 14 is a little larger than the cluster that a lobby opens with. One of 130 is too slow for CI. */
const CLASS_SIZES = [...sweepRow([14, 5, 30], 0), ...sweepCases([130], () => false)];
/** In a larger class only five members vote, so it has no step that switches nodes off. */
const VOTING_NODES_MAX = 100;
/** Longer than a request waits for its answer, and than a message waits for its retransmission. */
const TIMEOUT_MS = 11_000;
/** Longer than etcd takes to notice a cut, and to elect a leader. */
const ELECTION_MS = 5000;
/** In the full sweep, the canvas has thirty states. */
const CANVAS_TEST_MS = 360_000;

async function openLobby(setup: SetupId, size: number): Promise<SweptClass> {
  const room = await SweptClass.open(stage, setup, setupForm(setupOf(setup), 0), size);
  await room.wall.locator('[data-flash]').first().waitFor({ state: 'attached' });
  await room.check('lobby', `${size} students have joined`);
  return room;
}

async function heal(room: SweptClass): Promise<void> {
  await room.teacher.command(HEAL);
  await room.pass(TIMEOUT_MS);
}

describe.each(CLASS_SIZES)('with %i students, the wall’s text fits in every state', (size) => {
  test('of the canvas', { timeout: CANVAS_TEST_MS }, async () => {
    const room = await openLobby('quorum-loss', size);
    await room.start('quorum-loss', () => room.moveCanvas('clear'));
    await room.pass(3000);
    await room.paint();
    await room.check('warm-up', 'The first to paint a cell keeps it.');
    await room.moveCanvas('predict');
    await room.vote();
    await room.check('vote', `${size} of ${size} answered`);
    await room.teacher.cue({ kind: 'reveal' });
    await room.check('votes', 'This is how you voted.');
    await room.teacher.command(CUT);
    await room.pass(ELECTION_MS);
    await room.paint();
    await room.pass(TIMEOUT_MS);
    await room.check('cut', 'B can paint. A cannot.');
    await heal(room);
    await room.check('healed', 'One picture again.');
    await room.moveCanvas('reveal');
    await room.check('reveal', 'predicted it.');
    if (IS_FULL_SWEEP) await room.checkSlowMotion();
    if (size <= VOTING_NODES_MAX) {
      await room.moveCanvas('drop-out');
      await room.check('drop-out', 'How many nodes can we switch off?');
    }

    if (IS_FULL_SWEEP) {
      await room.startSetup('split-brain');
      await room.teacher.command(CUT);
      await room.paint();
      await room.check('split', 'promised to two people');
      await heal(room);
      await room.moveCanvas('reveal');
      await room.check('lost', 'confirmed, then lost');
      await room.checkSlowMotion();
    }

    await room.startSetup('merge');
    await room.teacher.command(CUT);
    await room.paint();
    await room.check('clocks', 'neither clock includes the other');
    await heal(room);
    await room.moveCanvas('reveal');
    await room.check('disputed', 'versions were kept');
    if (IS_FULL_SWEEP) await room.checkSlowMotion();
    await room.moveCanvas('merge');
    await room.check('merge', 'Rivals, who keeps your cell?');
    await room.moveCanvas('vote-rule');
    await room.vote();
    await room.check('rule', 'The first painter');
    await room.moveCanvas('auto-merge');
    await room.pass(15_000);
    await room.check('merged', 'had to be broken.');
    await room.moveCanvas('compare');
    await stage.clock.until('the comparison', () => room.canvas.comparison !== null);
    await room.check('comparison', 'CAP: ');
    await room.checkEnding();
  });

  test('of Three regions', async () => {
    const room = await openLobby('regions', size);
    await room.start('regions', () => room.moveCanvas('clear'));
    await room.pass(3000);
    if (room.canvas.phase !== 'predict') await room.moveCanvas('next-task');
    const picture = room.canvas.picture.number;
    await room.everybody(({ line }, place) =>
      line.request('plan', { picture, cuts: [['AB'], ['AC'], ['AB', 'BC']][place % 3] }),
    );
    await room.check('plans', 'Stop one region with a single cut.');
    await room.teacher.command(CUT);
    await room.pass(6000);
    await room.paint();
    await room.pass(TIMEOUT_MS);
    await room.check('cut', 'Can paint');
    await heal(room);
    await room.moveCanvas('reveal');
    await room.check('reveal', 'During the cut');
    await room.checkSlowMotion();
    await room.moveCanvas('show-plans');
    await room.pass(2000);
    await room.check('checked', 'Works');
    if (IS_FULL_SWEEP) await room.checkEnding();
  });

  test('of the reads', async () => {
    const room = await openLobby('reads', size);
    const read = async (when: string) => {
      for (const choice of ['own', 'majority'])
        await room.sendInRound(() => ({ kind: 'read', stage: when, choice, number: 1 }));
    };
    await room.start('reads', () => room.moveRound('warm-up'));
    await room.pass(ELECTION_MS);
    await read('healthy');
    await room.check('healthy', 'Which read is faster?');
    await room.moveRound('predict');
    await room.sendInRound((place) => ({
      kind: 'predict',
      prediction: place % 3 === 0 ? 'stale-stale' : 'stale-error',
    }));
    await room.check('vote', `${size} of ${size} answered`);
    await room.teacher.command(CUT);
    await room.pass(ELECTION_MS);
    await read('cut');
    await room.pass(TIMEOUT_MS);
    await room.sendInRound(() => ({ kind: 'read', stage: 'cut', choice: 'own', number: 2 }));
    await room.check('cut', 'A gets an old price, or is not served.');
    await heal(room);
    await room.check('healed', 'The network is healed');
    await stage.clock.until('the replays', () => room.round.content.canReveal);
    await room.moveRound('reveal');
    await room.check('reveal', 'The class predicted');
    if (IS_FULL_SWEEP) await room.checkSlowMotion();
    await room.startSetup('reads');
    await room.check('again', 'Which read is faster?');
    if (IS_FULL_SWEEP) await room.checkEnding();
  });

  test('of the shop', async () => {
    const room = await openLobby('shop', size);
    await room.start('shop', () => room.moveRound('design'));
    const design = { price: 'ap', review: 'ap', stock: 'cp', card: 'ap' };
    await room.sendInRound(() => ({ kind: 'design', design }));
    await room.check('design', `${size} designs are in.`);
    await room.moveRound('warm-up');
    await room.pass(4000);
    await room.check('open', 'Your shop is open.');
    await room.teacher.command(CUT);
    await room.pass(ELECTION_MS);
    const runErrand = (orderOf: (place: number) => object | null, group?: string) =>
      room.sendInRound((place, { trip }) => {
        const order = orderOf(place);
        return order && { kind: 'errand', trip: trip.number, order, attempt: 1 };
      }, group);
    await runErrand((place) => ({ feature: 'stock', product: PRODUCTS[place % 2] }));
    await runErrand(() => ({ feature: 'price' }));
    await runErrand((place) => ({ feature: 'review', stars: 3 + (place % 3) }));
    // B may have more shoppers than cards. They pay in two waves, so that only the cut lets a card be used twice.
    await runErrand(() => ({ feature: 'card' }), 'A');
    const waveSize = room.studentsIn('B').length / 2;
    for (const isFirstWave of [true, false]) {
      await runErrand((place) => (place < waveSize === isFirstWave ? { feature: 'card' } : null), 'B');
      await room.pass(1000);
    }
    await room.pass(6000);
    await room.check('cut', 'Stock is CP, and A has no majority.');
    await heal(room);
    await room.check('healed', 'The network is healed.');
    await stage.clock.until('the replays', () => !room.round.content.isReplaying);
    await room.moveRound('reveal');
    await room.check('reveal', 'Gave up availability');
    if (IS_FULL_SWEEP) await room.checkSlowMotion();
    await room.moveRound('compare');
    await room.check('comparison', 'Our shop');
    await room.checkEnding();
  });

  test('of free play', async () => {
    const form = { system: 'mongodb', nodes: Math.min(size, 30) };
    const room = await SweptClass.open(stage, 'free-play', form, size);
    const write = (value: string) =>
      room.everybody(({ line }) =>
        line.request('operate', { ref: newRef(), request: { kind: 'write', key: 'colour', value } }),
      );
    await room.check('lobby', `${size} students have joined`);
    await room.pass(15_000);
    await write('green');
    await room.check('healthy', 'can write.');
    await room.teacher.command(CUT);
    await room.pass(15_000);
    await write('red');
    await room.pass(TIMEOUT_MS);
    await room.check('cut', /cannot|no longer/);
    await heal(room);
    await room.pass(TIMEOUT_MS);
    await room.check('healed', /^Healed|caught up|Everybody can write/);
    await room.moveRound('reveal');
    await stage.clock.until('the verdict', () => room.round.content.verdicts !== null);
    await room.check('reveal', 'During the cut');
    await room.checkSlowMotion();
    const others = Array.from({ length: form.nodes - 2 }, (_, i) => `n${i + 3}`);
    await room.teacher.command({
      kind: 'cut',
      from: { nodes: ['n1', 'n2'] },
      to: { nodes: others },
      oneWay: false,
    });
    await room.pass(2000);
    await room.check('divided', size < 14 ? /write/ : /^B1$/);
    await room.checkEnding();
  });
});
