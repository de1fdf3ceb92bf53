/** The questions from index `start` to before index `end` are on the page with this number, of `total` pages. */
export type PaperPage = {
  readonly start: number;
  readonly end: number;
  readonly number: number;
  readonly total: number;
};

/** Heights of one version, in pixels. */
export type Heights = {
  /** What every page has for questions, below its header. */
  readonly page: number;
  /** The rules for marking, which are only on the first page. */
  readonly marking: number;
  readonly questions: readonly number[];
};

/** Fills each page with whole questions. With `endsOnBack`, an empty page follows an odd number of them. */
export function paginate({ page, marking, questions }: Heights, endsOnBack: boolean): PaperPage[] {
  const starts = [0];
  let used = marking;
  for (const [index, height] of questions.entries()) {
    if (index > 0 && used + height > page) {
      starts.push(index);
      used = 0;
    }
    used += height;
  }
  if (endsOnBack && starts.length % 2 === 1) starts.push(questions.length);
  return starts.map((start, index) => ({
    start,
    end: starts[index + 1] ?? questions.length,
    number: index + 1,
    total: starts.length,
  }));
}
