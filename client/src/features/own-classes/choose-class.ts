import { mount, unmount } from 'svelte';
import { HttpError } from '#client/src/net/reply.ts';
import ClassChoice from './ClassChoice.svelte';
import { canContinue, loadOwnClasses, type ChosenClass } from './own-classes.ts';
import { mayHaveStudents } from './recent.ts';

/**
 * Asks in which class to teach `title`, if this browser has an open class with students. Null if the teacher closes
 * the question. `planId`: what is taught, if it is a plan. Throws HttpError rather than open a second class because the first could not be checked.
 */
export async function chooseClass(title: string, planId?: string): Promise<ChosenClass | 'new' | null> {
  const own = await loadOwnClasses();
  const classes = own.filter(canContinue);
  if (classes.length === 0) {
    if (own.some((one) => one.state === 'unknown' && mayHaveStudents(one))) throw new HttpError('');
    return 'new';
  }
  return new Promise((resolve) => {
    const onclose = (choice: ChosenClass | 'new' | null): void => {
      void unmount(dialog);
      resolve(choice);
    };
    const dialog = mount(ClassChoice, { target: document.body, props: { title, planId, classes, onclose } });
  });
}
