import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { ClientPayload } from '#shared/wire/events.ts';
import { type BrowserLine, connectInstructor, newRef } from '../support/browser-line.ts';
import { latestOperation, nodeOf, operate } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { sweepCases } from '../support/sweep.ts';

type Command = ClientPayload<'command'>['command'];

/** The instructor's deed before each reload, and the lasting words on the wall and on the student's page. */
const phases: readonly {
  readonly name: string;
  readonly commands: readonly Command[];
  readonly wall: RegExp;
  readonly student: RegExp;
}[] = [
  { name: 'running', commands: [], wall: /Everybody can write/, student: /n\d/ },
  {
    name: 'partition',
    commands: [{ kind: 'isolate', node: 'n2' }],
    wall: /No quorum|majority/,
    student: /n\d/,
  },
  {
    name: 'healed',
    commands: [{ kind: 'heal', between: null }],
    // A reloaded wall tells the heal's outcome only if its snapshot is from before the heal.
    wall: /Healed\. Nothing was tested|Everybody can write/,
    student: /n\d/,
  },
  {
    name: 'a node paused',
    commands: [{ kind: 'pause', node: 'n1' }],
    wall: /All but n1 can write/,
    student: /paused/i,
  },
  {
    name: 'resumed',
    commands: [{ kind: 'resume', node: 'n1' }],
    wall: /Healed\. Nothing was tested|Everybody can write/,
    student: /n\d/,
  },
  {
    name: 'held',
    commands: [{ kind: 'hold', held: true }],
    wall: /Eyes up/,
    student: /Your teacher has paused time|Paused: eyes up$/,
  },
];

describe('a reload', () => {
  const stage = new SteppedStage();

  async function give(line: BrowserLine, commands: readonly Command[]): Promise<void> {
    for (const command of commands) {
      expect(await line.request('command', { ref: newRef(), command })).toMatchObject({ ok: true });
    }
  }

  function shows(page: Page, text: RegExp): Promise<void> {
    return page.getByText(text).first().waitFor();
  }

  test('in every phase: student, console and wall come back to what they showed', async () => {
    const lesson = await stage.open({ system: 'etcd', nodes: 3 });
    const line = await connectInstructor(lesson.origin, lesson.room.code, lesson.room.secret);
    const [wall, consolePage] = [await lesson.wall(), await lesson.console()];
    // The lobby: nobody sits yet.
    await wall.reload();
    await shows(wall, /[2-9A-Z]{3}-[2-9A-Z]{3}/);
    const ada = await lesson.student('Ada');
    const node = await nodeOf(ada);
    await consolePage.getByText('1 of 1 here').waitFor();
    // With the first operation the class has begun, and the wall is no longer for joining.
    await operate(ada, 'Write', 'red');
    await latestOperation(ada, /write colour = red.*OK/s);
    // The journeys in canvas.test.ts, dashboard.test.ts and free-play.test.ts reload during or after a partition.
    const reloaded = sweepCases(phases, ({ name }) => name === 'held');
    for (const { name, commands, wall: onWall, student } of reloaded) {
      await give(line, commands);
      await stage.clock.pass(4000);
      await Promise.all([ada.reload(), consolePage.reload(), wall.reload()]);
      await ada.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
      await expect.poll(() => nodeOf(ada), { message: name }).toBe(node);
      await shows(ada, student);
      await consolePage.getByRole('region', { name: 'Cluster status' }).waitFor();
      await consolePage.getByText('1 of 1 here').waitFor();
      await shows(wall, onWall);
    }
    await give(line, [{ kind: 'end' }]);
    await shows(ada, /has ended/);
    await Promise.all([ada.reload(), consolePage.reload(), wall.reload()]);
    for (const page of [ada, consolePage, wall]) await shows(page, /ended|over/i);
  });
});
