import { describe, expect, test } from 'vitest';
import { sideMarksOf } from '#client/src/diagrams/canvas/side-marks.ts';
import { verdictOn } from '#client/src/features/boards/canvas/own-result/result-text.ts';
import { totalsOf } from '#client/src/features/story/round-pictures.ts';
import { largestCost } from '#client/src/features/boards/canvas/comparison/comparison-text.ts';
import { sectionsOf } from '#client/src/features/story/sections.ts';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { panelsOf } from '#shared/boards/canvas/panels.ts';
import { promisedTwice } from '#shared/boards/canvas/strokes.ts';
import { PaintingClass, viewOf } from '../canvas/painting-class.ts';
import { CUT } from '../support/guided-run.ts';
import { startTestThread } from '../support/threads.ts';
import { ServedClass, textOf } from './served-class.ts';

const byKind = (totals) => Object.fromEntries(totals.map(({ kind, count }) => [kind, count]));

/** Plays a round with students who tap at random, and returns what the wall and the phones showed at its reveal. */
async function playRound(painting: PaintingClass) {
  const { room } = painting;
  await room.until(() => painting.round.phase === 'predict' && room.students[0].question?.is === 'open');
  await painting.vote();
  await room.pass(4000);
  await painting.command(CUT);
  await room.pass(3000);
  await painting.tap(4000);
  await room.pass(8000);
  await painting.healAndReveal();
  await room.pass(500);
  const pictures = panelsOf(painting.simulation, painting.round.picture, true);
  const twice = promisedTwice(pictures.strokes);
  return {
    headline: painting.headline.text,
    totals: pictures.panels.map((panel) => byKind(sideMarksOf(pictures, panel, twice, null).totals)),
    results: room.students.map((student) => viewOf(student).results),
  };
}

async function nextRound(painting: PaintingClass, system: string): Promise<void> {
  const form = { system, workload: 'canvas', nodes: 6, seed: 5 };
  expect(await painting.room.cue({ kind: 'act', forms: [form], overflow: 'share' })).toMatchObject({
    ok: true,
  });
  await painting.room.pass(500);
}

/** Eight students share six nodes. The server is killed once. */
async function wholeClass() {
  const painting = await PaintingClass.open('etcd', 8, 6);
  await painting.move('clear');
  await painting.room.pass(4000);
  await painting.tap(2000);
  await painting.move('predict');
  const shown = [await playRound(painting)];
  await nextRound(painting, 'last-write-wins');
  shown.push(await playRound(painting));
  await painting.room.restart('kill');
  await nextRound(painting, 'vector-clock');
  shown.push(await playRound(painting));
  await painting.move('merge');
  await painting.tap(3000);
  await painting.move('auto-merge');
  await painting.room.until(() => painting.round.cellMerge.boards[0].cellsLeft === 0);
  await painting.room.pass(1000);
  const { brokenPromises } = painting.round.cellMerge.boards[0];
  await painting.compare();
  await painting.command({ kind: 'end' });
  await painting.room.pass(2000);
  return { room: painting.room, shown, brokenPromises };
}

let played: ReturnType<typeof wholeClass> | undefined;
const theClass = () => (played ??= wholeClass());

const TITLES = [
  'Round 1: Losing the quorum',
  'Round 2: Split brain',
  'Round 3: Merging a conflict',
  'Three systems compared',
  'What to remember',
];

/** As release 0.5.0 stored it. */
function forgetRounds(files: Map<string, string>): void {
  const [name, text] = [...files].find(([file]) => file.endsWith('.people.json'));
  const state = parseClassroomFile(text, name.split('.')[0]);
  const acts = state.acts.map((act) => ({ ...act, rounds: undefined }));
  files.set(name, serializeClassroomFile({ ...state, acts }));
}

