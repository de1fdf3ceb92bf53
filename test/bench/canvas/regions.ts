import { setTimeout as sleep } from 'node:timers/promises';
import { cutsOf, endsOf, isolationOf } from '#shared/boards/canvas/regions/plans.ts';
import { leadingRegionOf } from '#shared/boards/canvas/regions/goals.ts';
import { TASK_IDS, taskNumber, type TaskId } from '#shared/boards/canvas/regions/setups.ts';
import { monotonicMs, row } from '../measure.ts';
import type { Row } from '../report.ts';
import { command } from '../support/server.ts';
import { until, type LiveClass, type RoundFigures, type RoundScript } from './live-class.ts';

const PAUSE_MS = 3000;
/** The second task continues in the first one's cluster. */
const SETUPS = { 'stop-one': 'regions', 'stop-all': null, 'two-leaders': 'regions-failover' } as const;

export async function playRegions(live: LiveClass): Promise<{ rounds: RoundFigures[]; rows: Row[] }> {
  const rounds: RoundFigures[] = [];
  const rows: Row[] = [];
  for (const task of TASK_IDS) rounds.push(await live.play(scriptOf(live, task, rows)));
  return { rounds, rows };
}

/** The first task cuts one of the leader's links, and the others cut both. */
function scriptOf(live: LiveClass, task: TaskId, rows: Row[]): RoundScript {
  const { crowd, options, screen, teacher } = live.controls;
  const name = `task ${taskNumber(task)}`;
  const leading = (): string | null => leadingRegionOf(teacher.canvas.regions?.leaders ?? []);
  /** The region whose strokes fail. */
  let stopped: string | null | undefined = null;
  return {
    setup: SETUPS[task],
    name,
    async prepare() {
      await until('the regions', () => teacher.canvas.regions !== undefined);
      if (teacher.canvas.task?.id !== task) await teacher.move('next-task');
      await sleep(PAUSE_MS);
      await until('a leader', () => leading() !== null);
      rows.push(row(`  all plans for ${name} are stored`, (await crowd.do('plan', ['AB'])) / 1000, 's'));
    },
    async cut() {
      const leader = leading() ?? '';
      const links = cutsOf(isolationOf(leader)).slice(0, task === 'stop-one' ? 1 : 2);
      if (task === 'stop-one') stopped = links.flatMap(endsOf).find((region) => region !== leader);
      else if (task === 'stop-all') stopped = leader;
      for (const [from, to] of links.map(endsOf))
        await command(teacher.socket, {
          kind: 'cut',
          from: { group: from },
          to: { group: to },
          oneWay: false,
        });
    },
    opened: () =>
      until('the painting', () => teacher.canvas.phase === 'paint' && !teacher.canvas.task?.isSettling),
    act: () => crowd.do('paint', options.paintMs),
    async caughtUp() {
      await screen.shows('One picture again.');
      const agreedAt = monotonicMs();
      await teacher.move('reveal');
      await teacher.move('show-plans');
      await until('the plans', () => Array.isArray(teacher.canvas.regions?.outcomes));
      rows.push(
        row(
          `  ${name} is revealed with its plans`,
          (monotonicMs() - agreedAt) / 1000,
          's',
          'after the copies agree; target 5',
        ),
      );
    },
    // A stroke that finds its cell taken is never drawn.
    async drawingDelays(strokes) {
      const drawnAt = await screen.drawnAt();
      return strokes.flatMap(({ group, cell, sentAt }) => {
        const at = drawnAt[`${group}${cell}`];
        return group === stopped || at === undefined || at < sentAt ? [] : at - sentAt;
      });
    },
    reveal: () => sleep(PAUSE_MS),
  };
}
