import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { lessonState } from '#server/classrooms/state/act-history.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { EXAMPLE } from '../teaching/example.ts';

const ACTS = 96;
const LINE_BYTES = 80;

/** A classroom file with earlier acts of about `bytes` in all, each with a lesson of its own that has many translated lines. */
export function enlargeClass(text: string, id: string, bytes: number): string {
  const state = parseClassroomFile(text, id);
  const example = parseLesson(EXAMPLE);
  const { label } = lessonState(example);
  const earlier = Array.from({ length: ACTS }, (_, act) => {
    const lines = Array.from({ length: bytes / ACTS / LINE_BYTES }, (_, line) => {
      const words = `${id.slice(-8)} ${act} ${line} `.padEnd(LINE_BYTES / 2 - 3, 'words ');
      return [words, words.toUpperCase()];
    });
    // One character outside Latin-1 doubles the memory that the file's text takes.
    const lesson = { ...example, translations: { 'zh-Hans': { ...Object.fromEntries(lines), red: '红' } } };
    const clusters = [`${id}-${act + 1000}-1`];
    return {
      clusters,
      overflow: 'refuse',
      ref: null,
      results: [],
      lesson: { ...label, position: { lesson, reached: 1 } },
    };
  });
  return serializeClassroomFile({ ...state, acts: [...earlier, ...state.acts] });
}
