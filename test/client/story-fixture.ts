import { vi } from 'vitest';

export const CLASS_ID = '2026-01-01-abcdefgh';

export function freePlay(act: number, changes = {}) {
  const totals = { clusters: 1, writes: { ok: 3, fail: 0, info: 2, lost: 0 }, conflicts: 0 };
  return {
    id: `${act}-1`,
    act,
    recording: CLASS_ID,
    state: 'ready',
    questions: [],
    kind: 'free-play',
    system: 'etcd (Raft)',
    workload: 'Key–value',
    moments: [],
    tradeOff: null,
    totals,
    ...changes,
  };
}

export function storyOf(chapters: object[]) {
  return { id: CLASS_ID, opened: null, isOver: true, chapters, hiddenPictures: [] };
}

export function ownStoryOf(questions: object[] = []) {
  const parts = [{ chapter: '1-1', recording: CLASS_ID, node: 'n2' }];
  const marked = questions.filter((question) => typeof question['isRight'] === 'boolean');
  const total = marked.filter((question) => question['isRight']).length;
  return {
    id: CLASS_ID,
    name: 'Student 1',
    painter: 'p1',
    questions,
    questionsBefore: 0,
    marks: { counts: 'last', total, outOf: marked.length, isPartial: false, answers: [] },
    parts,
    isPreparing: false,
  };
}

/** Answers the story's routes as a server would. */
export function serveStory(story: () => object, own: object = ownStoryOf()) {
  const fetch = vi.fn(async (url: string) =>
    Response.json(
      url.endsWith('/own-story')
        ? own
        : url.endsWith('/story')
          ? story()
          : { ended: true, recording: CLASS_ID },
    ),
  );
  vi.stubGlobal('fetch', fetch);
  return fetch;
}
