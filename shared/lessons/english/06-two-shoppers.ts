import type { LessonWords } from '../../teaching/lesson.ts';

const checkOut = { button: 'Open cart', prompt: 'Time to check out. Is everything there?' };

export const twoShoppers: LessonWords = {
  title: 'A shared shopping cart',
  question:
    'During a partition, A adds bread. Later, B adds cheese. What is in the cart after the partition heals?',
  choices: ['Apples and cheese', 'Apples, bread and cheese', 'Only cheese', 'Apples and bread'],
  headline: 'Apples and cheese: B’s whole cart replaces A’s.',
  term: {
    name: 'Write conflict',
    definition:
      'Two changes to one value, each made without seeing the other. Picking a winner loses one; merging keeps both.',
  },
  runs: { main: 'Keep the later cart', merged: 'Merge the additions' },
  decides:
    'The two reads after the partition healed. Both found apples and cheese, although adding bread had been confirmed.',
  explains:
    'To this database the whole cart is one value. B’s cart had the later timestamp, so it replaced A’s, and the bread went with it. Last write wins picks one version; it never combines them.',
  hint: 'If students expect all three items, ask which node would have put the bread into B’s cart. Lesson 7 merges whole carts and runs into a different problem.',
  interview: 'Two offline phones change the same shopping cart. How do you combine the changes?',
  answer:
    'Not with last write wins on the whole cart, which discards one phone’s changes. Track changes per item and merge them, taking care to remember removals.',
  slides: {
    lobby: {
      say: 'Two people share a cart in an online shop. The shop never refuses to add an item, even when its network is broken.',
    },
    cluster: {
      caption:
        'Each node keeps a copy of one shopping cart and accepts changes at once. Between copies, the last write wins.',
      say: 'This is the database from lesson 5. When two copies differ, the one with the later timestamp is kept.',
    },
    apples: {
      caption: 'n3 adds apples. Each change saves the whole cart as one value, with a new timestamp.',
      say: 'The application loads the cart, adds the item and saves the cart again. The database does not look inside it.',
      cards: { n3: { button: 'Add apples', prompt: 'Start the shopping.' } },
    },
    question: {
      say: 'The cart starts with apples on both sides. Both shoppers are told that their item was added.',
    },
    bread: {
      caption: 'The network partitions, and a shopper at n1 adds bread.',
      outcome: 'Side A saves apples and bread.',
      say: 'The shopper sees the bread in the cart. Side B hears nothing about it.',
      cards: { n1: { button: 'Add bread', prompt: 'You are shopping on side A.' } },
    },
    cheese: {
      caption: 'Later, a shopper at n4 adds cheese.',
      outcome: 'Side B saves apples and cheese. Now the carts differ.',
      say: 'B starts from the cart that it knows, which has only apples.',
      cards: { n4: { button: 'Add cheese', prompt: 'You are shopping on side B.' } },
    },
    heal: {
      caption: 'The partition heals, and the nodes compare timestamps.',
      outcome: 'B’s cart is later, so it replaces A’s completely.',
      say: 'Watch the bread on side A.',
      faq: [
        {
          question: 'Why doesn’t the database just keep both items?',
          answer:
            'It does not know that the value is a list of items. It could as well be a photo or a password, which cannot be combined.',
        },
      ],
    },
    checkout: {
      caption: 'Both sides open the cart.',
      outcome: 'They agree, but the bread is gone, and nobody removed it.',
      say: 'Ask the student at n1 whether they were warned.',
      cards: { n2: checkOut, n5: checkOut },
    },
    result: {
      say: 'The shoppers did not disagree: they added different things. The conflict exists only because both changed the same stored value.',
      faq: [
        {
          question: 'Would better clocks help?',
          answer:
            'No. The clocks were exact, and cheese really was added later. The rule throws one cart away whichever is later.',
        },
      ],
    },
    merged: {
      caption: 'The fix: nodes send each other the additions, not whole carts.',
      outcome: 'After the partition, every cart has all three items.',
      say: 'Adding bread and adding cheese give the same cart in either order. So nobody has to pick a winner.',
    },
    rules: {
      caption: 'Both designs accept every addition.',
      outcome: 'Only merging keeps both shoppers’ changes.',
      say: 'Eventual consistency promises that the copies will agree. It does not promise that they agree on what you wanted.',
      checks: {
        available: { label: 'Adding during the partition', yes: 'Works on both sides', no: 'Fails' },
        complete: { label: 'Confirmed items', yes: 'All kept', no: 'Bread is lost' },
      },
    },
  },
  apply: {
    question:
      'A contact is one last-write-wins value. Offline, you change its phone number; later, a colleague changes its address. What survives the sync?',
    choices: ['Both changes', 'Only the new phone number', 'Only the new address'],
    explains:
      'The colleague’s whole record is later, and it still has the old phone number. A timestamp for each field would keep both changes.',
  },
};
