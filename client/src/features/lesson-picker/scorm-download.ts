import { strToU8, zipSync, type Zippable } from 'fflate';
import * as v from 'valibot';
import { COURSE_IDS, findLiveRound } from '#shared/lessons/courses.ts';
import { courseTitle, liveRoundTitle } from '#shared/lessons/titles.ts';
import { PACKAGE_LIST, PackageList, scormTexts } from '#shared/site/scorm-package.ts';
import { skillsHomework } from '#shared/practice/homework/skills-homework.ts';
import { saveBlob } from '#client/src/ui/download.ts';
import { serverPath } from '#client/src/ui/server-path.ts';
import { CATALOGUE } from './catalogue.ts';
import { linkParameters } from './link-parameters.ts';
import { lessonInFragment, skillsIn } from './links.ts';
import { TitledLesson } from './titled-lesson.ts';

/** Packs this site's own files with the homework that a link's fragment names. Returns the file's name. */
export async function saveScormPackage(fragment: string): Promise<string> {
  const { id, title } = labelOf(fragment);
  const list = v.parse(PackageList, await (await fetchFile(PACKAGE_LIST)).json());
  const files: Zippable = {};
  for (const [file, text] of scormTexts(list, { id, title, assignment: fragment.slice(1) }))
    files[file] = strToU8(text);
  await Promise.all(
    list.files.map(async (file) => {
      files[file] = new Uint8Array(await (await fetchFile(file)).arrayBuffer());
    }),
  );
  const name = `${id}-scorm.zip`;
  saveBlob(name, new Blob([zipSync(files)], { type: 'application/zip' }));
  return name;
}

function labelOf(fragment: string): { readonly id: string; readonly title: string } {
  const { open, course, skills } = linkParameters(fragment);
  if (skills !== undefined && (course ?? open) === undefined) return skillsHomework(skillsIn(skills));
  const lesson = lessonInFragment(fragment);
  if (v.is(TitledLesson, lesson)) return { id: lesson.id, title: lesson.words.title };
  const id = course ?? open ?? '';
  const [round, courseId] = [findLiveRound(id), COURSE_IDS.find((known) => known === id)];
  if (round !== null) return { id, title: liveRoundTitle(round.id) };
  if (courseId !== undefined) return { id, title: courseTitle(courseId) };
  return { id, title: CATALOGUE.find((entry) => entry.id === id)?.title ?? id };
}

async function fetchFile(file: string): Promise<Response> {
  // The list must be as new as the files, whose names change with their content.
  const response = await fetch(serverPath(`/${file}`), {
    cache: file === PACKAGE_LIST ? 'no-cache' : 'default',
  });
  // Some hosts answer with their start page when a file is missing.
  if (!response.ok || response.headers.get('content-type')?.startsWith('text/html') === true)
    throw new Error(`${file} is missing`);
  return response;
}
