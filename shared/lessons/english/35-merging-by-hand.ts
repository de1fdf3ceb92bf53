import type { LessonWords } from '../../teaching/lesson.ts';

const runsOf = (rule: string, name: string): Record<string, string> => ({
  [`${rule}-add`]: `${name}: both add`,
  [`${rule}-remove`]: `${name}: n1 removes apples`,
  [`${rule}-clash`]: `${name}: remove against add`,
});

export const mergingByHand: LessonWords = {
  title: 'Merging by hand',
  question:
    'In a partition, n2 adds apples again. Then n1 removes the apples that it sees. Which apples remain after the heal?',
  choices: ['None', 'Only #2', '#1 and #2', 'The copies differ'],
  headline: 'Only #2 stays: a remove cancels only the adds it saw.',
  term: {
    name: 'CRDT',
    definition:
      'Conflict-free replicated data type: concurrent operations, here add and remove, have the same effect in any order.',
  },
  runs: {
    main: 'Items with tags',
    versions: 'Vector clocks',
    ...runsOf('latest', 'Later cart'),
    ...runsOf('union', 'All items'),
    ...runsOf('replay', 'Replay'),
  },
  decides: 'The cart on both nodes after the heal.',
  explains:
    'A remove cancels only the adds that its node has seen. n1 had seen #1 and not #2, so #2 stays on both nodes, although the remove came later.',
  hint: 'Each student’s own rule is played. The choice earns no mark: every rule fails some case.',
  interview: 'What does a CRDT guarantee, and what does it not?',
  answer:
    'Copies that have received the same updates are equal, in whatever order concurrent ones arrived, so a write need not wait for another node. It does not make reads fresh, and merging cannot enforce a rule such as “one buyer per seat”.',
  slides: {
    lobby: {
      say: 'An AP feature of your shop accepts writes on both sides of a partition, so somebody has to merge them afterwards. In the live class, the painters did that cell by cell. A shop cannot ask, so it needs a rule. You pick one for its cart, and I try to break it.',
    },
    versions: {
      caption: 'Vector clocks count writes. Each version counts those it has seen.',
      outcome: 'Neither saw the other. Both stay, as in the live class.',
      say: 'Each version carries one counter per node: its vector clock. A version replaces another only if none of its counters is lower. Here each is ahead in one, so they conflict. That is how the live class’s third round found the disputed cells. It detects a conflict, but somebody must still resolve it.',
      faq: [
        {
          question: 'How do I compare two vector clocks?',
          answer:
            'Counter by counter. Take n1: 3, n2: 1 and n1: 1, n2: 2. Each is ahead somewhere, so the writes are concurrent and both are kept, as siblings.',
        },
      ],
    },
    rule: {
      caption: 'Both sides changed one cart. How should the copies merge?',
      given: 'Shoppers add and remove items. Here n1 added bread, and n2 eggs.',
      options: {
        latest: 'Keep the later cart',
        union: 'Keep all items',
        replay: 'Replay all changes',
      },
      checks: {
        add: { label: 'Both add', yes: 'Kept', no: 'Item lost' },
        remove: { label: 'One removes', yes: 'Gone', no: 'Item back' },
        clash: { label: 'Remove against add', yes: 'Agree', no: 'Never agree' },
      },
      say: 'Nobody will be there to ask, so each node must apply the same rule by itself. Your rule will meet this case and two more. Try to break it before you tap.',
    },
    results: {
      caption: 'Every rule fails somewhere. Each meets three partitions, and fails at least one.',
      say: 'Each phone shows the first case that breaks its student’s rule. Without the partition, every rule passes every case.',
    },
    lost: {
      caption: 'Rule 1: keep the later cart. n2’s cart replaces n1’s.',
      outcome: 'The copies agree, but the bread is lost.',
      say: 'This is last write wins. This time the overwrite is the partition’s harm: a single copy would have kept both bread and eggs.',
    },
    resurrected: {
      caption: 'Rule 2: keep all items of both. n1 removed apples, but n2 still has them.',
      outcome: 'The removed apples are back.',
      say: 'From two carts alone, you cannot tell whether n1 removed apples or n2 added them. Amazon’s Dynamo paper reports this of its own cart.',
    },
    diverged: {
      caption: 'Rule 3: replay all changes. n1 removed apples; n2 re-added them.',
      outcome: 'Each applies the other’s change last, so they never agree.',
      say: 'The same changes in a different order give a different cart. Nothing is left to send, so waiting will not help.',
    },
    tags: {
      caption: 'Rule 4: replay changes, with tags. Each added item gets a unique number, its tag.',
      say: 'A node can make a unique tag by itself, from its name and a counter. A remove names the tags that its node has seen.',
      cards: {
        n1: { button: 'Add apples', prompt: 'They get the tag #1.' },
      },
    },
    question: {
      given: 'Each add gets a new tag. A remove names tags.',
      say: 'A remove against an add broke plain replay. Work out each node’s cart separately.',
    },
    merge: {
      caption: 'Both sides change the cart. Then the partition heals.',
      outcome: 'The remove names #1, so both copies keep #2.',
      say: 'The nodes apply the two changes in opposite orders again. This time the order makes no difference.',
      cards: {
        n1: { button: 'Remove apples', prompt: 'You see only #1.' },
        n2: { button: 'Add apples #2', prompt: 'You want more apples.' },
      },
    },
    result: {
      say: 'This CRDT is an observed-remove set. Tags make the add win, although the remove came later. That is a policy, and n1’s shopper may not like it. Other CRDTs let the remove win.',
      faq: [
        {
          question: 'The first two rules made the copies agree too. Aren’t they CRDTs?',
          answer:
            'They are, but of other data types: a single value that is overwritten, and a set that only grows. A cart has adds and removes, and each of those rules loses one of them.',
        },
        {
          question: 'Does a CRDT beat the CAP theorem?',
          answer:
            'No. During the partition, each side’s reads missed the other’s change. It is available and not linearizable.',
        },
        {
          question: 'What if a remove arrives before its add?',
          answer:
            'With two nodes that send in order, it cannot. Larger systems deliver changes in causal order, or remember removed tags.',
        },
      ],
    },
    summary: {
      takeaway:
        'Copies can agree and still lose a change. Choose a CRDT that fits the data: this set keeps adds and removes.',
    },
  },
};
