import type { LessonWords } from '../../teaching/lesson.ts';

export const applesAreBack: LessonWords = {
  title: 'This time the two carts are merged, and no item gets lost. Is everything right now?',
  question:
    'There are apples and bread in a shopping cart. During a cut somebody in group A removes the apples, and somebody in group B adds cheese. Both are told ok. Later the two carts are merged into one, and no item may get lost. Are there apples in it?',
  choices: [
    'No, because they were removed',
    'Yes, although they were removed',
    'The merge fails, and two carts are left',
  ],
  decides:
    'The last read after the merge. It found apples and cheese, although the removal of the apples had ended ok.',
  explains:
    'The cart in B still had the apples. A merge that keeps all items cannot know whether A has removed them or never had them, so it puts them back. A removal survives only if the system writes down that something was removed. Such a note is called a tombstone.',
  hint: 'After the links are healed, the student at n1 reads and sees two carts. Ask two other students to merge them on paper: they will not agree on the apples. The next person who adds something merges the carts. In Riak with the setting allowMult, carts remember removals, and the apples stay out.',
  interview: 'When is it wrong to merge two versions by keeping everything?',
  answer: 'When something was removed: it comes back. So the system has to remember removals as well.',
};
