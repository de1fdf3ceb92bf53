import type { LessonWords } from '../../teaching/lesson.ts';

export const pressLikeTogether: LessonWords = {
  title: 'Counting likes',
  question: 'All five nodes start a like at the same instant. All are confirmed. What does the counter show?',
  unit: 'likes',
  headline: 'The counter shows 2: every like read 1 and wrote 2.',
  term: {
    name: 'Lost update',
    definition:
      'Two clients read the same value, change it and write it back, so one change overwrites the other.',
  },
  labels: { db: 'Database', t1: 'Till 1', t2: 'Till 2' },
  runs: { main: 'Read, add one, write back', increments: 'Send “add one”' },
  decides: 'The final read of the counter. It returned 2, although six likes had been confirmed.',
  explains:
    'Each like is a read followed by a write. All five nodes read 1 before any of them had written, so all five wrote 2. Quorums protect each step, but nothing keeps other clients out between the steps.',
  hint: 'Act it out: write 1 on the board, let five students note it and add one, then let each in turn replace the number with their result. Time is paused until all five have tapped, so their likes really are simultaneous.',
  interview: 'Many clients increment one counter on many nodes. How do you avoid losing updates?',
  answer:
    'Avoid a separate read and write. Use an atomic increment, compare-and-set with a retry, or a replicated counter that adds up each node’s increments exactly once.',
  slides: {
    lobby: {
      say: 'We will count the likes on a post. The network is healthy, the clocks are right, and nothing crashes.',
    },
    'first-write': {
      caption: 'A like has two steps: read the counter, then write one more.',
      outcome: 'The counter is 1.',
      say: 'This is how most of us would program it first. Each step takes a moment, because it crosses the network.',
      cards: { n1: { button: 'Like', prompt: 'Be the first to like the post.' } },
    },
    question: {
      given: 'A like reads the counter, then writes one more.',
      say: 'All five start together and work at about the same speed. Follow the two steps for each of them, and answer with a number.',
    },
    read: {
      caption: 'All five like at once, and first read. We follow two.',
      outcome: 'Nobody has written yet, so every answer is 1.',
      say: 'Each of these reads is correct: the counter really is 1.',
      cards: {
        n1: { button: 'Like', prompt: 'Everyone likes the post at the same instant.' },
        n2: { button: 'Like', prompt: 'Everyone likes the post at the same instant.' },
        n3: { button: 'Like', prompt: 'Everyone likes the post at the same instant.' },
        n4: { button: 'Like', prompt: 'Everyone likes the post at the same instant.' },
        n5: { button: 'Like', prompt: 'Everyone likes the post at the same instant.' },
      },
    },
    write: {
      caption: 'Step two: each adds one and writes the total.',
      outcome: 'Each writes 2 and is confirmed, so likes are lost.',
      say: 'The database sees five requests to store the number 2. It does not know that they were meant to add up.',
      faq: [
        {
          question: 'Shouldn’t the quorum prevent this?',
          answer:
            'A quorum makes a read see writes that have finished. These writes had not even started when the reads took place.',
        },
      ],
    },
    count: {
      caption: 'n3 checks the counter.',
      outcome: 'Six likes were confirmed, but it shows 2.',
      say: 'Ask everyone whose like was confirmed to raise a hand, and compare that with the counter.',
      cards: { n3: { button: 'Count likes', prompt: 'How many likes does the post have?' } },
    },
    result: {
      say: 'Every read and every write was correct. The bug is in the gap between them.',
      faq: [
        {
          question: 'Can this happen with a single database server?',
          answer:
            'Yes, and even with two threads in one program. It needs only a read and a write that are not one atomic step.',
        },
      ],
    },
    increments: {
      caption: 'The fix: send “add 1” instead of a new total.',
      outcome: 'Every node applies all five increments and reaches 6.',
      say: 'Additions give the same sum in any order. Each one carries an ID, so a message that is sent twice still counts once.',
      cards: { n1: { button: 'Like' }, n2: { button: 'Like' }, n3: { button: 'Like' } },
    },
    overwritten: {
      caption: 'Both tills work from 10. One writes 7, then the other 8.',
      outcome: 'The stock is 8: the sale of 3 is lost.',
      say: 'The true stock is 5. One server is enough for a lost update.',
    },
    apply: {
      given: 'Both tills have read a stock of 10.',
      cards: { t1: { button: 'Sell 3' }, t2: { button: 'Sell 2' } },
    },
    summary: { takeaway: 'Send the change, not a total that you worked out from a read.' },
  },
  apply: {
    question: 'Till 1 sells 3 and writes its result. Then Till 2 sells 2 and writes. What is stored?',
    choices: ['A stock of 8', 'A stock of 7', 'A stock of 5', 'A stock of 10'],
    explains:
      'The second till works from the 10 it read and writes 8 over the first till’s 7. The sale of 3 is a lost update: the true stock is 5.',
  },
};
