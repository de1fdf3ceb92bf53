import type { LessonWords } from '../../teaching/lesson.ts';

export const oneShopTwoStores: LessonWords = {
  title: 'A shop is cut in two. What can it go on selling?',
  question:
    'A shop keeps its carts in one database and its stock in another. There are two lamps left. We cut the five nodes into two (group A) and three (group B). On each side somebody puts something into a cart, and somebody buys two lamps. What succeeds?',
  choices: [
    'Everything, on both sides',
    'Nothing in group A, the smaller one',
    'Both carts, but no lamps are sold',
    'Both carts, and the lamps only in group B',
  ],
  decides:
    'The outcomes of the four requests during the cut. Both carts were filled, and only group B could buy lamps. With the database of the carts for everything, the shop sold lamps that it did not have. With that of the stock for everything, nothing succeeded in group A.',
  explains:
    'A cart may be wrong for a while, because people look at it again before they pay. So its database accepts changes on both sides. A lamp can be sold only once, so the stock needs a majority, and group A has none. The first kind of database is called AP and the second kind CP. A shop can use both, each where its faults do the least harm.',
  hint: 'Write two prices on the board: 5 for a customer who is sent away, 30 for a lamp that is sold twice. Let the class work out what the cut costs with both databases, with the first one alone and with the second one alone. Then change the prices, and see whether the choice is still the same.',
  interview: 'Should an online shop use a CP or an AP database?',
  answer:
    'Go through the parts of the shop, and ask what a mistake costs in each. Two carts may differ for a while, but the last item can be sold only once.',
};