describe.each([
  ['stored at each reveal', undefined],
  ['replayed from the recordings', forgetRounds],
])('a story whose rounds are %s', (_, edit) => {
  test('has the names and figures of the wall, and each student’s strokes as their phone showed them', async () => {
    const { room, shown, brokenPromises } = await theClass();
    const served = await ServedClass.of(room, edit);
    const { story, sections } = await served.read();
    expect(sections.map(({ title }) => title)).toEqual(TITLES);
    expect(sections[2].steps.map(({ key }) => key)).toEqual(['cut', 'result', 'answer', 'merge']);
    for (const [i, { headline, totals }] of shown.entries()) {
      expect(sections[i].steps[1].heading).toBe(headline);
      const { round } = story.chapters[i];
      for (const [side, { group, totals: figures }] of totalsOf(round).entries()) {
        const { twice: _twice, ...onTheWall } = totals[side];
        expect(byKind(figures)).toMatchObject(onTheWall);
        expect(figures.reduce((sum, { count }) => sum + count, 0)).toBe(
          round.strokes.filter((stroke) => stroke[1] === group).length,
        );
      }
      expect(story.chapters[i].questions[0].votes[0].counts).toEqual([2, 2, 2, 2]);
    }
    expect(shown.map(({ headline }) => headline).join()).toMatch(
      /No cell was promised twice.*then lost.*versions were kept/,
    );
    expect(brokenPromises).toBeGreaterThan(0);
    expect(
      sections.flatMap(({ steps }) => steps).filter(({ figure }) => figure?.kind === 'votes'),
    ).toHaveLength(3);
    expect(story.chapters[2].round.merge).toMatchObject({ cellsLeft: 0, brokenPromises });

    for (const [place, student] of room.students.entries()) {
      const { own, sections: personal } = await served.read(student.token);
      for (const [i, { results }] of shown.entries()) {
        const strokes = results[place].map(({ versions: _versions, ...stroke }) => stroke);
        expect(own.parts[i].strokes).toMatchObject(strokes);
        if (strokes.length > 0) expect(personal[i].steps[1].heading).toBe(verdictOn(strokes).text);
        else expect(textOf(personal[i].steps[0])).toContain('No strokes in this round');
        expect(personal[i].questions[0]).toMatchObject({ mine: [place % 4], isRight: place % 4 === i + 1 });
      }
    }
  });
});

