import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { bestDesignOf, scoresOf, suggestedChangeOf } from '#shared/boards/shop/costs.ts';
import { FEATURES, type Design } from '#shared/boards/shop/design.ts';
import { revealHeadline, shoppingHeadline } from '#shared/boards/shop/headline.ts';
import { healDueAt } from '#shared/boards/shop/price-drop.ts';
import { isHarmed, isUnserved } from '#shared/boards/shop/verdicts.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { shopStory } from '#server/classrooms/teaching/round/shop/records.ts';
import { JobQueue } from '#server/jobs/queue.ts';
import { ServedClass } from '../story/served-class.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { newRef } from '../teaching/virtual-class.ts';
import { sweepCases } from '../support/sweep.ts';
import { all } from './scripted-trip.ts';
import { OK, refusal, ShoppingClass, viewOf } from './shopping-class.ts';

const MIXED: Design = { price: 'ap', review: 'cp', stock: 'ap', card: 'cp' };
const [PRICE, CARD] = [{ feature: 'price' }, { feature: 'card' }];
const LAMP = { feature: 'stock', product: 'lamp' };
const ORDERS = [PRICE, { feature: 'review', stars: 4 }, LAMP, CARD];

const verdictsOf = (student) => viewOf(student).receipt.map(({ verdict }) => verdict);
const bestOf = ({ view }) => bestDesignOf(scoresOf(view.comparison, view.costs));

/** The history, the wall's figures, the phones' receipts and the story must all tell the same. Needs a class without bots. */
function expectAgreement(shop: ShoppingClass): void {
  const { trip, result, comparison } = shop.view;
  const { students, classroom, errors } = shop.room;
  const lines = students.flatMap((student) => viewOf(student).receipt);
  for (const feature of FEATURES) {
    const own = lines.filter(({ order }) => order.feature === feature);
    const confirmed = shop.operations(feature).filter((one) => one.class === 'ok' && one.value !== 15);
    const unserved = own.filter(({ verdict }) => isUnserved(verdict)).length;
    const totals = result.totals[feature];
    expect(totals).toMatchObject({ errands: own.length, errors: unserved, confirmed: confirmed.length });
    const total = (kind: string) => shop.sides.reduce((sum, { errands }) => sum + errands[feature][kind], 0);
    expect([total('errors'), total('confirmed')]).toEqual([unserved, confirmed.length]);
    const unanswered = own.filter(({ errorKind }) => errorKind === 'unanswered').length;
    expect([totals.unanswered, total('unanswered')]).toEqual([unanswered, unanswered]);
    expect(comparison[feature][trip.design[feature]]).toMatchObject({
      errors: unserved,
      anomalies: totals.anomalies,
    });
    expect(comparison[feature].cp.anomalies).toBe(0);
  }
  const sales = groupBy(
    shop.operations('stock').filter((one) => one.class === 'ok'),
    ({ key }) => key,
  );
  const oversold = [...sales.values()].reduce((sum, { length }) => sum + Math.max(0, length - trip.stock), 0);
  expect(result.totals.stock.anomalies).toBe(oversold);
  const { round } = classroom.stored.history.current;
  const chapters = shopStory.chapters(round);
  expect(chapters.at(-1)).toMatchObject({ trip, result, comparison });
  for (const student of students)
    expect(shopStory.ownPart(round, chapters.length - 1, student.person, student.person).receipt).toEqual(
      viewOf(student).receipt,
    );
  expect(errors).toEqual([]);
}

