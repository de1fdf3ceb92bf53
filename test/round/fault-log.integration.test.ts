import { expect, onTestFinished, test, vi } from 'vitest';
import { Snapshot } from '#server/classrooms/views/snapshot.ts';
import { JobQueue } from '#server/jobs/queue.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { SHOP_SETUP } from '#shared/boards/shop/model.ts';
import { sweepCases } from '../support/sweep.ts';
import { crash, cutBetween, FaultyClass } from './faulty-class.ts';

const HALL = { system: 'etcd', workload: 'canvas', nodes: 102, knobs: { hubs: 5 } };
const SMALL = { system: 'etcd', workload: 'canvas', nodes: 6 };

/** Returns a function that counts the replays of the account. */
function watchReplays(): () => number {
  const add = vi.spyOn(JobQueue.prototype, 'add');
  onTestFinished(() => add.mockRestore());
  return () => add.mock.calls.filter(([job]) => job.request.task === 'watchRound').length;
}

/** The last student of each group paints a cell, once the nodes have reacted to the faults. */
async function paintDuring(faulty: FaultyClass, ...faults: object[]): Promise<void> {
  await faulty.give(...faults);
  await faulty.room.pass(6000);
  const seated = new Set(faulty.room.students.map((student) => faulty.nodeOf(student)));
  for (const [cell, nodes] of Object.values(faulty.world.groups).entries()) {
    const node = nodes.findLast((one) => seated.has(one) && faulty.world.node(one).up);
    expect(await faulty.send(faulty.room.at(node), 'paint', cell)).toBe(true);
  }
  await faulty.room.pass(8000);
}

const HALL_FAULTS = [
  {
    name: 'a partial cut and a crash',
    faults: [cutBetween('A', 'C'), crash('n50')],
    finding: { partition: 'partial', down: 1, harmed: { cuts: 1, crashes: 0 } },
  },
  {
    name: 'one-way cuts',
    faults: [cutBetween('A', 'C', { oneWay: true }), cutBetween('B', 'C', { oneWay: true })],
    finding: { partition: 'one-way', down: 0 },
  },
  {
    name: 'a flapping cut',
    faults: [cutBetween('A', 'C', { flap: { down: 3000, up: 1500 } })],
    finding: { partition: 'partial', isFlapping: true },
  },
];

test.each(sweepCases(HALL_FAULTS, (one) => one === HALL_FAULTS[0]))(
  'after $name, a hall’s reveal needs no replay of its network, and says what one finds after a restart',
  async ({ faults, finding }) => {
    const replays = watchReplays();
    const play = async (beforeReveal: (faulty: FaultyClass) => Promise<void>) => {
      const faulty = await FaultyClass.open(HALL, 3);
      await paintDuring(faulty, ...faults);
      await beforeReveal(faulty);
      await faulty.reveal();
      return faulty.finding;
    };
    const noted = await play(async () => {});
    expect(replays()).toBe(0);
    expect(noted).toMatchObject(finding);

    expect(await play(({ room }) => room.restart('kill'))).toEqual(noted);
    expect(replays()).toBe(1);
  },
);

test.each([
  { form: SMALL, hasStrokes: true },
  { form: SMALL, hasStrokes: false },
  { form: HALL, hasStrokes: true },
])(
  '$form.nodes nodes are not told of the previous round’s cut (strokes in it: $hasStrokes)',
  async ({ form, hasStrokes }) => {
    const faulty = await FaultyClass.open(form, 3);
    if (hasStrokes) await paintDuring(faulty, cutBetween('A', 'C'));
    else await faulty.give(cutBetween('A', 'C'));
    await faulty.reveal();
    expect(faulty.finding.partition).toBe('partial');

    await faulty.move('clear');
    await paintDuring(faulty, crash(`n${form.nodes}`));
    await faulty.reveal();
    expect(faulty.finding).toMatchObject({ partition: null, brokenLinks: [], down: 1 });
  },
);

test.each([true, false])(
  'a shop’s second trip is not told of the first one’s cut (one more after its last errand: %s)',
  async (cutsAgain) => {
    const faulty = await FaultyClass.open(setupForm(SHOP_SETUP, 6), 3);
    const askPrice = async (): Promise<void> => {
      const { number: trip } = faulty.round.content.trip;
      const errand = { kind: 'errand', trip, order: { feature: 'price' }, attempt: 1 };
      expect(await faulty.send(faulty.room.at('n1'), 'round-request', errand)).toBe(true);
      await faulty.room.pass(12_000);
    };
    await faulty.give(cutBetween('A', 'C'));
    await askPrice();
    if (cutsAgain) {
      await faulty.give(cutBetween('A', 'B'));
      await faulty.room.pass(20_000);
    }
    await faulty.reveal();
    expect(faulty.finding.partition).not.toBeNull();

    await faulty.move('warm-up');
    await faulty.give(crash('n6'));
    await askPrice();
    await faulty.reveal();
    expect(faulty.finding).toMatchObject({ partition: null, brokenLinks: [], down: 1 });
  },
);

test('a reveal that comes too early rebuilds no student’s view', async () => {
  const faulty = await FaultyClass.open(SMALL, 3);
  await paintDuring(faulty, cutBetween('A', 'C'));
  const studentView = vi.spyOn(Snapshot.prototype, 'studentView');
  onTestFinished(() => studentView.mockRestore());
  expect(await faulty.tryMove('reveal')).toMatchObject({ ok: false });
  expect(studentView).not.toHaveBeenCalled();
});
