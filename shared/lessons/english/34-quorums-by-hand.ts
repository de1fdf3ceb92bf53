import type { LessonWords } from '../../teaching/lesson.ts';

const slowWrite = {
  n1: { button: 'Write blue (W = 3)' },
  n2: { button: 'Read (R = 1)' },
  n3: { button: 'Read (R = 1)' },
};

export const quorumsByHand: LessonWords = {
  title: 'Quorums by hand',
  question: 'W = 2 and R = 4. In a partition, A writes blue. Then B reads. What succeeds?',
  choices: ['Both', 'Only the read', 'Only the write', 'Neither'],
  headline: 'Only the write: small W needs large R.',
  term: {
    name: 'Quorum overlap',
    definition: 'If R + W > N, reads meet every confirmed write.',
  },
  runs: { main: 'Five copies', connected: 'Any W and R', small: 'W = 2, R = 2', overlap: 'W = 3, R = 3' },
  decides: 'The write in A, which needed two copies, and the read in B, which reached three and needed four.',
  explains:
    'W and R count, not the majority. A’s two copies are enough to confirm blue. B’s three copies all missed it, so a read that settled for them would be stale. R = 4 prevents that by failing the read.',
  hint: 'Do not give the rule away: let the class find the diagonal in the table of attacks. An attack that fails against a safe design is the point, so attacks earn no marks.',
  interview: 'Does R + W > N make a store linearizable?',
  answer:
    'No. It makes every read overlap every confirmed write. While a write is unfinished, one read can return it and a later read can miss it. Readers must also write the value back to a quorum before they answer, and versions must be ordered without relying on clocks.',
  slides: {
    lobby: {
      say: 'In the round you had two choices: your own copy, or a majority. Some stores let you ask any number of copies, and wait for any number when you write. You will decide how few are enough, and a classmate will try to prove you wrong.',
    },
    copies: {
      caption: 'A write waits for W of N copies. Here N = 5. A read returns the newest of R replies.',
      say: 'There is no leader. Here the writer waits for two copies, and the reader for four. On a healthy network, the others get the value anyway. Values carry versions, so a reader can tell which is newest.',
      cards: {
        n2: { button: 'Read', prompt: 'Check that the store is empty.' },
        n1: { button: 'Write orange (W = 2)', prompt: 'Store the first value.' },
        n3: { button: 'Read', prompt: 'Check that the store is empty.' },
        n4: { button: 'Read (R = 4)', prompt: 'Ask the other copies.' },
      },
    },
    design: {
      caption: 'Choose W and R, as small as you dare. Once blue is confirmed, no read may return orange.',
      given: 'A partition may keep blue from all but your W copies.',
      say: 'Tap the copies that must have blue before the write is confirmed. Then choose how many a read must ask. Five and five is safe, but slow. Take half a minute.',
      cards: { n1: { button: 'Write blue (W = ?)' }, n5: { button: 'Read (R = ?)' } },
    },
    designs: {
      caption: 'The designs are in. A smaller W or R means less waiting.',
      say: 'Each number counts the students who chose that W and R. Ask who feels safe, and do not say who is.',
    },
    attack: {
      caption: 'Now attack another design. Make its read stale: orange, although blue was confirmed.',
      given: 'You move the partition, so you choose which copies the read reaches.',
      say: 'The wall shows an example; your phone has a classmate’s design. If you cannot avoid blue, tap your copies anyway, and work out why.',
      faq: [
        {
          question: 'I have a bot’s design. Why?',
          answer: 'Designs are exchanged among those who made one. Everybody else attacks a bot.',
        },
      ],
    },
    attacks: {
      caption:
        'Which designs are really safe? The reads have run. Where one stayed fresh, the attacker may just have missed.',
      say: 'A cross counts the attacks that got a stale read. A tick means that every attack failed, perhaps by luck. Ask for a rule that separates them.',
    },
    'one-read': {
      caption: 'This attack succeeded. W copies confirmed blue, and then the read reached R others.',
      say: 'This is a student’s attack, or a bot’s if none succeeded. The write and the read share no copy. How large must W and R be so that the two cannot avoid each other?',
    },
    rule: {
      caption: 'If R + W > N, no attack works. A read shares a copy with every write already confirmed.',
      say: 'Six picks among five copies must hit one twice. It does not matter which copies you chose, only how many. W and R are the write quorum and the read quorum.',
    },
    question: {
      given: 'A write needs W copies, and a read R.',
      say: 'Two and four survives every attack. This time the partition stays where it is. In the live class, etcd’s larger side kept working: does that hold here?',
    },
    cost: {
      caption: 'A writes blue. Then B reads.',
      outcome: 'Two copies confirm the write. The read needs four, and fails.',
      say: 'Ask the student at n5 what the phone says, and what its own copy holds.',
      cards: {
        n1: { button: 'Write blue (W = 2)', prompt: 'Two copies must confirm it.' },
        n5: { button: 'Read (R = 4)', prompt: 'Four copies must answer.' },
      },
    },
    result: {
      say: 'This is the CAP theorem again. If one side can write and the other can read, W and R fit side by side into N, so the read can be stale.',
    },
    apply: { cards: slowWrite },
    'not-linearizable': {
      cards: slowWrite,
      caption: 'Blue is not confirmed yet. Until it is, no overlap is promised.',
      outcome: 'One read gets blue, and a later one orange.',
      say: 'These are Ada, Ben and Cleo from “Could one copy have done this?”. Their cluster had R + W > N all along. For linearizability, a reader must also copy the value to W copies before it answers.',
    },
    summary: {
      cards: { n5: { button: 'Read (R = 3)' } },
      takeaway:
        'Overlap alone is not CAP’s consistency. R + W > N only makes reads overlap confirmed writes.',
      say: 'In this run W and R are both three, and n3 is in both sets. The reader takes the newest of the three replies.',
    },
  },
  apply: {
    question:
      'N = 3, W = 3 and R = 1. Two reads arrive during a slow write. Must the history be linearizable?',
    choices: ['Yes, as R + W > N', 'No'],
    explains:
      'The overlap covers only confirmed writes. While a write is under way, one read can find the new value and a later read can miss it.',
  },
};
