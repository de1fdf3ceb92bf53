import { acts } from './acts.ts';
import { arrivals } from './arrivals.ts';
import { boxOffice } from './box-office.ts';
import { canvas, regions, shop } from './canvas/bench.ts';
import { cases } from './cases.ts';
import { challenges } from './challenges.ts';
import { checker } from './checker.ts';
import { checkpoints } from './checkpoints.ts';
import { classCount } from './class-count.ts';
import { classes } from './classes.ts';
import { classroom } from './classroom.ts';
import { decisions } from './decisions.ts';
import { handIns } from './hand-ins.ts';
import { kernel } from './kernel.ts';
import { lecture } from './lecture.ts';
import { lessonFiles } from './lesson-files.ts';
import { longRuns } from './long-runs.ts';
import { marks } from './marks.ts';
import { meeting } from './meeting.ts';
import { onRedis } from './on-redis.ts';
import { overview } from './overview.ts';
import { ownSlides } from './own-slides.ts';
import { pages } from './pages.ts';
import { picture } from './picture.ts';
import { player } from './player.ts';
import { practice } from './practice.ts';
import { recording } from './recording.ts';
import { machine, table, type Bench, type Measured } from './report.ts';
import { replacePdf } from './replace-pdf.ts';
import { restart, restartMany } from './restart.ts';
import { screens } from './screens.ts';
import { slideMotion } from './slide-motion.ts';
import { slowMotion } from './slow-motion.ts';
import { solo } from './solo.ts';
import { spacetime } from './spacetime.ts';
import { storedClasses } from './stored-classes.ts';
import { story } from './story.ts';

/** Every benchmark, in the order in which they run. A new one is a file of this folder and a name here. */
const BENCHES: readonly Bench[] = [
  screens,
  lecture,
  ownSlides,
  meeting,
  replacePdf,
  cases,
  canvas,
  regions,
  shop,
  slowMotion,
  story,
  overview,
  marks,
  player,
  boxOffice,
  kernel,
  longRuns,
  recording,
  checker,
  practice,
  challenges,
  classroom,
  classes,
  checkpoints,
  acts,
  decisions,
  arrivals,
  lessonFiles,
  restart,
  restartMany,
  onRedis,
  storedClasses,
  classCount,
  picture,
  slideMotion,
  spacetime,
  pages,
  solo,
  handIns,
];

/** npm run --silent bench -- [NAME…] [--json] */
const names = process.argv.slice(2).filter((argument) => argument !== '--json');
const known = BENCHES.map(({ name }) => name);
const unknown = names.find((name) => !known.includes(name));
if (unknown === undefined) await measure();
else {
  process.stderr.write(`Unknown benchmark ${unknown}. Choose from: ${known.join(', ')}\n`);
  process.exitCode = 2;
}

async function measure(): Promise<void> {
  const measured: Measured[] = [];
  for (const bench of BENCHES) {
    const { name, text } = bench;
    if (names.length > 0 && !names.includes(name)) continue;
    process.stderr.write(`Measuring ${name}…\n`);
    try {
      measured.push({ name, text, rows: await bench.run() });
    } catch (error) {
      process.stderr.write(`${name} failed: ${error instanceof Error ? error.message : String(error)}\n`);
      process.exitCode = 1;
    }
  }
  const on = machine();
  const json = process.argv.includes('--json');
  const text = json ? JSON.stringify({ machine: on, benches: measured }, null, 2) : table(measured, on);
  process.stdout.write(`${text}\n`);
}
