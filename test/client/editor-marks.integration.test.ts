import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { LISTED } from '#client/src/features/lesson-picker/catalogue.ts';
import type { DryRunResult, PlayedSlide } from '#client/src/features/lesson-picker/dry-run.ts';
import { setRightAnswer } from '#client/src/pages/editor/answers.ts';
import { deleteDraft, listDrafts, loadDraft } from '#client/src/pages/editor/drafts/draft-store.ts';
import { Draft } from '#client/src/pages/editor/drafts/draft.svelte.ts';
import { draftFromBuiltIn } from '#client/src/pages/editor/drafts/new-draft.ts';
import { EditorSession } from '#client/src/pages/editor/session.svelte.ts';
import { fieldsOf } from '#client/src/pages/editor/slides/slide-fields.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { mapTexts } from '#shared/teaching/translation/lines.ts';
import { InlineWorker, play, playDraft, stubStorage } from './editor-support.ts';

beforeEach(() => {
  stubStorage();
  vi.stubGlobal('Worker', InlineWorker);
});
afterEach(() => {
  for (const { id } of listDrafts()) deleteDraft(id);
  vi.unstubAllGlobals();
});

const markedIds = (session: EditorSession) => session.marked.map(({ id }) => id);

/** What a class reads off a slide's pictures, taken from the drawing and not from the editor's record of facts. */
function drawing({ spec, scene }: PlayedSlide, { deck }: DryRunResult): string {
  const printed = deck.slides.find(({ id }) => id === slideId(spec))?.content;
  const runs =
    printed?.kind === 'compare' ? printed.runs : [{ scene: spec.kind === 'lobby' ? null : scene, cells: [] }];
  return JSON.stringify(
    runs.map(({ scene: one, cells }) => ({
      cells,
      bars: one?.timeline?.bars.map(({ lane, mark, got, anomaly }) => [lane, mark, got, anomaly]),
      cuts: one?.links.filter(({ cut }) => cut !== 'none').map(({ cut, isPlanned }) => [cut, isPlanned]),
      nodes: one?.groups
        .flatMap(({ nodes }) => nodes)
        .map(({ ids, status, isLeader, holdings, requests }) => [
          [ids, status, isLeader],
          holdings.map(({ values }) => values.map(({ text }) => text)),
          requests.map(({ fate, got, anomaly }) => [fate, got.map(({ text }) => text), anomaly]),
        ]),
    })),
  );
}

/** The results of all requests in the lesson's pictures, and its answer. */
function outcome(result: DryRunResult): string {
  const tables = result.deck.slides.flatMap(({ content }) =>
    content.kind === 'compare' ? content.runs : [],
  );
  return JSON.stringify([
    result.answer,
    result.slides.map(({ isUntrue }) => isUntrue),
    [...result.requests.values()].map((operation) => [operation.class, operation.result]),
    tables.map(({ cells }) => cells),
  ]);
}

function changedSlides(before: DryRunResult, after: DryRunResult): PlayedSlide[] {
  return after.slides.filter((slide, i) => {
    const statesAnswer = ['question', 'result', 'summary'].includes(slide.kind);
    const isRedrawn = drawing(slide, after) !== drawing(before.slides[i], before);
    return isRedrawn || slide.isUntrue || (statesAnswer && after.answer !== before.answer);
  });
}

/** Edits that a teacher might make to the class's own run: without a fault, with another, or with another value. */
const EDITS: ((lesson: Lesson) => void)[] = [
  ({ script }) => {
    const fault = script.steps.findIndex((step) => ['cut', 'isolate', 'link', 'skew'].includes(step.do));
    if (fault !== -1) script.steps.splice(fault, 1);
  },
  ({ script }) => {
    script.steps = script.steps.filter((step) => 'key' in step);
  },
  ({ script }) => {
    const request = script.steps.findLast((step) => 'key' in step);
    script.steps.push({ at: request.at - 1, do: 'isolate', node: request.node });
  },
  ({ script }) => {
    const write = script.steps.findLast((step) => 'value' in step);
    write.value = typeof write.value === 'number' ? write.value + 1 : 'purple';
  },
];

describe.each(LISTED.map(({ id, file }) => [id, file] as const))('%s', (_, file) => {
  test('has a field for every word, and marks its slides when the outcome changes, but not when its words do', async () => {
    const id = draftFromBuiltIn(file);
    const session = new EditorSession(new Draft(id, loadDraft(id)));
    const before = await playDraft(session);
    expect(markedIds(session)).toEqual([]);

    const { lesson, slides } = session;
    const fields = slides.flatMap((slide) => fieldsOf({ lesson, slides, answer: before.answer }, slide));
    const places: string[] = [];
    mapTexts(lesson.words, (text, place) => (places.push(place), text), 'words');
    // The experiment names every run, also one that no slide names.
    const lacking = places.filter((place) => !fields.some((field) => field.place === place));
    expect(lacking.filter((place) => !place.startsWith('words.runs.'))).toEqual([]);

    const reworded = new Map(fields.map((field, i) => [field.place, { field, text: `Text ${i}` }]));
    for (const { field, text } of reworded.values()) if (field.value !== undefined) field.write(text);
    await playDraft(session);
    expect(session.problem).toBeNull();
    expect(JSON.stringify(session.lesson.words)).not.toContain(file.words.explains);
    expect(Object.fromEntries([...session.changes].filter(([, changes]) => changes.length > 0))).toEqual({});
    session.draft.undo();

    let changed: PlayedSlide[] = [];
    for (const edit of EDITS) {
      edit(session.lesson);
      if (session.draft.json === loadDraft(id)) continue;
      const ruled = play(session.draft.json).played?.answer ?? null;
      session.draft.commit(null);
      setRightAnswer(session.lesson, { teacherAnswer: ruled ?? file.expected });
      const after = await playDraft(session);
      changed = after !== null && outcome(after) !== outcome(before) ? changedSlides(before, after) : [];
      if (changed.length > 0) break;
      session.draft.undo();
      session.draft.undo();
    }
    expect(changed.length, 'an edit that changes the outcome on a slide').toBeGreaterThan(0);
    expect(markedIds(session)).toEqual(expect.arrayContaining(changed.map(({ spec }) => slideId(spec))));
    expect(markedIds(session)).not.toContain('lobby');
    expect([...session.changes.values()].flat().join(' ')).not.toMatch(/undefined|[{}]|“”| ,/);
  }, 120_000);
});
