import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { platform } from '#platform';
import { randomAt } from '#shared/base/random.ts';
import { sampleFileOf, SAMPLE_FOLDER } from '#shared/site/sample-files.ts';
import { BotClass } from './support/sample/bot-class.ts';
import { playCanvasRounds, playRegions } from './support/sample/canvas-rounds.ts';
import { sampleAnswers } from './support/sample/answers.ts';
import { playLesson, playReads, playShop } from './support/sample/other-rounds.ts';

/** npm run sample: lets bots play the sample class, and writes its story and recordings into `client/public`. */
const SEED = 1;
const STUDENTS = 24;

// The service draws its seeds and IDs here, so every run writes the same files.
let draws = 0;
const randomInt = (bound: number): number => randomAt(SEED, draws++) % bound;
const randomBytes = (count: number): Uint8Array => Uint8Array.from({ length: count }, () => randomInt(256));
Object.assign(platform, { randomInt, randomBytes });

const room = await BotClass.open('quorum-loss', STUDENTS);
await playCanvasRounds(room);
await playRegions(room);
await playLesson(room, '37-nobody-has-both');
await playReads(room);
await playShop(room);
await room.command({ kind: 'end' });
const answers = await sampleAnswers(room);
await room.close();

const pages = path.join(import.meta.dirname, '../client/public');
rmSync(path.join(pages, SAMPLE_FOLDER), { recursive: true, force: true });
mkdirSync(path.join(pages, SAMPLE_FOLDER));
for (const [route, text] of answers) {
  const file = sampleFileOf(route);
  writeFileSync(path.join(pages, file), text);
  process.stdout.write(`client/public${file}: ${Math.ceil(Buffer.byteLength(text) / 1000)} kB\n`);
}
