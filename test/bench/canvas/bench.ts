import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { median, percentile, row } from '../measure.ts';
import type { Bench, Row } from '../report.ts';
import { measureBareRelay } from '../support/bare.ts';
import { canReserveCore, withServerCore } from '../support/cores.ts';
import { withServer } from '../support/server.ts';
import { LiveClass, type ClassOptions, type RoundFigures } from './live-class.ts';
import type { PhoneFigures } from './phone.ts';
import { playRegions } from './regions.ts';
import { playShop } from './shop.ts';

/** Environment variables that narrow or extend a run. test/bench/README.md describes them. */
const {
  STUDENTS = '100,300,1000',
  ROUNDS = '1,2,3',
  PAINT_SECONDS = '20',
  SHOP_SECONDS = '20',
  PHONES = '0',
  SCREEN = 'wall',
  CORES = 'shared,own',
} = process.env;

/** Plays a class's rounds. `rows`: figures of its own. */
type ClassScript = (live: LiveClass) => Promise<{ rounds: RoundFigures[]; rows: Row[] }>;

export const canvas: Bench = {
  name: 'canvas',
  text: `A live class from joining to the comparison. In each round it is partitioned and paints all its strokes within ${PAINT_SECONDS} s`,
  run: () => measureClasses(playCanvas, Number(PHONES)),
};

export const regions: Bench = {
  name: 'regions',
  text: `A class plans, paints and checks the three tasks of Three regions. In each it paints all its strokes within ${PAINT_SECONDS} s`,
  run: () => measureClasses(playRegions, 0, process.env['STUDENTS'] ?? '100'),
};

export const shop: Bench = {
  name: 'shop',
  text: `A class designs the shop, is partitioned, runs all its errands within ${SHOP_SECONDS} s, and gets its receipts and the comparison`,
  run: () => measureClasses((live) => playShop(live, 1000 * Number(SHOP_SECONDS)), 0),
};

async function playCanvas(live: LiveClass): ReturnType<ClassScript> {
  const setups = CANVAS_SETUPS.filter((_, i) => ROUNDS.split(',').includes(String(i + 1)));
  const rounds: RoundFigures[] = [];
  for (const setup of setups) rounds.push(await live.playRound(setup));
  const isOver = setups.at(-1) === CANVAS_SETUPS.at(-1);
  return {
    rounds,
    rows: isOver ? [row('  the comparison is ready', (await live.compare()) / 1000, 's')] : [],
  };
}

async function measureClasses(play: ClassScript, phones: number, list = STUDENTS): Promise<Row[]> {
  const rows: Row[] = [];
  const screen = SCREEN === 'console' ? 'console' : 'wall';
  const sizes = list.split(',').map(Number);
  const measure = (students: number): Promise<Row[]> =>
    measureClass(play, { students, paintMs: 1000 * Number(PAINT_SECONDS), phones, screen });
  if (CORES.includes('shared')) for (const students of sizes) rows.push(...(await measure(students)));
  if (!CORES.includes('own')) return rows;
  if (!canReserveCore())
    return [...rows, row('Cores reserved for the server', 0, '', 'needs taskset and two cores')];
  const isolated = await withServerCore(() => measure(Math.max(...sizes)));
  return [...rows, row('Cores reserved for the server', 1, '', 'also for bare Socket.IO'), ...isolated];
}

async function measureClass(play: ClassScript, options: ClassOptions): Promise<Row[]> {
  const { students } = options;
  const { rounds, classRows } = await withServer({}, async (server, crowd) => {
    const live = await LiveClass.open(server, crowd, options);
    try {
      const played = await play(live);
      const rows = [
        row(`${students} students have joined`, live.joinMs / 1000, 's'),
        ...played.rows,
        row('  server memory per student, peak', live.memoryKb('VmHWM') / students, 'kB', 'with the jobs'),
      ];
      return { rounds: played.rounds, classRows: rows };
    } finally {
      await live.close();
    }
  });
  const bareShare = await measureBareRelay(rounds[0]?.groups ?? [], rounds[0]?.strokes ?? []);
  return [
    ...classRows,
    row('  bare Socket.IO relays the requests with', 100 * bareShare, '%', 'of a core'),
    ...rounds.flatMap((round) => roundRows(round, options, bareShare)),
  ];
}

function roundRows(round: RoundFigures, { students, screen }: ClassOptions, bareShare: number): Row[] {
  const { name, nodes, strokes, painting, heal, bytesPerSecond } = round;
  const roundTrips = strokes.map(({ roundTripMs }) => roundTripMs);
  const meanBytes = bytesPerSecond.reduce((sum, bytes) => sum + bytes, 0) / bytesPerSecond.length;
  return [
    row(`${name}, ${students} students on ${nodes} nodes`, strokes.length, 'requests'),
    row('  everybody has a node', round.seatedMs / 1000, 's'),
    row(
      '  pace during the partition',
      100 * painting.pace,
      '%',
      `target 100; ${stall(painting.longestGapMs)}`,
    ),
    row('  pace during the heal', 100 * heal.pace, '%', `target 100; ${stall(heal.longestGapMs)}`),
    latency('  acknowledged, p99', roundTrips, 100),
    latency(`  on the ${screen}, p99`, round.drawingDelays, 300),
    row('  server CPU', 100 * painting.cpuShare, '%', 'of a core, all threads; target 50'),
    row('    compared with bare', painting.cpuShare / bareShare, '×'),
    row('    waiting for a core', 100 * painting.waitShare, '%', 'of the time'),
    row(
      '    over the whole round',
      100 * round.whole.cpuShare,
      '%',
      `with the replays; pace ${round.whole.pace.toFixed(2)}`,
    ),
    row('    from the reveal on', 100 * round.reveal.cpuShare, '%', stall(round.reveal.longestGapMs)),
    row(
      `  ${screen}`,
      round.framesPerSecond,
      'frames/s',
      `target 50; main thread ${Math.round(100 * round.screenShare)}% of a core`,
    ),
    row(
      '  sent to each phone',
      meanBytes / 1000,
      'kB/s',
      `target 3; at most ${(Math.max(...bytesPerSecond) / 1000).toFixed(1)}`,
    ),
    row('  server memory per student', round.memoryKb / students, 'kB', 'RSS growth; target 150'),
    row('  the class can go on after the heal', round.catchUpMs / 1000, 's'),
    ...round.phones.map(phoneRow),
  ];
}

function phoneRow({ answerMs, longestTaskMs, blockedShare }: PhoneFigures, i: number): Row {
  const note = `longest pause ${Math.round(longestTaskMs)} ms; paused ${Math.round(100 * blockedShare)}% of the time`;
  return row(`  throttled phone ${i + 1} shows an answer after`, answerMs, 'ms', note);
}

function latency(figure: string, samples: readonly number[], target: number): Row {
  const note = `median ${Math.round(median(samples))}; target ${target}`;
  return row(figure, percentile(samples, 0.99), 'ms', note);
}

function stall(ms: number): string {
  return `longest stall ${Math.round(ms)} ms`;
}
