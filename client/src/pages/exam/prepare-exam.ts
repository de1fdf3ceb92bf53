import { drawExam, generatorVersion, shortageText, type Exam } from '#shared/exam/draw-exam.ts';
import type { ExamRequest, Refusal } from '#shared/exam/request.ts';
import { loadLanguage } from '#shared/text/scope.ts';
import { retryLoad } from '#client/src/ui/retry-load.ts';

/** Thousands of cases take seconds to draw, so the page gets a turn after this long. */
const SLICE_MS = 30;

/** An exam whose language has loaded, so that `inScope` can word it. */
export type PreparedExam = {
  readonly exam: Exam;
  readonly language: string;
  /** The generator version that drew its cases. */
  readonly generator: string;
};

/** Null once `signal` is aborted. */
export async function prepareExam(
  request: ExamRequest | Refusal,
  language: string,
  signal: AbortSignal,
): Promise<PreparedExam | Refusal | null> {
  if ('problem' in request) return request;
  await retryLoad(() => loadLanguage(language));
  const drawing = drawExam(request);
  let sliceEnd = performance.now() + SLICE_MS;
  while (!signal.aborted) {
    const { done, value } = drawing.next();
    if (done === true)
      return 'found' in value
        ? { problem: shortageText(value) }
        : { exam: value, language, generator: generatorVersion() };
    if (performance.now() < sliceEnd) continue;
    await new Promise((resolve) => setTimeout(resolve));
    sliceEnd = performance.now() + SLICE_MS;
  }
  return null;
}
