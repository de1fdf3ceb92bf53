import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import { Lesson } from '#shared/teaching/lesson.ts';
import { planOf, type LessonPlan } from '#shared/teaching/planning/plan.ts';
import { FRAMES_PER_SHEET, type Camera, type CameraOptions } from './camera.ts';
import { nodeMinutes } from './check-phones.ts';
import { giveLesson } from './give-lesson.ts';
import { JumpCheck } from './jumps.ts';
import { HEADING, rowOf, type Row } from './report.ts';
import type { Server } from './server.ts';
import type { Frame } from './tabs.ts';

export type Job = { readonly name: string; readonly file: unknown };

export type StoryboardOptions = CameraOptions & {
  readonly students: number;
  /** Undefined: each lesson's own. */
  readonly language: string | undefined;
  /** Null: report only. */
  readonly out: string | null;
  /** Ranges of slide indexes, both ends included. */
  readonly slides: readonly (readonly [number, number])[];
};

/** Gives one lesson, prints its table and saves its pictures. */
export async function saveStoryboard(
  server: Server,
  camera: Camera,
  job: Job,
  options: StoryboardOptions,
): Promise<Row[]> {
  const folder = options.out === null ? null : path.join(options.out, job.name);
  if (folder !== null) clear(folder);
  const last = Math.max(...options.slides.map(([, to]) => to));
  // Parsed only after the server has accepted the file, because its refusal names the faulty field.
  let plan: LessonPlan | undefined;
  const jumpCheck = new JumpCheck();
  const rows: Row[] = [];
  const stills: Frame[] = [];
  for await (const { slide, id, phoneProblems } of giveLesson(server, camera, job.file, options)) {
    const { index, content } = slide;
    if (!options.slides.some(([from, to]) => from <= index && index <= to)) continue;
    const stem = `${String(index).padStart(2, '0')}-${content.kind}`;
    const label = id === content.kind ? stem : `${stem} ${id}`;
    await camera.catchUp(slide);
    const frames = options.hasMotion ? await camera.film() : [];
    plan ??= planOf(v.parse(Lesson, job.file));
    const inspection = await camera.inspect();
    const jumps = jumpCheck.next(plan.slides[index]?.run ?? '', inspection.stage?.places ?? null);
    rows.push(rowOf(label, inspection, options.isPhone, { phoneProblems, jumps }));
    if (folder !== null) {
      const png = await camera.shoot();
      // An ID can say as much as a caption.
      stills.push({ label: options.blanksCaptions ? stem : label, png });
      writeFileSync(path.join(folder, `${stem}.png`), png);
      if (frames.length > 0) {
        const strip = await camera.sheet([...frames, { label: 'end', png }]);
        writeFileSync(path.join(folder, `${stem}-film.png`), strip);
      }
    }
    if (index >= last) break;
  }
  if (plan === undefined) throw new Error('it has none of the slides in --slides');
  const { all, running } = nodeMinutes(plan);
  const share = `Nodes run in ${running} of ${all} minutes (${Math.round((100 * running) / all)}%)`;
  console.log([job.name, HEADING, ...rows.map(({ text }) => text), share].join('\n'));
  if (folder !== null) await saveSheets(camera, folder, stills);
  return rows;
}

async function saveSheets(camera: Camera, folder: string, stills: readonly Frame[]): Promise<void> {
  for (let page = 0; page * FRAMES_PER_SHEET < stills.length; page++) {
    const file = page === 0 ? `${folder}.png` : `${folder}.${page + 1}.png`;
    writeFileSync(
      file,
      await camera.sheet(stills.slice(page * FRAMES_PER_SHEET, (page + 1) * FRAMES_PER_SHEET)),
    );
    console.log(file);
  }
}

/** Removes the pictures of an earlier run, which may have had more slides. */
function clear(folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const file of readdirSync(folder)) {
    if (/^\d\d-[a-z]+(-film)?\.png$/.test(file)) rmSync(path.join(folder, file));
  }
  const { dir, base } = path.parse(folder);
  for (const file of readdirSync(dir)) {
    if (file.startsWith(base) && /^\.\d\.png$/.test(file.slice(base.length))) rmSync(path.join(dir, file));
  }
}
