const FAULTS: ReadonlySet<string> = new Set([
  ...['cut', 'shape', 'sever', 'isolate', 'link'],
  ...['crash', 'pause', 'skew', 'jump'],
]);
const ENDS: ReadonlySet<string> = new Set(['heal', 'undo', 'restart', 'resume']);

/** Whether a command is a fault: somebody who has seen it predicts nothing any more. */
export function isFault({ kind }: { readonly kind: string }): boolean {
  return FAULTS.has(kind);
}

/** Whether a command can end a fault. */
export function isRepair({ kind }: { readonly kind: string }): boolean {
  return ENDS.has(kind);
}
