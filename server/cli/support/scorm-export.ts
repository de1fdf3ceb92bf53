import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { deflateSync, strToU8, zipSync, type Zippable } from 'fflate';
import * as v from 'valibot';
import { COURSE_IDS, findLiveRound } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { languagesOfBuiltIn, translatedTitle } from '#shared/lessons/languages.ts';
import { courseTitle, liveRoundTitle } from '#shared/lessons/titles.ts';
import { isSkillId, SKILL_IDS, type SkillId } from '#shared/practice/skill-ids.ts';
import { skillsHomework } from '#shared/practice/homework/skills-homework.ts';
import { assignmentIdOf } from '#shared/site/assignment-id.ts';
import { PACKAGE_LIST, PackageList, scormTexts, type PackagedHomework } from '#shared/site/scorm-package.ts';
import { lookUp } from '#shared/base/table.ts';
import { checkLesson, parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LessonError } from '#shared/teaching/checks/lesson-error.ts';
import { withVersion } from '#shared/teaching/lesson-version.ts';
import { withoutNotes } from '#shared/teaching/student-copy.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { inScope } from '#shared/text/scope.ts';
import { builtInLanguages } from '#translations';
import { explainSyntax } from '#shared/simulate/explain.ts';
import { readInput } from './input.ts';
import { ProgramError, reasonOf } from './program.ts';

/** With the languages in which it can be played. */
type Homework = PackagedHomework & { readonly languages: readonly string[] };

export type Packaged = {
  readonly package: string;
  readonly title: string;
  readonly files: number;
  readonly bytes: number;
};

/**
 * Writes a SCORM package for a course, a built-in lesson or a lesson file. `target`: a ZIP file, or a folder for it.
 * `language` fixes it for all students, and must be loaded. `skillList`: skills to add. Throws ProgramError.
 */
export function exportScorm(
  built: string,
  subject: string,
  target: string,
  language?: string,
  skillList?: string,
): Packaged {
  const lessons = inScope({ language }, () => homeworkOf(subject, language));
  const homework = skillList === undefined ? lessons : withSkills(lessons, skillsIn(skillList));
  return writePackage(built, inLanguage(homework, language), target);
}

/** The same for skills alone. `list`: their IDs, separated by commas. Throws ProgramError. */
export function exportSkillsScorm(built: string, list: string, target: string, language?: string): Packaged {
  const homework = {
    ...inScope({ language }, () => skillsHomework(skillsIn(list))),
    languages: pageLanguages(),
  };
  return writePackage(built, inLanguage(homework, language), target);
}

function skillsIn(list: string): SkillId[] {
  return [...new Set(list.split(',').map((id) => id.trim()))].map((id) => {
    if (isSkillId(id)) return id;
    throw new ProgramError(2, `--scorm-skills: no such skill: "${id}"; use any of: ${SKILL_IDS.join(', ')}`);
  });
}

function withSkills(homework: Homework, skills: readonly SkillId[]): Homework {
  if (homework.assignment.startsWith('file='))
    throw new ProgramError(2, '--scorm-skills cannot be added to a lesson file: write a package for each');
  return { ...homework, assignment: `${homework.assignment}&${skillsHomework(skills).assignment}` };
}

function pageLanguages(): string[] {
  return [SOURCE_LANGUAGE, ...builtInLanguages().map(({ tag }) => tag)];
}

function writePackage(built: string, homework: PackagedHomework, target: string): Packaged {
  const id = assignmentIdOf(new Date().toISOString(), randomBytes(4));
  const assignment = `assignment=${id}&${homework.assignment}`;
  const files = packageFiles(built, { ...homework, assignment });
  const zip = zipSync(files);
  const file = path.resolve(target, /\.zip$/i.test(target) ? '' : `${homework.id}-scorm.zip`);
  try {
    // An earlier package has the manifest as its first entry.
    if (existsSync(file) && !readFileSync(file).subarray(0, 64).includes('imsmanifest.xml'))
      throw new ProgramError(2, `${file}: exists and is not a SCORM package; name another file`);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, zip);
  } catch (error) {
    throw error instanceof ProgramError ? error : new ProgramError(2, `${file}: ${reasonOf(error)}`);
  }
  return { package: file, title: homework.title, files: Object.keys(files).length, bytes: zip.length };
}

function packageFiles(built: string, homework: PackagedHomework): Zippable {
  try {
    const list = v.parse(PackageList, JSON.parse(readFileSync(path.join(built, PACKAGE_LIST), 'utf8')));
    return Object.fromEntries<Uint8Array>([
      ...scormTexts(list, homework).map(([file, text]) => [file, strToU8(text)] as const),
      ...list.files.map((file) => [file, readFileSync(path.join(built, file))] as const),
    ]);
  } catch {
    throw new ProgramError(
      2,
      'the built pages are incomplete: run "npm run build", or install the package again',
    );
  }
}

function inLanguage(homework: Homework, language: string | undefined): PackagedHomework {
  if (language === undefined) return homework;
  const { id, languages, assignment } = homework;
  if (!languages.includes(language))
    throw new ProgramError(
      2,
      `--language: ${id} is not available in "${language}"; use one of: ${languages.join(', ')}`,
    );
  return { ...homework, assignment: `lang=${language}&${assignment}` };
}

/** The assignments are the fragments that `client/src/features/lesson-picker/links.ts` builds. */
function homeworkOf(subject: string, language: string | undefined): Homework {
  const languages = pageLanguages();
  const course = COURSE_IDS.find((id) => id === subject);
  if (course !== undefined)
    return { id: subject, title: courseTitle(course), assignment: `course=${subject}`, languages };
  const round = findLiveRound(subject);
  const opened = { id: subject, assignment: `open=${subject}` };
  if (round !== null) return { ...opened, title: liveRoundTitle(round.id), languages };
  const title = translatedTitle(subject) ?? lookUp(english, subject)?.title;
  if (title !== undefined) return { ...opened, title, languages: languagesOfBuiltIn(subject) };
  if (subject !== '-' && !existsSync(subject))
    throw new ProgramError(
      2,
      `${subject}: no such course, lesson or file. Name core-rounds or ten-weeks, a lesson's ID such as 05-both-said-yes, or a lesson file`,
    );
  return ownHomework(subject, language);
}

/** A lesson that cannot be played is refused here, before any student opens it. */
function ownHomework(file: string, language: string | undefined): Homework {
  const text = readInput(file);
  try {
    const given: unknown = JSON.parse(text);
    const lesson = parseLesson(given);
    checkLesson(lesson);
    const json = JSON.stringify(withVersion(withoutNotes(given as object)));
    const data = Buffer.from(deflateSync(strToU8(json))).toString('base64url');
    const { title } = inOwnTranslation(lesson, language).words;
    const languages = [lesson.language ?? SOURCE_LANGUAGE, ...Object.keys(lesson.translations ?? {})];
    return { id: lesson.id, title, assignment: `file=${data}`, languages };
  } catch (error) {
    if (error instanceof SyntaxError) throw new ProgramError(2, `${file}: ${explainSyntax(error, text)}`);
    throw error instanceof LessonError ? new ProgramError(2, `${file}: ${error.message}`) : error;
  }
}
