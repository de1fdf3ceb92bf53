import type { LessonWords } from '../../teaching/lesson.ts';

export const twoShoppers: LessonWords = {
  title: 'Bread was added on one side of a cut, cheese on the other. What is in the cart?',
  question:
    'There are apples in a shopping cart. During a cut somebody in group A adds bread, and a little later somebody in group B adds cheese. Both are told ok. Of two different carts this system keeps the later one. What is in the cart after the links are healed?',
  choices: [
    'The apples and the cheese',
    'The apples, the bread and the cheese',
    'The cheese alone',
    'The apples alone',
  ],
  decides:
    'The items that both reads found after the links were healed. The bread is missing, although adding it had ended ok.',
  explains:
    'For this system the whole cart is one value. The cart in B had apples and cheese and was the later one, so it replaced the cart in A. The bread was lost, although nobody had removed it. To keep both additions, a system has to combine the items of the two carts, which is called a merge.',
  hint: 'Many vote for all three items, and well-known model answers for interviews say the same. Ask these students who would have put the bread into the cart from B. Lesson 7 merges the carts, and something else goes wrong.',
  interview:
    'Two phones change the same shopping cart while they are offline. How do you combine the changes?',
  answer:
    'That depends on what the system compares. If it compares whole carts, one replaces the other. If it compares single items, both changes stay.',
};
