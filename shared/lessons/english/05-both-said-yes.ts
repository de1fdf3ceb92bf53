import type { LessonWords } from '../../teaching/lesson.ts';

export const bothSaidYes: LessonWords = {
  title: 'Writing on both sides of a partition',
  question: 'B writes orange, A writes blue, B reads, the partition heals. What differs from a single copy?',
  choices: ['Only the final value', 'Read and final value', 'Nothing', 'Only B’s read'],
  headline: 'Only the stale read differs from a single copy.',
  term: {
    name: 'Eventual consistency',
    definition: 'Once writes stop and messages arrive, all copies agree.',
  },
  runs: { main: 'Plain writes', claims: 'Claims on a blank cell' },
  decides: 'The read at n5, which returned orange after blue was confirmed, and the final value, blue.',
  explains:
    'Blue was written later, so a single copy would also have replaced orange with it. But a single copy would never have returned orange afterwards. B did, because it answers without hearing from A.',
  hint: 'Many students blame the partition for the loss of orange. Ask what one server would hold after the same two writes. An overwrite does harm when a write depends on what was there before, as a stroke in the live class does. The slide after the result shows that.',
  interview: 'A database accepts writes on both sides of a partition. What happens to them afterwards?',
  answer:
    'The conflict has to be resolved. Under last write wins, the value with the latest timestamp overwrites the others, and their writers are not told. The alternatives are to keep all versions or to merge them.',
  slides: {
    lobby: {
      say: 'With etcd, reading your own copy was a choice, and writes still needed a majority. This is the AP database from the live class’s “Split brain”, where both use one copy. It never turns a request away. We will find out exactly what that costs.',
    },
    cluster: {
      caption: 'Any node confirms alone. You saw this in the live class’s second round.',
      outcome: 'Nodes keep the value with the latest timestamp.',
      say: 'No node asks for permission or waits for a majority. Of two values, a node keeps the one with the later timestamp. All clocks are correct in this lesson.',
      cards: { n3: { button: 'Write grey', prompt: 'Store the first value in the cluster.' } },
    },
    question: {
      given: 'Nodes answer alone. The last write wins.',
      say: 'First work out what one server would do with these three requests. Then do the same for our cluster. These are plain writes, which may replace any value; a stroke in the live class could only take a blank cell.',
    },
    writes: {
      caption: 'Both sides of a partition write. n4 writes orange, then n1 blue.',
      outcome: 'Both are confirmed, and the sides disagree: a split brain.',
      say: 'In a majority system, two nodes out of five could not do this. Each writer keeps trying to reach the other side in the background.',
      cards: {
        n4: { button: 'Write orange', prompt: 'Change the colour on side B.' },
        n1: { button: 'Write blue', prompt: 'Change the colour on side A.' },
      },
    },
    reads: {
      caption: 'Both sides read.',
      outcome: 'Blue is confirmed, yet B still says orange: a stale read.',
      say: 'Ask n2 and n5 to call out their answers. A stale read returns a value that a completed write has already replaced.',
      cards: {
        n2: { button: 'Read', prompt: 'What does side A say?' },
        n5: { button: 'Read', prompt: 'What does side B say?' },
      },
      faq: [
        {
          question: 'Does n5 know that its answer is stale?',
          answer: 'No. It answers from its own copy, and a stale answer looks exactly like a current one.',
        },
      ],
    },
    heal: {
      caption: 'The partition heals. The nodes compare timestamps.',
      outcome: 'All keep the later one, blue. This is “last write wins”.',
      say: 'Three nodes had orange and only two had blue, but this system counts no nodes. Every node applies the same rule, so they all end up with the same value.',
      cards: { n4: { button: 'Read', prompt: 'What does side B say now?' } },
      faq: [
        {
          question: 'What if a clock is wrong?',
          answer: 'Then an older write can beat a newer one. “Quorums and clocks” shows that.',
        },
      ],
    },
    result: {
      say: 'Follow the single copy: it also goes from orange to blue, so the overwrite is not the partition’s doing. It cannot explain n5’s read. A majority system would have avoided that by not serving side A.',
    },
    claim: {
      caption: 'A claim, like a stroke, needs a free cell.',
      outcome: 'One copy would refuse blue. Here, both are told “yours”.',
      say: 'That is why the lost strokes in “Split brain” were real harm. A plain write promises nothing about the future. A claim on a cell, a seat or a user name promises that nobody else will get it, and n1 made that promise on a stale view of the cell.',
      cards: { n4: { button: 'Claim for orange' }, n1: { button: 'Claim for blue' } },
    },
    summary: {
      takeaway:
        'If both sides work, reads can be stale. Until the copies agree, the check behind a claim can be stale too.',
    },
  },
};
