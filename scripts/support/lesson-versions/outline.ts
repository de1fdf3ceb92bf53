import { digest } from '#shared/base/digest.ts';
import { validateLesson } from '#shared/teaching/checks/check-lesson.ts';
import type { ExerciseSpec } from '#shared/teaching/exercises/specs.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { isByHand } from '#shared/teaching/planning/scripts.ts';
import { castPlayer } from '#shared/teaching/planning/single-player.ts';
import { slideId, type PlannedSpec } from '#shared/teaching/slide-spec.ts';
import { allSlides } from '#shared/teaching/slides/outline.ts';
import { contentVersion } from '#shared/teaching/student-copy.ts';
import { mapTexts } from '#shared/teaching/translation/lines.ts';

/** What homework results depend on in a lesson. */
export type Outline = {
  /** The lesson's version, and that of the copy with rivals that one player gets, if there is one. */
  readonly versions: readonly string[];
  readonly title: string;
  /** The ID and kind of each slide. */
  readonly slides: readonly string[];
  /** A digest of each part that decides the steps or the marks, by its name. */
  readonly parts: Readonly<Record<string, string>>;
  /** By slide ID. `key` is the digest of the question's text. */
  readonly questions: Readonly<Record<string, { readonly key: string; readonly choices: readonly string[] }>>;
};

const PART_DIGITS = 8;
/** These choose a slide's picture, or say when its outcome is shown. */
const PICTURE_FIELDS = ['view', 'focus', 'picture', 'preview', 'when', 'at', 'votesOnly', 'show', 'side'];

export function outlineOf(lesson: Lesson): Outline {
  const specs = allSlides(lesson, lesson.slides ?? []);
  const { script, asks, choices, number, goal, expected, apply, runs = {} } = lesson;
  const withRivals = withRivalsOf(lesson);
  const parts: Record<string, unknown> = {
    'the script': [script, asks],
    'the rivals of a single player': withRivals?.script.steps,
    'the facts or the order of the prediction’s choices': [choices, number, goal],
    'the prediction’s right answer': expected,
    'the closing question’s right answer': apply?.expected,
    'the run that the closing question is about': apply?.about?.run,
    ...Object.fromEntries(specs.map((spec) => [`the slide ${slideId(spec)}`, withoutPicture(spec)])),
  };
  // Any other run only provides a picture.
  mapTexts(
    Object.values(parts),
    (text) => {
      if (Object.hasOwn(runs, text)) parts[`the run ${text}`] = runs[text];
      return text;
    },
    '',
  );
  const digests = Object.entries(parts).flatMap(([name, part]) =>
    part === undefined ? [] : [[name, digest(part).slice(0, PART_DIGITS)] as const],
  );
  return {
    versions: versionsOf(lesson, withRivals),
    title: lesson.words.title,
    slides: specs.map((spec) => ('id' in spec ? `${spec.id} (${spec.kind})` : spec.kind)),
    parts: Object.fromEntries(digests),
    questions: Object.fromEntries(
      specs.flatMap((spec) => {
        const question = questionOn(spec, lesson);
        return question === null
          ? []
          : [[slideId(spec), { key: digest(question.text), choices: question.choices }]];
      }),
    ),
  };
}

/** The lesson's content version, and that of the copy with rivals, if there is one. */
export function versionsOf(lesson: Lesson, withRivals = withRivalsOf(lesson)): string[] {
  return [lesson, ...(withRivals === null ? [] : [validateLesson(withRivals, Infinity)])].map(contentVersion);
}

function withRivalsOf(lesson: Lesson): Lesson | null {
  return isByHand(lesson.script) ? castPlayer(lesson).lesson : null;
}

/** Undefined if the slide is nothing but a picture. */
function withoutPicture(spec: PlannedSpec): object | undefined {
  if (spec.kind === 'compare' || spec.kind === 'plot' || spec.kind === 'apply-result') return undefined;
  if (spec.kind === 'recap') return spec.branch === undefined ? undefined : { branch: spec.branch };
  const fields = Object.entries({
    ...spec,
    ...(spec.kind === 'scene' && { from: undefined }),
    ...('about' in spec && { about: spec.about?.run }),
    ...('task' in spec && { task: taskWithoutPictures(spec.task) }),
  }).filter(([field, value]) => value !== undefined && !['id', 'kind', ...PICTURE_FIELDS].includes(field));
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}

function taskWithoutPictures(task: ExerciseSpec): object {
  switch (task.kind) {
    case 'trial':
    case 'team-trial':
      return { ...task, cases: task.cases.map(({ id, when }) => ({ id, when })) };
    case 'prediction':
      return { ...task, picture: undefined };
    case 'quorum-design':
    case 'quorum-attack':
    case 'moments':
    case 'worlds':
      return task;
  }
}

function questionOn(spec: PlannedSpec, { words }: Lesson): { text: string; choices: string[] } | null {
  if (spec.kind === 'question') return { text: words.question, choices: words.choices };
  if (spec.kind === 'apply')
    return { text: words.apply?.question ?? '', choices: words.apply?.choices ?? [] };
  if (spec.kind !== 'fork' && spec.kind !== 'ballot' && spec.kind !== 'exercise') return null;
  const { caption = '', options = {} } = words.slides?.[spec.id] ?? {};
  return { text: caption, choices: optionIdsOf(spec).map((id) => options[id] ?? id) };
}

function optionIdsOf(spec: Extract<PlannedSpec, { kind: 'fork' | 'ballot' | 'exercise' }>): string[] {
  if (spec.kind === 'fork') return spec.branches;
  if (spec.kind === 'ballot') return spec.values;
  return 'options' in spec.task ? spec.task.options.map(({ id }) => id) : [];
}