describe('a story', () => {
  test('does not claim that the rule decided cells that are still disputed', async () => {
    const { story } = await (await ServedClass.of((await theClass()).room)).read();
    const mergeText = () => textOf(sectionsOf({ story, own: null })[2].steps.at(-1));
    expect(mergeText()).toContain('One rule decided the rest');
    story.chapters[2].round.merge.cellsLeft = 2;
    expect(mergeText()).toMatch(/2 cells are still disputed.*did not reach every cell/);
    expect(mergeText()).not.toContain('decided the rest');
  });

  test('names nobody in public, and gives a student nothing of the others', async () => {
    const { room } = await theClass();
    const served = await ServedClass.of(room);
    const { story, own } = await served.read(room.students[0].token);
    expect(JSON.stringify(story)).not.toMatch(/Student|\bp\d+\b|"mine":\[/);
    expect(new Set(JSON.stringify(own).match(/Student \d+|\bp\d+\b/g))).toEqual(new Set(['Student 1', 'p1']));
    for (const token of [null, 'x'.repeat(43)])
      expect((await served.get(`classrooms/${served.code}/own-story`, token)).status).toBe(403);
    const locked = await ServedClass.of(room, undefined, { env: { INSTRUCTOR_PASSWORD: 'a long password' } });
    const statusFor = async (token) => (await locked.get(`classes/${locked.id}/story`, token)).status;
    expect([await statusFor(null), await statusFor(room.students[0].token)]).toEqual([401, 200]);
  });

  test('gives the list its size, its rounds, and its latest picture that is still stored', async () => {
    const { room } = await theClass();
    const served = await ServedClass.of(room);
    const { students, chapters } = await served.story();
    expect(students).toBe(8);
    expect(await (await served.get(`classes/${served.id}`)).json()).toMatchObject({
      students: 8,
      rounds: ['quorum-loss', 'split-brain', 'merge'],
    });
    const cover = await served.cover();
    expect({ ...cover, merge: null }).toEqual({ ...chapters[2].round, merge: null });
    expect(JSON.stringify(cover)).not.toMatch(/Student|\bp\d+\b/);

    const withoutLast = await ServedClass.of(room, (files) => files.delete(`${served.id}-3-1.jsonl`));
    expect(await withoutLast.cover()).toEqual(chapters[1].round);
  });

  test('says which act is damaged or gone, and tells the others', async () => {
    const { room, shown } = await theClass();
    const { id } = room.classroom;
    const served = await ServedClass.of(room, (files) => {
      forgetRounds(files);
      files.set(`${id}.jsonl`, files.get(`${id}.jsonl`).replace('reserve', 'deserve'));
      files.delete(`${id}-2-1.jsonl`);
    });
    const { sections } = await served.read(room.students[0].token);
    expect(sections.map(({ title }) => title)).toEqual(TITLES);
    expect(textOf(sections[0].steps[0])).toContain('damaged');
    expect(textOf(sections[1].steps[0])).toContain('expired or was deleted');
    expect(sections[1].steps[0].questions[0].mine).toEqual([0]);
    expect(sections[2].steps[1].heading).toBe(verdictOn(shown[2].results[0]).text);
  });

  test('replays each recording once for a whole class, and none whose rounds are stored', async () => {
    const { room } = await theClass();
    for (const [edit, expected] of [
      [undefined, 0],
      [forgetRounds, 3],
    ] as const) {
      let replays = 0;
      const startThread = (onEvent) => {
        const thread = startTestThread(onEvent);
        const run = (request) => {
          replays += Number(request.task === 'reviewRun');
          thread.run(request);
        };
        return { stop: () => thread.stop(), run };
      };
      const served = await ServedClass.of(room, edit, { startThread });
      await Promise.all([...room.students, ...room.students].map(({ token }) => served.read(token)));
      expect(replays).toBe(expected);
    }
  });

  test('gives no result away before the reveal, and keeps a hidden picture hidden', async () => {
    const painting = await PaintingClass.inPartition('vector-clock');
    const [a] = await painting.paintOnBothSides(7, 8);
    await painting.heal();
    const early = await ServedClass.of(painting.room);
    expect((await early.story()).chapters).toMatchObject([{ round: null, questions: [] }]);
    expect(await early.cover()).toBeNull();

    await painting.move('reveal');
    await painting.compare();
    const [shown, compared] = (await (await ServedClass.of(painting.room)).story()).chapters;
    await painting.move('hide');
    await painting.move('clear');
    const served = await ServedClass.of(painting.room);
    const { story, sections } = await served.read(a.token);
    const [{ round }, { comparison }] = story.chapters;
    expect(story.hiddenPictures).toEqual([round.picture.number]);
    expect(round).toMatchObject({ isHidden: true, colours: [] });
    expect(round.strokes.map(([cell]) => cell)).toEqual([0, 0, 0, 0]);
    expect(comparison.runs.flatMap(({ colours }) => colours)).toEqual([]);
    expect(comparison.runs.flatMap((run) => [...run.lostCells, ...run.errorCells])).toEqual([]);
    expect(comparison.runs.map(largestCost)).toEqual(compared.comparison.runs.map(largestCost));
    expect(totalsOf(round)).toEqual(totalsOf(shown.round));
    expect(await served.cover()).toBeNull();
    expect(sections[0].steps[1].heading).toBe('You were promised 2 cells. Somebody else owns 2 too.');
  });

  test('tells a round that the class left before its reveal, and a second try', async () => {
    const painting = await PaintingClass.inPartition('last-write-wins');
    const [a] = await painting.paintOnBothSides(1);
    await painting.heal();
    await painting.move('predict');
    await painting.command(CUT);
    await painting.paintOnBothSides(1, 2);
    await painting.healAndReveal();
    const { sections } = await (await ServedClass.of(painting.room)).read(a.token);
    expect(
      sections
        .slice(0, 2)
        .map(({ title, steps }) => [title, steps.find(({ key }) => key === 'result').heading]),
    ).toEqual([
      ['Round 2: Split brain', 'You were promised 1 cell. You lost 1.'],
      ['Round 2: Split brain (try 2)', 'You were promised 2 cells. You lost 2.'],
    ]);
  });
});
