import type { LessonWords } from '../../teaching/lesson.ts';

const options = {
  latest: 'Keep the later cart',
  union: 'Keep all items of both',
  tags: 'Tag each added item; remove by tag',
  replay: 'Replay changes on arrival',
};
const add = { label: 'Both add', yes: 'Kept', no: 'Item lost' };
const remove = { label: 'One removes', yes: 'Gone', no: 'Item back' };
const undo = { label: 'One re-adds', yes: 'Agree', no: 'Never agree' };

const runsOf = (rule: string, name: string): Record<string, string> => ({
  [`${rule}-add`]: `${name}, both add`,
  [`${rule}-remove`]: `${name}, one removes`,
  [`${rule}-undo`]: `${name}, one re-adds`,
});

export const mergingByHand: LessonWords = {
  title: 'Merging by hand',
  question:
    'During a partition, n1 adds bread. n3 reads now, and well after the heal. When does it see bread?',
  choices: ['Both times', 'Only the second time', 'Never'],
  headline: 'Only the second time: a CRDT read can still be stale.',
  term: {
    name: 'Eventual consistency',
    definition:
      'If updates stop and messages get through, all copies end up equal. Until then, reads can be stale.',
  },
  runs: {
    main: 'A cart with hidden tags',
    'visible-tags': 'Items with tags',
    ...runsOf('latest', 'Later cart'),
    ...runsOf('union', 'All items'),
    ...runsOf('tags', 'Tags'),
    ...runsOf('replay', 'Replay'),
  },
  decides: 'The two reads at n3: milk during the partition, and bread and milk after it.',
  explains:
    'A merge rule can only merge what has arrived. During the partition, n3 answered from its own copy, which lacked bread. After the heal it received the change, and all copies agreed.',
  hint: 'A team is a cluster, and plays the rule that most of its members tap; a tie goes to the lowest number. The rounds earn no marks. If a team picks tags at once, ask it to say which other rule each case will break.',
  interview: 'What does a CRDT guarantee, and what does it not?',
  answer:
    'Copies that have received the same updates are equal, in whatever order they arrived, so a write need not wait for another node. It does not make reads fresh, and merging cannot enforce a rule such as “one buyer per seat”.',
  slides: {
    lobby: {
      say: 'If both sides of a partition accept writes, somebody has to merge them. Today your team picks the rule, and I try to break it.',
    },
    'two-carts': {
      caption: 'One cart, two copies, a partition. Both sides add an item.',
      outcome: 'The copies differ. After the heal, they must be merged.',
      say: 'Nobody will be there to ask. Each node must apply the same rule by itself.',
    },
    first: {
      caption: 'Pick your team’s merge rule. A tag is a unique ID.',
      given: 'n1 added bread. Then n2 added eggs.',
      options,
      checks: { add },
      say: 'Rule 1 keeps the cart that was changed last. Rule 2 keeps whatever is in either. In rule 3, every add gets a unique tag, and a remove cancels only the tags that its node has seen. In rule 4, each node repeats the other’s adds and removes. Pick the simplest that works: your team plays the rule with the most taps.',
    },
    'first-results': {
      caption: 'The partition heals. Does your rule keep both new items?',
      say: 'Each phone shows the run of its team’s rule.',
    },
    lost: {
      caption: 'Keep the later cart: n2’s cart replaces n1’s.',
      outcome: 'The copies agree, but the bread is lost.',
      say: 'This is last write wins. Agreeing is not enough: a shopper was told that the bread was in the cart.',
    },
    second: {
      caption: 'New case: n1 removes apples, then n2 adds eggs. Which rule?',
      given: 'Both carts had apples and milk.',
      options,
      checks: { add, remove },
      say: 'Both carts began with apples and milk. Your rule has to pass the first case too. Tap it again to keep it.',
    },
    'second-results': {
      caption: 'The partition heals. Do the apples stay out of the cart?',
      say: 'Ask a team whose rule broke what its nodes could not know.',
    },
    resurrected: {
      caption: 'Keep all items of both: n2’s cart still has apples.',
      outcome: 'The removed apples are back.',
      say: 'From two carts alone, you cannot tell whether n1 removed apples or n2 added them. Amazon’s Dynamo paper reports this of its own cart.',
    },
    third: {
      caption: 'Both remove apples, then n2 adds them again. Which rule?',
      given: 'Both copies must end up the same.',
      options,
      checks: { add, remove, undo },
      say: 'This case tests only whether both copies end up with the same cart.',
    },
    'third-results': {
      caption: 'Do the copies agree now?',
      say: 'Ask in which order each node learns of the three changes.',
    },
    diverged: {
      caption: 'Replay: n1 applies the add last, and n2 a remove.',
      outcome: 'Every message has arrived, and the copies still differ.',
      say: 'The same changes in a different order give a different cart. Nothing is left to send, so waiting will not help.',
    },
    last: {
      caption: 'Settle on your final rule.',
      given: 'With tags, both removed apples #1. Then n2 added apples #3.',
      options,
      checks: { add, remove, undo },
      say: 'Before you tap, explain to a neighbour what your rule does with the apples in this picture.',
    },
    'last-results': {
      caption: 'Here, only tags pass all three cases.',
      say: 'A remove names exactly the adds that it cancels, so it means the same whenever it arrives.',
      faq: [
        {
          question: 'Where do these results come from?',
          answer:
            'Each rule is a simulated store, and all meet the same partition. Tags are Riak’s sets. Riak hides its tags, so the pictures with #1 and #3 replay changes to numbered items instead.',
        },
        {
          question: 'Can Riak always remove during a partition?',
          answer:
            'No. Its client first reads the tags from a quorum, which fails until Riak has noticed the partition. These changes come over a minute after it began.',
        },
      ],
    },
    crdt: {
      caption: 'Both removes name #1, so #3 survives in any order.',
      outcome: 'A CRDT (conflict-free replicated data type) converges.',
      say: 'This one is an observed-remove set, as in Riak. Its merge gives the same result in any order, any grouping, and any number of times.',
      faq: [
        {
          question: 'Is it the only CRDT here?',
          answer:
            'No. A last-write-wins register and a grow-only set are CRDTs too: they converge, but not to what a shopper wants.',
        },
        {
          question: 'Do three cases prove that it works?',
          answer: 'No. The proof is that its merge is commutative, associative and idempotent.',
        },
      ],
    },
    milk: {
      caption: 'Does a CRDT beat the CAP theorem? Your cluster now keeps a cart with tags.',
      say: 'Each request needs only one copy, so every node can answer by itself.',
      cards: { n2: { button: 'Add milk', prompt: 'Start the cart.' } },
    },
    question: {
      given: 'Each node answers from its own copy.',
      say: 'The second read comes a few seconds after the heal.',
    },
    stale: {
      caption: 'During a partition, n1 adds bread. Then n3 reads.',
      outcome: 'Both get an answer, but n3’s has no bread.',
      say: 'The cart is available and not linearizable, as the theorem says. If reads needed a majority, n3 would get an error instead.',
      cards: { n1: { button: 'Add bread' }, n3: { button: 'Read the cart' } },
    },
    converged: {
      caption: 'The partition heals, and n3 reads again.',
      outcome: 'All copies have bread and milk.',
      say: 'Nobody had to resolve a conflict.',
      cards: { n3: { button: 'Read the cart' } },
    },
    eventual: {
      caption: 'A CRDT gets there by design: either side’s updates may arrive first.',
      say: 'Eventual consistency does not say when, or on which value. Keeping the later cart was eventually consistent, and lost the bread. Replaying changes was not.',
    },
    'two-buyers': {
      caption: 'The partition heals, and the sets merge.',
      outcome: 'Both copies agree: one ticket has two buyers.',
      say: 'Carts can be merged afterwards. The last ticket needs agreement beforehand, or an apology.',
    },
    summary: {
      takeaway: 'A CRDT lets both sides write and still converge. Reads can be stale until they do.',
    },
  },
  apply: {
    question:
      'Each side sells the last ticket, and adds its buyer to a set with tags. What does the merge keep?',
    choices: ['One buyer', 'Neither buyer', 'Both buyers'],
    explains:
      'The set keeps every add that nobody removed. The copies converge, but no merge can undo two promises of the same ticket.',
  },
};
