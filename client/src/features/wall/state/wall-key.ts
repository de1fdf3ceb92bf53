/** A key press that is meant for the wall, in lower case. On the teacher's own screen, forms and dialogs keep theirs. */
export function wallKeyOf({ key, target, ctrlKey, metaKey, altKey, repeat }: KeyboardEvent): string | null {
  const isTyped = target instanceof Element && target.closest('dialog, input, select, textarea') !== null;
  return ctrlKey || metaKey || altKey || repeat || isTyped ? null : key.toLowerCase();
}