test.each(sweepCases([4, 30, 130], (size) => size === 30))(
  '%i noisy students design the shop, shop through a partition, and learn its cost',
  async (size) => {
    const shop = await ShoppingClass.open(size);
    const { room } = shop;
    await shop.move('remove-bots');
    await shop.tap(500);
    expect(shop.simulation.world.operations).toEqual([]);
    const designs = [MIXED, MIXED, all('cp')];
    for (const [i, student] of room.students.slice(1).entries())
      await shop.send(student, { kind: 'design', design: designs[i % 3] });
    await shop.move('warm-up');
    expect(shop.view).toMatchObject({ designs: size - 1, trip: { design: MIXED } });
    await shop.tap(1000);

    await shop.cut();
    await shop.tap(size === 4 ? 14_000 : 9000);
    await room.pass(11_000);
    const [a, b] = shop.sides;
    expect([a.name, a.price, a.hasMajority, b.name, b.price, b.hasMajority]).toEqual([
      'A',
      20,
      false,
      'B',
      15,
      true,
    ]);
    expect(shoppingHeadline(shop.sides, MIXED)).toMatchObject({
      blocked: ['A'],
      features: ['review', 'card'],
    });
    expect(room.students.map((student) => viewOf(student).receipt)).toEqual(Array(size).fill(null));

    await shop.healAndReveal();
    await shop.tap(500);
    expectAgreement(shop);
    const { result, comparison } = shop.view;
    const pricesInA = shop.on('A').flatMap((student) => viewOf(student).errands.price ?? []).length;
    expect(comparison.price).toMatchObject({ cp: { errors: pricesInA }, ap: { anomalies: pricesInA } });
    expect(revealHeadline(result, MIXED, comparison)).toMatchObject({
      kind: 'both',
      unavailable: ['review', 'card'],
    });
    expect(viewOf(room.students[1]).comparison).toBeNull();

    await shop.move('compare');
    expect(viewOf(room.students[0])).toMatchObject({ design: null, comparison: { harms: comparison } });
    expect(viewOf(room.students[3]).design).toEqual(all('cp'));
    if (size === 4) return;
    expect(bestOf(shop).design).toEqual({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' });
    const { feature, kind, cost } = suggestedChangeOf(comparison, shop.view.costs);
    await shop.move({ kind: 'cost', feature, harm: kind, cost });
    expect(bestOf(shop).design.stock).toBe('ap');
    expect(viewOf(room.students[1]).comparison.costs.stock.anomalies).toBe(5);
  },
);

test('a tied vote, the teacher’s overrule, and requests outside their step', async () => {
  const shop = await ShoppingClass.open(2, 5);
  const [one, other] = shop.room.students;
  expect(await shop.errand(one, PRICE)).toEqual(refusal('closed'));
  expect(await shop.send(one, { kind: 'design', design: { price: 'ca' } })).toEqual(refusal('design.price'));
  expect(await shop.tryMove({ kind: 'cost', feature: 'card', harm: 'errors', cost: -1 })).toEqual(
    refusal('cost'),
  );
  for (const [student, choice] of [
    [one, 'ap'],
    [one, 'cp'],
    [other, 'ap'],
  ])
    await shop.send(student, { kind: 'design', design: all(choice) });
  await shop.move({ kind: 'overrule', feature: 'stock', choice: 'ap' });
  await shop.move('warm-up');
  expect(shop.view.tally).toMatchObject({
    price: { cp: 1, ap: 1, decidedBy: 'tie' },
    stock: { choice: 'ap', decidedBy: 'teacher' },
  });
  expect(await shop.send(one, { kind: 'design', design: all('cp') })).toEqual(OK);
  expect(await shop.send(one, { kind: 'design', design: all('ap') })).toEqual(refusal('only while'));
  expect(await shop.tryMove({ kind: 'overrule', feature: 'card', choice: 'cp' })).toEqual(
    refusal('only while'),
  );
  const request = { kind: 'write', key: 'ap/trip1-price', value: 1 };
  expect(await one.send('operate', { ref: newRef(), request })).toEqual(refusal('errand'));

  expect(await shop.errand(one, PRICE)).toEqual(OK);
  expect(await shop.errand(one, PRICE, 2)).toEqual(refusal('only after an error'));
  expect(await shop.errand(one, LAMP, 3)).toEqual(refusal('only after an error'));
  await shop.cut();
  expect(viewOf(one).errands.price).toBeNull();
  expect(await shop.errand(one, LAMP, 1, 1)).toEqual(refusal('closed'));
  expect(await shop.errand(one, LAMP)).toEqual(OK);
  await shop.command(HEAL);
  expect(await shop.errand(one, LAMP)).toEqual(OK);
  expect(await shop.errand(one, CARD)).toEqual(refusal('closed'));
});

test('a restart at each step loses nothing and counts nothing twice, also for a latecomer on a shared node', async () => {
  const shop = await ShoppingClass.small({ ...all('ap'), stock: 'cp' });
  const { room } = shop;
  await shop.cut();
  await room.join();
  const latecomer = await room.join();
  const [a] = shop.on('A');
  const sendAll = async () => {
    for (const student of room.students)
      for (const order of ORDERS) expect(await shop.errand(student, order)).toEqual(OK);
  };
  await sendAll();
  await room.pass(11_000);
  expect(await shop.errand(a, LAMP, 2)).toEqual(OK);
  await room.pass(1100);
  const before = room.students.map((student) => viewOf(student).errands);
  const count = shop.simulation.world.operations.length;

  await room.restart('kill');
  await sendAll();
  await room.pass(300);
  expect(shop.simulation.world.operations).toHaveLength(count);
  expect(room.students.map((student) => viewOf(student).errands)).toEqual(before);
  expect(shop.operations('price').filter(({ kind }) => kind === 'write')).toHaveLength(1);

  await room.pass(11_000);
  await shop.command(HEAL);
  await room.pass(15_000);
  await room.restart('stop');
  expect(await shop.tryMove('reveal')).toMatchObject({ reason: 'catching-up' });
  await room.pass(300);
  await room.until(() => !shop.view.isReplaying);
  await shop.move('reveal');
  // Whatever follows the reveal, its chapter is complete.
  expect(shopStory.chapters(room.classroom.stored.history.current.round)[0].comparison).not.toBeNull();
  await room.restart('kill');
  await room.pass(500);
  expectAgreement(shop);
  expect(shop.view.result.totals.stock).toMatchObject({ errands: 6, errors: shop.on('A').length });
  expect(viewOf(a).receipt[2]).toMatchObject({ verdict: 'error', retries: 1, isDueToCut: true });
  expect(viewOf(latecomer).receipt).toHaveLength(4);
});

test('the reveal does not wait for the other choices, whose comparison survives a restart and the next trip', async () => {
  const shop = await ShoppingClass.small({ ...all('ap'), stock: 'cp' });
  const { room } = shop;
  await shop.cut();
  for (const student of room.students) for (const order of ORDERS) await shop.errand(student, order);
  await room.pass(11_000);
  const { add } = JobQueue.prototype;
  // Only the other choices are replayed with every fault.
  const stalled = vi.spyOn(JobQueue.prototype, 'add').mockImplementation(function (job, now) {
    const { task, input } = job.request;
    if (task !== 'replayErrands' || input.control !== null) add.call(this, job, now);
  });
  onTestFinished(() => stalled.mockRestore());
  await shop.command(HEAL);
  await room.pass(15_000);
  await room.until(() => shop.view.isOnlyComparing);
  await shop.move('reveal');
  await room.pass(500);
  const { result, designHarms, comparison, trip } = shop.view;
  expect(comparison).toBeNull();
  expect(revealHeadline(result, trip.design, designHarms).unavailable).toEqual(['stock']);
  expect(viewOf(shop.on('A')[0]).receipt[2]).toMatchObject({ verdict: 'error', isDueToCut: true });

  await shop.move('warm-up');
  await shop.errand(room.students[0], PRICE);
  stalled.mockRestore();
  await room.restart('kill');
  const chapter = () => shopStory.chapters(room.classroom.stored.history.current.round)[0];
  await room.until(() => chapter().comparison !== null);
  expect(chapter().comparison).toMatchObject(designHarms);
  expect(chapter().comparison.price.cp).toMatchObject({
    errors: shop.on('A').length,
    withoutCut: { errors: 0 },
  });
  expect(room.errors).toEqual([]);
});

test('a shop that grows for returning students keeps their designs, unless it has been open', async () => {
  const shop = await ShoppingClass.open(6, 5);
  const [student] = shop.room.students;
  const restart = async () => {
    expect(await shop.room.cue({ kind: 'ready-setup', setup: 'shop' })).toEqual(OK);
    await shop.room.pass(500);
  };
  await shop.send(student, { kind: 'design', design: MIXED });
  await restart();
  expect([shop.round.phase, shop.simulation.header.nodes.length]).toEqual(['design', 12]);
  expect(viewOf(student).design).toEqual(MIXED);
  await shop.move('warm-up');
  expect(shop.view).toMatchObject({ designs: 1, trip: { design: MIXED } });
  await restart();
  expect(shop.view).toMatchObject({ designs: 0, trip: null });
});

describe('an odd cut', () => {
  async function shopDuring(shop: ShoppingClass, cut: object): Promise<void> {
    await shop.cut(cut);
    for (const student of shop.room.students) {
      for (const order of ORDERS) await shop.errand(student, order);
      await shop.room.pass(400);
    }
    await shop.room.pass(11_000);
  }

  test('that ends with a whole group down says what only that group holds', async () => {
    const shop = await ShoppingClass.small(all('ap'));
    await shop.cut();
    for (const order of [LAMP, CARD]) await shop.errand(shop.on('A')[0], order);
    await shop.room.pass(500);
    const nodes = shop.simulation.world.groups['A'];
    for (const node of nodes) await shop.command({ kind: 'crash', node, disk: 'kept' });
    await shop.healAndReveal();
    expect(shop.view.result.down).toEqual({ nodes, onlyThere: 2 });
  });

  test('of one node harms only its student', async () => {
    const shop = await ShoppingClass.small(all('cp'));
    await shopDuring(shop, { kind: 'isolate', node: 'n1' });
    await shop.healAndReveal();
    expectAgreement(shop);
    const harmed = shop.room.students.filter((student) => viewOf(student).receipt.some(isHarmed));
    expect(harmed).toEqual([shop.room.at('n1')]);
  });

  test('without a majority stops a CP shop, and the price still drops in the replay on AP', async () => {
    const shop = await ShoppingClass.small(all('cp'));
    await shopDuring(shop, { kind: 'shape', shape: 'sides', sides: 3 });
    expect(shoppingHeadline(shop.sides, all('cp'))).toMatchObject({
      blocked: ['A', 'B'],
      features: FEATURES,
    });
    expect(shop.sides.map(({ price }) => price)).toEqual([20, 20]);
    expect(healDueAt(shop.simulation, shop.view.trip, shop.view.retried)).toBeLessThan(shop.simulation.now);
    await shop.healAndReveal();
    expectAgreement(shop);
    expect(shop.view.comparison.price.cp.errors).toBe(4);
    expect(shop.view.comparison.price.ap.anomalies).toBeGreaterThan(1);
  });

  test('that comes again continues the trip, and after the reveal changes no receipt', async () => {
    const shop = await ShoppingClass.small(all('ap'));
    const [[a], [b]] = [shop.on('A'), shop.on('B')];
    await shop.cut();
    await shop.errand(a, LAMP);
    await shop.errand(a, PRICE);
    await shop.cut(HEAL);
    await shop.cut();
    await shop.errand(a, CARD);
    await shop.room.pass(500);
    await shop.errand(b, CARD);
    await shop.room.pass(11_000);
    await shop.healAndReveal();
    await shop.cut();
    expect(verdictsOf(a)).toEqual(['anomaly', 'correct', 'anomaly']);
    expect(viewOf(b).receipt).toMatchObject([{ told: 1, truth: 4, partners: ['n1'], isDueToCut: true }]);
    expect(shop.view.comparison.card).toMatchObject({ cp: { errors: 1 }, ap: { anomalies: 1 } });
  });

  test('is not blamed for a card that two taps at the same moment would overdraw anyway', async () => {
    const shop = await ShoppingClass.small(all('ap'));
    const [[a], [b]] = [shop.on('A'), shop.on('B')];
    await shop.cut();
    for (const student of [a, b]) await shop.errand(student, CARD);
    await shop.healAndReveal();
    expect(viewOf(a).receipt).toMatchObject([{ verdict: 'anomaly', isDueToCut: false }]);
    expect(shop.view.comparison.card.ap).toMatchObject({ anomalies: 1, withoutCut: { anomalies: 1 } });
  });

  test('before the shop opens leaves the design to finish, and a round without errands says so', async () => {
    const shop = await ShoppingClass.open(2, 5);
    await shop.move('remove-bots');
    await shop.command(CUT);
    expect(await shop.send(shop.room.students[0], { kind: 'design', design: MIXED })).toEqual(OK);
    await shop.move('warm-up');
    expect(shop.round.phase).toBe('paint');
    await shop.healAndReveal();
    expect(revealHeadline(shop.view.result, MIXED, shop.view.comparison).kind).toBe('no-errands');
    expect(bestOf(shop).kind).toBe('any');
  });
});

test('a class of bots designs a shop and shows every kind of harm', async () => {
  const shop = await ShoppingClass.open(0);
  expect(shop.view.designs).toBe(12);
  await shop.move('warm-up');
  await shop.cut();
  await shop.room.pass(22_000);
  await shop.healAndReveal();
  for (const feature of FEATURES) {
    expect(shop.view.result.totals[feature].errands).toBe(12);
    expect(shop.view.comparison[feature].cp.errors).toBeGreaterThanOrEqual(5);
    expect(shop.view.comparison[feature].ap.anomalies).toBeGreaterThan(0);
  }
});

test('bots wait for one student who plays alone, and then make each of the student’s AP errands an anomaly', async () => {
  const shop = await ShoppingClass.open(1);
  const [student] = shop.room.students;
  await shop.send(student, { kind: 'design', design: all('ap') });
  await shop.move('warm-up');
  await shop.cut();
  await shop.room.pass(20_000);
  expect(shop.operations('stock')).toEqual([]);
  for (const order of ORDERS) await shop.errand(student, order);
  await shop.room.pass(10_000);
  await shop.healAndReveal();
  expect(verdictsOf(student)).toEqual(Array(4).fill('anomaly'));
});

test('a phone and the story credit a student only with the choices that they made', async () => {
  const shop = await ShoppingClass.open(3, 5);
  const [first, second, idle] = shop.room.students;
  await shop.send(first, { kind: 'design', design: { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' } });
  await shop.send(second, { kind: 'draft', draft: { card: 'ap' } });
  await shop.move({ kind: 'overrule', feature: 'stock', choice: 'ap' });
  await shop.move('warm-up');
  await shop.room.pass(4000);
  await shop.command(CUT);
  await shop.errand(first, { feature: 'review', stars: 5 });
  await shop.healAndReveal();
  await shop.room.until(() => shop.view.comparison !== null);
  await shop.move('compare');
  await shop.room.pass(1000);
  const expected = [
    [first, ['own', 'own', 'own', 'own']],
    [second, ['majority', 'majority', 'teacher', 'own']],
    [idle, ['majority', 'majority', 'teacher', 'tie']],
  ] as const;
  const served = await ServedClass.of(shop.room);
  for (const [student, choosers] of expected) {
    const [{ steps }] = (await served.read(student.token)).sections;
    expect(Object.values(viewOf(student).choosers)).toEqual(choosers);
    expect(Object.values(steps.at(-1).figure.props.choosers)).toEqual(choosers);
  }
});
