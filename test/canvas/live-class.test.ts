import { expect, test } from 'vitest';
import { SteppedClock } from '#scripts/support/storyboard/stepped-clock.ts';
import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, connectScreen, connectStudent, join, newRef } from '../support/browser-line.ts';
import { CUT, HEAL } from '../support/guided-run.ts';

const NODES = 5;
const CELL = 10;
/** What each round does with two strokes on the same cell, the minority's first. */
const CONCLUSIONS = { etcd: 'errors', 'last-write-wins': 'lost', 'vector-clock': 'disputed' };
const RESULTS = {
  etcd: [{ answer: 'failed' }, { answer: 'yours', fate: 'kept' }],
  'last-write-wins': [
    { answer: 'yours', fate: 'lost' },
    { answer: 'yours', fate: 'kept' },
  ],
  'vector-clock': [
    { answer: 'yours', fate: 'conflicting' },
    { answer: 'yours', fate: 'conflicting' },
  ],
};

test('a class plays the three rounds over HTTP and WebSockets, while a phone reconnects in each', async () => {
  const clock = new SteppedClock();
  const { url, journal } = await startApp({ clock });
  const wait = <T>(work: Promise<T>) => clock.during('the server', work);
  const forms = CANVAS_SETUPS.map(({ system, workload }) => ({ system, workload, nodes: NODES, seed: 5 }));
  const { code, secret } = await wait(openClass(url, forms[0]));
  const teacher = await wait(connectInstructor(url, code, secret));
  const wall = await wait(connectScreen(url, code));
  const students = await wait(Promise.all(Array.from({ length: NODES }, () => join(url, code))));

  const round = () => wall.all('canvas').at(-1).canvas;
  const cue = (cue: object) => wait(teacher.request('cue', { ref: newRef(), cue }));
  const move = (move: string) => cue({ kind: 'canvas', move, picture: round().picture.number });
  const command = (command: object) => wait(teacher.request('command', { ref: newRef(), command }));
  const viewOf = ({ line }) => line.all('painting').at(-1)?.painting;
  async function reach(phase: string): Promise<void> {
    const views = () => [wall.all('canvas').at(-1)?.canvas, ...students.map(viewOf)];
    await clock.until(`the phase ${phase}`, () => views().every((view) => view?.phase === phase));
  }

  await reach('lobby');
  expect(await move('remove-bots')).toEqual({ ok: true });
  expect(await move('predict')).toEqual({ ok: true });
  for (const [index, form] of forms.entries()) {
    if (index > 0) expect(await cue({ kind: 'act', forms: [form], overflow: 'share' })).toEqual({ ok: true });
    await reach('predict');
    await clock.pass(4000);
    expect(await command(CUT)).toMatchObject({ ok: true });
    await reach('paint');
    // A leader in A steps down within 2 s, and its followers notice within 2 s more.
    await clock.pass(5000);

    const painters = ['A', 'B'].map((id) =>
      students.find(({ line }) => line.all('class').at(-1).group === id),
    );
    const stroke = { picture: round().picture.number, cell: CELL };
    for (const { line } of painters) {
      expect(await wait(line.request('paint', stroke))).toEqual({ ok: true });
      await clock.pass(500);
    }
    // The phone sends its stroke again, which must not count twice.
    painters[0].line.close();
    painters[0].line = await wait(connectStudent(url, code, painters[0].token));
    await wait(painters[0].line.next('painting'));
    expect(await wait(painters[0].line.request('paint', stroke))).toEqual({ ok: true });
    await clock.pass(15_000);

    expect(await command(HEAL)).toMatchObject({ ok: true });
    await clock.pass(2000);
    // The reveal is refused while replicas are catching up.
    for (let tries = 0; tries < 30 && !(await move('reveal')).ok; tries++) await clock.pass(2000);
    await reach('reveal');
    expect(painters.map((painter) => viewOf(painter).results)).toMatchObject(
      RESULTS[form.system].map((result) => [{ cell: CELL, ...result }]),
    );
    // Those who did not paint are told how the class fared too.
    expect(students.map((student) => viewOf(student).conclusion.verdict.kind)).toEqual(
      students.map(() => CONCLUSIONS[form.system]),
    );
  }

  expect(await move('compare')).toEqual({ ok: true });
  await wait(wall.next('canvas', ({ canvas }) => canvas.comparison !== null));
  expect(round().comparison.runs.map(sacrificeOf)).toEqual(['availability', 'consistency', 'consistency']);
  expect(journal.filter((line) => /"level":[56]0/.test(line))).toEqual([]);
});
