import type { LessonWords } from '../../teaching/lesson.ts';

export const applesAreBack: LessonWords = {
  title: 'Merging two carts',
  question:
    'During a partition, A removes the apples and B adds cheese. Afterwards the two carts are merged. What is in the result?',
  choices: ['Bread and cheese', 'Apples, bread and cheese', 'Only bread'],
  headline: 'The cheese is kept, but the removed apples come back.',
  term: {
    name: 'Resurrected delete',
    definition: 'A removed item that returns, because a merge cannot tell “removed” from “never added”.',
  },
  runs: { main: 'Union of the carts', set: 'A set that remembers removals' },
  decides:
    'The read after the merge. It found apples, bread and cheese, although removing the apples had been confirmed.',
  explains:
    'B’s cart still had the apples, and A’s cart kept no record of removing them. The merge takes every item in either cart, so it put them back. A removal survives a merge only if the system remembers it.',
  hint: 'Pause when the two carts are on the wall. Ask how someone who saw only those two lists could tell whether A removed the apples or B added them.',
  interview: 'When is it wrong to merge two versions by taking their union?',
  answer:
    'Whenever items can be removed: the version that missed the removal brings the item back. Record removals, with tombstones or a CRDT such as an observed-remove set.',
  slides: {
    lobby: {
      say: 'In lesson 6, one cart replaced the other and an item was lost. Amazon’s Dynamo merges the carts instead.',
    },
    cluster: {
      caption:
        'This shop keeps conflicting carts and merges them as a union: every item that is in either cart.',
      say: 'Both sides of a partition may change the cart. The database keeps both versions, and the application combines them.',
    },
    fill: {
      caption: 'n2 adds apples, and n3 adds bread.',
      outcome: 'Every node stores the cart as a plain list of items.',
      say: 'Everyone starts from the same cart.',
      cards: {
        n2: { button: 'Add apples', prompt: 'Start the shopping.' },
        n3: { button: 'Add bread', prompt: 'Add a second item.' },
      },
    },
    question: {
      say: 'Both changes are confirmed. Write down the cart on each side first, then merge the two.',
    },
    remove: {
      caption: 'During a network partition, n1 removes the apples.',
      outcome: 'A’s cart has only bread, and no record of the removal.',
      say: 'Nothing in A’s cart shows that it ever held apples.',
      cards: { n1: { button: 'Remove apples', prompt: 'You have changed your mind about the apples.' } },
    },
    cheese: {
      caption: 'n4 adds cheese.',
      outcome: 'B missed the removal, so its new cart still has the apples.',
      say: 'Both shoppers see exactly what they expect.',
      cards: { n4: { button: 'Add cheese', prompt: 'You are shopping on side B.' } },
    },
    heal: {
      caption: 'The partition heals, and n5 opens the cart.',
      outcome: 'It finds two conflicting versions, called siblings.',
      say: 'Look only at these two lists. Did A remove the apples, or did B add them?',
      cards: { n5: { button: 'Open cart', prompt: 'The network is back. What is in the cart?' } },
    },
    merge: {
      caption: 'n5 merges the siblings.',
      outcome: 'The apples are in one of them, so the union includes them.',
      say: 'To the merge, the apples look just like the cheese: an item that only B has.',
      cards: { n5: { button: 'Merge carts', prompt: 'Keep every item that is in either cart.' } },
      faq: [
        {
          question: 'Why not keep only the items that are in both carts?',
          answer:
            'The apples would stay out, but the cheese would be lost. No rule that sees only the two lists gets both right.',
        },
      ],
    },
    check: {
      caption: 'n1, which removed the apples, opens the cart.',
      outcome: 'The apples are back.',
      say: 'Ask the student at n1 what they would think of this shop.',
      cards: { n1: { button: 'Open cart', prompt: 'Your removal was confirmed. Check the cart.' } },
    },
    result: {
      say: 'A union never loses an addition, but it can undo a removal. The Dynamo paper describes exactly this for Amazon’s cart.',
      faq: [
        {
          question: 'How can a system remember a removal?',
          answer:
            'It can leave a marker, called a tombstone, in place of the item. Or it can record which additions each copy has seen, as Riak’s sets do.',
        },
      ],
    },
    set: {
      caption:
        'The fix: a cart that remembers removals. It is a conflict-free replicated data type (CRDT). The same changes again.',
      say: 'This is a set in Riak. A data type that merges correctly by itself is called a CRDT: a conflict-free replicated data type.',
    },
    'set-merge': {
      caption: 'The carts merge, and A’s cart knows about the removal.',
      outcome: 'So the apples stay out, and the cheese stays.',
      say: 'An item that A has seen and no longer holds must have been removed. An item that A has never seen must be new.',
    },
    merges: {
      caption: 'The same changes, merged in two ways.',
      outcome: 'Only the set that remembers removals, a CRDT, respects both.',
      say: 'Both shops stayed available throughout. The price of the correct merge is extra bookkeeping in every cart.',
      checks: {
        addition: { label: 'Added cheese', yes: 'Kept', no: 'Lost' },
        removal: { label: 'Removed apples', yes: 'Stay out', no: 'Come back' },
      },
    },
  },
  apply: {
    question: 'Two devices sync their lists by taking the union. Which list is safe to sync that way?',
    choices: ['Pages you have ever visited', 'Users you currently block', 'Tasks you still have to do'],
    explains:
      'A union is safe for a list that only grows. Unblocking a user or finishing a task is a removal, which the other device’s copy would undo.',
  },
};
