import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';
import type { LessonId } from '../records.ts';
import { RETRY_AFTER_TIMEOUT } from './common-questions.ts';

/** By lesson: what reads differently when the class has just played a live round. Slides keep the fields not named here. */
export const wordsAfterLiveRound: Readonly<Partial<Record<LessonId, Partial<LessonWords>>>> = {
  '36-could-one-copy': {
    slides: {
      orange: {
        outcome: 'A write waits for all three copies. A read uses only your own copy, as in the round.',
      },
      own: {
        caption: 'These are the requests that you have just sent. Could one copy have done this?',
        given: 'Each request takes effect within its bar.',
        explanation:
          'Try to place the dots so that both reads return the colour that the strip has at their dots. If there is no way to do that, say that it is impossible.',
        say: 'Allow about a minute.',
      },
      'own-answer': {
        caption:
          'No, one copy could not have done it. Wherever Ada’s dot goes, one of the two reads is wrong.',
        explanation:
          'If Ada’s dot comes before Ben’s read, the single copy is already blue when Cleo reads orange. If it comes after Ben’s read, the single copy is still orange when Ben reads blue.',
        say: 'Ask somebody who tried where they put Ada’s dot.',
      },
      careful: { outcome: 'She gets blue, but has to wait, as you did when you asked a majority.' },
    },
  },
  '34-quorums-by-hand': {
    question:
      'Can you get a write confirmed while a read is not served? The network is partitioned, with W = 2 and R = 4.',
    choices: [],
    headline: 'Either side can write, but neither side can read.',
    solution: 'Write on either side, then read on either side.',
    explains:
      'Two copies confirm a write, so either side can write. A read that settled for the copies on its own side could miss that write, so R = 4 makes it fail. But R + W > N protects only reads: both sides can confirm different colours. Preventing that takes a second rule, W > N/2: only one side can have more than half of the nodes.',
    decides:
      'Whether your cluster had both a confirmed write and a read that was not served during the goal.',
    slides: {
      question: {
        explanation:
          'No read can miss a confirmed write, because 2 + 4 is more than 5. Now you send the requests yourself, and one that cannot reach its quorum gets an error. Count the copies on your side before you tap.',
        say: paragraphs(
          'Allow about three minutes. Then ask who could write on the smaller side, and whether anybody could read on the larger one, as they could with etcd.',
          'Everybody could write, because each side has two copies. Nobody could read, because neither side has four.',
        ),
      },
      heal: {
        caption: 'The partition heals. A read can reach four copies again.',
        explanation:
          'Any four copies include one of the two that confirmed a write, so a read cannot miss both. If both sides have written, this database keeps only one of the two colours.',
      },
      result: {
        reason:
          'Each side has the two copies that a write needs, so their writes can conflict. Neither has the four that a read needs.',
      },
    },
  },
  '05-both-said-yes': {
    question:
      'Can you get a stale read during this partition? A stale read returns a colour that a confirmed write has already replaced.',
    choices: [],
    headline: 'Write on one side, then read on the other.',
    solution: 'Write on one side, then read on the other.',
    explains:
      'A node answers from its own copy, whether or not a confirmed write has reached it. During a partition, no write reaches the other side, so a read there returns the old colour. A single copy would have returned the new one. This database promises only that its copies agree in the end.',
    decides: 'Whether any read in your cluster returned a value that a confirmed write had already replaced.',
    slides: {
      partition: {
        caption: 'A partition begins. Every node still answers from its own copy.',
        explanation:
          'No message crosses the partition between group A and group B. The nodes carry on as before, because none of them ever waits for another.',
        say: 'With etcd, students could ask a majority, and only one side could write. This database has no majority to ask.',
      },
      question: {
        explanation:
          'Write and read whatever you like. One person cannot do this alone, so work out with the others in your cluster who must write, who must read, and in which order.',
        say: 'The wall follows one cluster, and the goal closes with the next slide. Allow about three minutes, and ask two students on different sides what their copies hold. If both sides have written, that is a split brain.',
      },
      converge: {
        caption: 'The partition heals. Watch your copy: the last write wins.',
        explanation:
          'The nodes send each other the writes that they missed. Every node keeps the value with the latest timestamp, however few nodes had it. Nobody is told that their colour was replaced.',
        say: paragraphs('Ask whose colour disappeared, and whether they were told.', 'Nobody was told.'),
      },
      result: {
        reason: 'The write cannot cross the partition, and the other side answers without it.',
      },
    },
  },
  '35-merging-by-hand': {
    question:
      'Can your apples survive? During the partition, add apples, and later remove apples. Decide who does what, so that apples are left after the heal.',
    choices: [],
    headline: 'Add on one side, then remove on the other.',
    solution: 'Add on one side, then remove on the other.',
    explains:
      'A remove cancels only the adds that its node has seen. The partition hid the new tag from the node that removed the apples. So those apples stay on both nodes, although the remove came later. A data type that merges by itself like this is called a CRDT.',
    decides: 'Whether one node added apples, and the other then removed apples without having seen that tag.',
    slides: {
      question: {
        explanation:
          'A partition now separates you from your partner. Work out together who adds, who removes, and in which order. Removing first does not count, because a single copy would keep those apples too.',
        say: paragraphs(
          'Where a partner is missing, a bot adds apples. Allow about three minutes, and ask a pair what each cart will hold after the heal.',
          'Both carts will hold the apples whose tags no remove has named.',
        ),
      },
      heal: {
        caption: 'The partition heals. Watch your cart: a remove cancels only the tags that it names.',
        explanation:
          'Each node now replays the other’s changes, so the two nodes apply the same changes in different orders. With tags, the order makes no difference.',
        say: paragraphs(
          'Ask a pair whether their carts agree.',
          'They do, once the nodes have exchanged their changes.',
        ),
      },
      result: {
        reason: 'The partition hid the new tag from the node that removed the apples.',
      },
    },
  },
  '23-one-shop-two-stores': {
    hint: paragraphs(
      'Ask who chose CP for the stock in the round “The shop”. Does that make their whole checkout consistent?',
      'No. The checkout also reads the cart, which is AP and can be stale.',
    ),
    slides: {
      lobby: {
        explanation: paragraphs(
          'In your shop, each feature stood alone, and was either CP or AP. A CP feature needed a majority of the nodes, and an AP feature answered from one copy.',
          'A real checkout uses several features in one go. Does it inherit their guarantees? You will follow one customer through a checkout, and find out.',
        ),
        say: paragraphs(
          'Ask for a guess before you start.',
          'The answer will be no: a checkout has the weaknesses of every feature that it uses.',
        ),
      },
      // The class skips the payment's slides, which answer this in the full lesson.
      orders: { faq: [RETRY_AFTER_TIMEOUT] },
    },
  },
};
