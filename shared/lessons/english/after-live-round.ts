import type { LessonWords } from '../../teaching/lesson.ts';

/** By lesson: what reads differently when the class has just played a live round. Slides keep the fields not named here. */
export const wordsAfterLiveRound: Readonly<Record<string, Partial<LessonWords>>> = {
  '36-could-one-copy': {
    slides: {
      orange: { outcome: 'Writes wait for all three. Reads use your own copy, as in the round.' },
      own: {
        caption: 'This is your history. Could one copy have done this?',
        given: 'Each request takes effect within its bar.',
        say: 'These are the requests that you have just sent. Try to place the dots so that both reads are right, or say that it is impossible. Allow about a minute.',
      },
      'own-answer': {
        caption:
          'No, one copy could not have done it. Wherever Ada’s dot goes, one of the two reads is wrong.',
        say: 'Ask somebody who tried where they put Ada’s dot. Before Ben’s read, it makes Cleo’s wrong. After Cleo’s, it makes Ben’s wrong.',
      },
      careful: { outcome: 'She gets blue, but waits, as you did for a majority.' },
    },
  },
  '34-quorums-by-hand': {
    question:
      'Can you get a write confirmed while a read fails? The network is partitioned, with W = 2 and R = 4.',
    choices: [],
    headline: 'Either side can write, but neither side can read.',
    explains:
      'Two copies confirm a write, so either side can write. A read that settled for the copies on its own side could miss that write. R = 4 prevents that by making the read fail. It does not help to be the larger side: only W and R count, and a small W needs a large R.',
    decides: 'Whether your cluster had both a confirmed write and a failed read during the goal.',
    slides: {
      question: {
        explanation:
          'W = 2 and R = 4 is a safe design, because 2 + 4 is more than 5. Now a partition separates the two nodes of group A from the three nodes of group B, and you send the requests yourself. A request that cannot reach its quorum fails with an error. Count the copies on your side before you tap.',
        say: 'Allow about three minutes. Then ask who could write on the smaller side, and whether anybody could read on the larger one, as they could with etcd.',
      },
      heal: {
        caption: 'The partition heals. A read can reach four copies again.',
        explanation:
          'When a partition heals, messages cross between the groups again. Any four copies include one of the two that confirmed a write, so a read can no longer miss it.',
      },
      result: {
        caption: 'Each side has the two copies that a write needs. Neither has the four that a read needs.',
      },
    },
  },
  '05-both-said-yes': {
    question:
      'In this partition, get a stale read. That is a colour that a confirmed write has already replaced.',
    choices: [],
    headline: 'Write on one side, then read on the other.',
    explains:
      'A node answers from its own copy, whether or not a confirmed write has reached it. During a partition, no write reaches the other side. A single copy would have returned the new colour.',
    decides: 'Whether any read in your cluster returned a value that a confirmed write had already replaced.',
    slides: {
      partition: {
        caption: 'A partition begins. Every node still answers from its own copy.',
        say: 'With etcd you could choose a majority, and only one side could write. This store has no majority to ask.',
      },
      question: {
        say: 'Write and read whatever you like. One person cannot do this alone: work out who must write, who must read, and in which order. Your phone lists the others in your cluster. The wall follows one cluster, and the goal closes with the next slide. Allow about three minutes, and ask two students on different sides what their copies hold. If both sides have written, that is a split brain.',
      },
      converge: {
        caption: 'The partition heals. Watch your copy: the last write wins.',
        say: 'Every node keeps the value with the latest timestamp, however few nodes had it. Ask whose colour disappeared, and whether they were told.',
      },
      result: {
        say: 'Follow the single copy: once the write is confirmed, it holds the new colour, so it cannot explain the read. A majority system would have avoided that by not serving side A.',
      },
    },
  },
  '35-merging-by-hand': {
    question: 'Make added apples survive a later remove. Use the partition.',
    choices: [],
    headline: 'Add on one side, then remove on the other.',
    explains:
      'A remove cancels only the adds that its node has seen. The partition hid the new tag from the node that removed apples, so that remove leaves it on both nodes, although it came later.',
    decides: 'Whether one node added apples, and the other then removed apples without having seen that tag.',
    slides: {
      question: {
        say: 'A remove against an add broke plain replay. Work out with your partner who adds, who removes, and in which order. Removing first does not count: a single copy would keep those apples too. Where a partner is missing, a bot adds apples. Allow about three minutes, and ask a pair what each cart will hold after the heal.',
      },
      heal: {
        caption: 'The partition heals. Watch your cart: a remove cancels only the tags that it names.',
        say: 'The nodes apply the same changes in opposite orders again. This time the order makes no difference. Ask a pair whether their carts agree.',
      },
    },
  },
  '23-one-shop-two-stores': {
    hint: 'Ask who chose CP for the stock in the round. Does that make their whole checkout consistent?',
    slides: {
      lobby: {
        say: 'In your shop, each feature stood alone, and you could price its errors and its wrong answers separately. A real checkout uses several features in one go. Does it inherit their guarantees?',
      },
      stores: {
        caption: 'Now combine two of your shop’s features. Each stood alone so far. The stock is CP.',
      },
    },
  },
};
