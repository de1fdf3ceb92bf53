import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { StudentLessonView } from '#shared/teaching/slide.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { giveLesson } from './give-lesson.ts';
import { PHONES_PER_SHEET, type PhoneCamera } from './phone-camera.ts';
import { PHONE_HEADING, phoneRowOf, type Row, type SeenPhone } from './report.ts';
import type { Job, StoryboardOptions } from './save-storyboard.ts';
import type { Server } from './server.ts';
import type { SentEvent, StudentFeed } from './simulated-class.ts';
import type { Frame } from './tabs.ts';

/** A phone after some more events. `name` is null if it is not worth a look. */
type Moment = { readonly node: string; readonly events: readonly SentEvent[]; readonly name: string | null };

/** Gives one lesson, checks a student's phone at every node and size, prints the table and saves the pictures. */
export async function savePhones(
  server: Server,
  cameras: readonly PhoneCamera[],
  job: Job,
  options: StoryboardOptions,
): Promise<Row[]> {
  const folder = options.out === null ? null : path.join(options.out, `${job.name}-phones`);
  if (folder !== null) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  await Promise.all(cameras.map((camera) => camera.reset()));
  const last = Math.max(...options.slides.map(([, to]) => to));
  const rows: Row[] = [];
  const stills = new Map(cameras.map((camera): [PhoneCamera, Frame[]] => [camera, []]));
  for await (const { slide, id, feeds } of giveLesson(server, null, job.file, options)) {
    const { index, content } = slide;
    const isWanted = options.slides.some(([from, to]) => from <= index && index <= to);
    const stem = `${String(index).padStart(2, '0')}-${content.kind}`;
    const moments = momentsOf(feeds);
    const look = async (camera: PhoneCamera): Promise<SeenPhone[]> => {
      const seen: SeenPhone[] = [];
      for (const { node, events, name } of moments) {
        await camera.feed(node, events);
        if (!isWanted || name === null) continue;
        seen.push({ name, size: camera.size, ...(await camera.show(node)) });
        if (folder === null) continue;
        const [label, png] = [`${stem}-${name}`, await camera.shoot()];
        writeFileSync(path.join(folder, `${label}-${camera.size.width}.png`), png);
        stills.get(camera)?.push({ label, png });
      }
      return seen;
    };
    const seen = (await Promise.all(cameras.map(look))).flat();
    if (isWanted) rows.push(phoneRowOf(id === content.kind ? stem : `${stem} ${id}`, seen));
    if (index >= last) break;
  }
  if (rows.length === 0) throw new Error('it has none of the slides in --slides');
  console.log([job.name, PHONE_HEADING, ...rows.map(({ text }) => text)].join('\n'));
  if (folder === null) return rows;
  for (const [camera, frames] of stills) {
    for (let page = 0; page * PHONES_PER_SHEET < frames.length; page++) {
      const file = path.join(folder, `sheet-${camera.size.width}-${page + 1}.png`);
      const onPage = frames.slice(page * PHONES_PER_SHEET, (page + 1) * PHONES_PER_SHEET);
      writeFileSync(file, await camera.sheet(onPage));
      console.log(file);
    }
  }
  return rows;
}

/** Each phone at its first turn, and at the slide's end unless an earlier phone shows the same there. */
function momentsOf(feeds: readonly StudentFeed[]): Moment[] {
  const looks = new Set<string>();
  return feeds.flatMap(({ node, events, activity }): Moment[] => {
    const look = lookOf(node, activity);
    const name = looks.has(look) ? null : node;
    looks.add(look);
    const turn = events.findIndex(isTurn);
    if (turn === -1) return [{ node, events, name }];
    // A new view comes with the node's latest inputs.
    const end = turn + (events[turn + 1]?.[0] === 'frame' ? 2 : 1);
    return [
      { node, events: events.slice(0, end), name: `${node}-turn` },
      { node, events: events.slice(end), name },
    ];
  });
}

/** Phones that do not show their node differ only in the student's answers. */
function lookOf(node: string, activity: StudentLessonView | null): string {
  const { step, exercise } = activity ?? {};
  const hasOwnNode =
    step?.nodeSince !== null || (step.figure?.kind === 'scene' && step.figure.hasOwnNode === true);
  return JSON.stringify([
    hasOwnNode ? node : null,
    activity?.role,
    step?.result,
    step?.showsExercise === true ? exercise : null,
  ]);
}

function isTurn([name, payload]: SentEvent): boolean {
  if (name === 'turn') return (payload as ServerPayload<'turn'>).turn.open !== null;
  return name === 'activity' && ((payload as ServerPayload<'activity'>).activity?.card ?? null) !== null;
}
