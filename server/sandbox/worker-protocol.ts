import type { Progress, Report } from '#shared/challenges/report.ts';

/** What a worker sends in answer to its one `TestRequest`. Progress is also its sign of life. */
export type WorkerMessage =
  | { readonly kind: 'progress'; readonly progress: Progress }
  | { readonly kind: 'report'; readonly report: Report }
  /** The test itself failed, for example because the interpreter could not be loaded. */
  | { readonly kind: 'error'; readonly message: string };
