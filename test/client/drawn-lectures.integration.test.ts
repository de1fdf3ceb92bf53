import { expect, test, vi } from 'vitest';
import { loadComplete, loadPublic } from '#client/src/features/story/story-loader.svelte.ts';
import { followRequest } from '#client/src/pages/console/state/follow-request.ts';
import { randomAt } from '#shared/base/random.ts';
import { DrawnDeck, EXPORTS } from './drawn-deck.ts';
import { planOf, question, round } from './plan-items.ts';
import { PlannedClass } from './planned-class.ts';
import { nameOnWall, namesInChapter, WallDiary } from './wall-diary.ts';

// The browser tests read real PDFs.
vi.mock('#client/src/features/pdf/open-pdf.ts', () => ({
  openStoredPdf: async (hash: string) => ({
    rawTextOf: async (page: number) => EXPORTS.get(hash)[page - 1].text,
  }),
}));

const SEEDS = Array.from({ length: process.env['FULL_SWEEPS'] ? 18 : 3 }, (_, seed) => seed);
const ROUNDS = [
  [round('r', 'live-class', ['split-brain', 'compare'])],
  [round('r', 'live-reads')],
  [round('r', 'live-class', ['quorum-loss']), question('late')],
];

type Lecture = { planned: PlannedClass; deck: DrawnDeck; diary: WallDiary; draw };

/** What going back and forward again must not change. */
async function standingOf(planned: PlannedClass) {
  const { classroom, room } = planned;
  const { code, secret } = room.tab.keys;
  const read = async (route: string) => {
    const headers = { authorization: `Bearer ${secret}` };
    const response = await room.settle(room.network.fetch(`/api/classrooms/${code}/${route}`, { headers }));
    expect(response.status, route).toBe(200);
    return response.json();
  };
  return {
    wall: nameOnWall(planned),
    step: [classroom.phase, classroom.slide?.index, classroom.question?.is, classroom.shownCase?.is],
    rows: classroom.plan.standing.rows.map(({ item, state, page }) => [item.id, state, page]),
    answers: await read('questions'),
    marks: await read('gradebook'),
  };
}

const isLookingBack = ({ taught }: PlannedClass) => (taught.activity.lookingBack ?? null) !== null;

/** Presses Back until the wall has shown so many other things, or Back stops. */
async function goBack({ planned, diary }: Lecture, count: number): Promise<void> {
  const expected = diary.before(nameOnWall(planned)).slice(0, count);
  const seen = [nameOnWall(planned)];
  for (let presses = 0; seen.length <= count && planned.taught.activity.buttons.back?.press; presses++) {
    expect(presses, 'Back gets somewhere').toBeLessThan(60);
    await planned.back();
    if (nameOnWall(planned) !== seen.at(-1)) seen.push(nameOnWall(planned));
  }
  expect(seen.slice(1), `Back from ${seen[0]}`).toEqual(expected);
}

async function goForward(planned: PlannedClass): Promise<void> {
  for (let presses = 0; isLookingBack(planned); presses++) {
    expect(presses, 'the large button comes to the present').toBeLessThan(80);
    await planned.press();
  }
}

/** Each may happen at any step, and leaves the class where it was. */
const DETOURS: Record<string, (lecture: Lecture) => Promise<void>> = {
  async 'back and forward'(lecture) {
    await goBack(lecture, 1 + lecture.draw(5));
    await goForward(lecture.planned);
  },
  async 'back to the start, and return'(lecture) {
    await goBack(lecture, Infinity);
    await lecture.planned.settle(lecture.planned.classroom.returnToPresent());
  },
  async 'restart while looking back'(lecture) {
    const { planned } = lecture;
    await goBack(lecture, 2);
    const { earlier } = planned.taught.wall;
    const name = nameOnWall(planned);
    await planned.restart();
    if (earlier !== null) expect(nameOnWall(planned), 'after a restart').toBe(name);
    await goForward(planned);
  },
  async jump({ planned, diary, draw }) {
    const { sequence } = planned.classroom;
    const entry = sequence.entries[draw(sequence.entries.length || 1)];
    if (entry === undefined) return;
    await planned.settle(sequence.show({ entry: entry.id, step: 0 }));
    expect(diary.today, 'a jump shows only what was shown').toContain(nameOnWall(planned));
    await planned.settle(planned.classroom.returnToPresent());
  },
  async blank({ planned, draw }) {
    await planned.settle(planned.classroom.cues.blank(true));
    expect(planned.taught.wall.classroom.summary.isBlank).toBe(true);
    await (draw(2) === 0 ? planned.press() : planned.back());
    expect(planned.taught.wall.classroom.summary.isBlank).toBeUndefined();
  },
};

test.each(SEEDS)(
  'seed %i: Back retraces the diary of the wall and undoes nothing, and the story has the diary’s order',
  { timeout: 180_000 },
  async (seed) => {
    let draws = 0;
    const draw = (count: number) => (randomAt(seed + 201, draws++) >>> 0) % count;
    const deck = new DrawnDeck(draw);
    const practice = { id: 'case', kind: 'case', skill: 'who-can-write', level: 1 };
    const planNow = () =>
      planOf([...deck.plan.items.toSpliced(3, 0, ...ROUNDS[seed % ROUNDS.length]), practice]);
    const planned = await PlannedClass.open(planNow());
    deck.store();
    const diary = new WallDiary(planned);
    const lecture = { planned, deck, diary, draw };
    const names = Object.keys(DETOURS);
    const taken: string[] = [];
    const replacesAt = 2 + draw(8);

    for (let step = 0; nameOnWall(planned) !== 'ending'; step++) {
      expect(step, 'the plan ends').toBeLessThan(150);
      await planned.takeStep();
      diary.note();
      if (step === replacesAt) {
        deck.correct();
        await planned.settle(followRequest(planned.classroom, { kind: 'changed-plan', plan: planNow() }));
        diary.note();
      }
      const isEnding = nameOnWall(planned) === 'ending';
      if (!isEnding && draw(4) > 0) continue;
      const name = isEnding ? 'back and forward' : names[(seed + taken.length) % names.length];
      await planned.quietly(async () => {
        await planned.taught.waitForButton();
        const standing = await standingOf(planned);
        await DETOURS[name](lecture);
        expect(await standingOf(planned), name).toEqual(standing);
      });
      taken.push(name);
    }

    expect(new Set(taken)).toEqual(new Set(names));
    const { id } = await planned.progress();
    const loaded = await planned.settle(loadComplete(() => loadPublic(id)));
    // The story is public, so it does not say which file a page is of.
    const shown = diary.today.map((name) => name.replace(/ of \w+$/, ''));
    expect(loaded['story'].chapters.flatMap(namesInChapter), 'the story').toEqual(shown);
    expect(planned.room.tab.errors).toEqual([]);
  },
);
