import { describe, expect, test } from 'vitest';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { inBuiltInTranslation } from '#shared/lessons/translated.ts';
import type { Scene } from '#shared/scene/model.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { rehearse } from '#shared/teaching/rehearsal/rehearsal.ts';

const CORE_LESSONS = [1, 37, 36, 34, 5, 35, 23];
/** The fields of a scene that readers see. */
const SHOWN = new Set(
  'text label items itemLabels valueLabel word wordLabel role sender senders outcome anomaly was removed store title'.split(
    ' ',
  ),
);
/** Names of products and of people, which the translation keeps. */
const NAMES = /etcd|Dynamo|Cassandra|Riak|Ada|Ben|Cleo/g;

function scenesOf(lesson: Lesson): Scene[] {
  return rehearse(planOf(lesson)).stills.flatMap(({ scenes }) => [...scenes.values()]);
}

/** The fields of a value or message that its label replaces on screen. A message's role is not shown. */
function hiddenFieldsOf(part: object): string[] {
  return [
    ...('valueLabel' in part || ('isEmpty' in part && 'label' in part) ? ['text', 'items'] : []),
    ...('wordLabel' in part ? ['word'] : []),
    ...('fate' in part ? ['role'] : []),
  ];
}

function shownTexts(part: unknown, isShown = false): string[] {
  if (typeof part === 'string') return isShown ? [part] : [];
  if (typeof part !== 'object' || part === null) return [];
  if (Array.isArray(part)) return part.flatMap((item) => shownTexts(item, isShown));
  const hidden = hiddenFieldsOf(part);
  return Object.entries(part).flatMap(([field, value]) =>
    hidden.includes(field) ? [] : shownTexts(value, SHOWN.has(field)),
  );
}

/** All but the wording. Stored values stay, because they decide colours. The room that text needs differs. */
function structureOf(scenes: readonly Scene[]): unknown {
  const json = JSON.stringify(scenes, function (this: object, field, value) {
    const isStored = (field === 'text' || field === 'items') && 'isEmpty' in this && this.isEmpty === false;
    return field === 'row' || (SHOWN.has(field) && !isStored) ? undefined : value;
  });
  return JSON.parse(json);
}

describe.each(LESSONS.filter(({ id }) => CORE_LESSONS.includes(Number.parseInt(id, 10))))('$id', (facts) => {
  test('has the same pictures in Chinese, without an English word', async () => {
    const lesson = parseLesson({ ...facts, words: english[facts.id] });
    const translated = scenesOf(await inBuiltInTranslation(lesson, 'zh-Hans'));
    const texts = [...new Set(shownTexts(translated))];

    expect(texts.filter((text) => /\p{Script=Han}/u.test(text))).not.toEqual([]);
    expect(texts.filter((text) => /[a-z]{2}|OK/.test(text.replace(NAMES, '')))).toEqual([]);
    expect(structureOf(translated)).toEqual(structureOf(scenesOf(lesson)));
  });
});
