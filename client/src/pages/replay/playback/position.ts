/** `step`: a chapter's ID or an act's number, perhaps with a step's key, as in `2-1-3/result`. */
export type Position = { readonly step: string } | { readonly recording: string; readonly at: number };

/** `key` is null if it names only a chapter. */
export function parseStep(step: string): { readonly chapterId: string; readonly key: string | null } {
  const [chapterId = '', key = null] = step.split('/');
  return { chapterId, key };
}
