import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';
import { CITING_NOTES } from './citing-notes.ts';

const slowWrite = {
  n1: { button: 'Write blue (W = 3)' },
  n2: { button: 'Read (R = 1)' },
  n3: { button: 'Read (R = 1)' },
};

export const quorumsByHand: LessonWords = {
  title: 'Quorums by hand',
  question:
    'W = 2 and R = 4. During a partition, n1 writes blue in group A. Then n5 reads in group B. Which requests succeed?',
  choices: ['Both', 'Only the read', 'Only the write', 'Neither'],
  headline: 'Only the write succeeds.',
  term: {
    name: 'Quorum overlap',
    definition: 'If R + W > N, every read reaches at least one node that stored each confirmed write.',
  },
  runs: { main: 'Five copies', connected: 'Any W and R', small: 'W = 2, R = 2', overlap: 'W = 3, R = 3' },
  decides: 'The write in A, which needed two copies, and the read in B, which reached three and needed four.',
  explains:
    'With R + W > N, there are too few nodes for one side to write and the other to read. But with W = 2, both sides could confirm writes, and then disagree. Preventing that takes a second rule, W > N/2: only one side can have more than half of the nodes.',
  hint: paragraphs(
    'Ask which W and R the class would choose for data that is read far more often than it is written, and what that costs.',
    'A large W and a small R, such as W = 5 and R = 1, make reads cheap. But a write then fails as soon as one node is out of reach.',
  ),
  interview: 'Does R + W > N make a database linearizable?',
  answer:
    'No. It makes every read overlap every confirmed write. While a write is unfinished, one read can return it and a later read can miss it. Readers must also write the value back to a quorum before they answer, and versions must be ordered without relying on clocks.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A database keeps the same value on five nodes. Waiting for all five copies on every write is slow, and fails as soon as one is out of reach. Asking only one copy on a read is fast, but can give you an old value.',
        'The number of copies that a request waits for is called its quorum. How few are enough? You will choose the numbers yourself, and then try to break somebody else’s choice.',
      ),
      say: 'If the class has played the auction, remind it of its two choices there: its own copy, or a majority. Here any number is allowed.',
    },
    copies: {
      caption:
        'Five nodes each keep a copy. A write waits until W copies have it, and a read asks R copies. Here W = 2 and R = 4.',
      explanation:
        'N is the number of copies: here five. n1 sent orange to all the others, but the write was confirmed as soon as two copies had it. The dots count a request’s copies, including the node’s own. A read returns the newest value among its copies.',
      say: 'Point at the dots of each request, and count them with the class.',
      cards: {
        n2: { button: 'Read', prompt: 'Check that the database is empty.' },
        n1: { button: 'Write orange (W = 2)', prompt: 'Store the first value.' },
        n3: { button: 'Read', prompt: 'Check that the database is empty.' },
        n4: { button: 'Read (R = 4)', prompt: 'Ask the other copies.' },
      },
      faq: [
        {
          question: 'How does a read know which value is the newest?',
          answer:
            'Each write also stores a version number, which is not drawn. We assume that a later write gets a higher one.',
          forStudents: true,
        },
      ],
    },
    design: {
      caption:
        'How few copies are enough? You will replace orange with blue, but it might reach only W copies. Choose W and R so that no later read returns orange.',
      given: 'The read may reach any R of the five copies.',
      explanation:
        'A partition can stop blue from spreading, so you can count only on the W copies that confirm it. W = 5 and R = 5 would work, but then every request waits for every node. Look for smaller numbers.',
      say: 'Students tap the copies that must have blue, and then choose R. Allow half a minute.',
      cards: { n1: { button: 'Write blue (W = ?)' }, n5: { button: 'Read (R = ?)' } },
    },
    designs: {
      caption: 'A smaller W or R means less waiting. But is the design still safe?',
      explanation:
        'Your W and R are your design. It is safe if no read can miss a confirmed write. Each further copy adds delay, and is one more node that must be reachable. Next, you will attack somebody else’s design, while somebody attacks yours.',
      say: 'Each number counts the students who chose that W and R. Ask who feels safe, and do not say who is.',
    },
    attack: {
      caption: 'Now attack somebody else’s design. Blue is confirmed. Try to make a read return orange.',
      given: 'A partition decides which R copies the read reaches. Choose them yourself.',
      explanation:
        'The read returns the newest value among the copies that it reaches. If you think that no attack can work, choose any copies.',
      say: 'The wall shows an example. Each phone has a classmate’s design. Attacks earn no marks, because every attack on a safe design fails.',
      faq: [
        {
          question: 'I have a bot’s design. Why?',
          answer: 'Designs are exchanged among those who made one. Everybody else attacks a bot.',
        },
      ],
    },
    attacks: {
      caption:
        'Which designs are really safe? One stale read proves that a design is unsafe. A fresh read proves nothing.',
      explanation:
        'A read is fresh if it returns blue, and stale if it returns orange. After a fresh read, another choice of copies might still have been stale.',
      say: paragraphs(
        'A cross counts the attacks that got a stale read. A tick means that every attack failed, perhaps by luck. Ask for a rule that separates them.',
        'The safe designs are those with R + W > N.',
      ),
    },
    'one-read': {
      caption:
        'Here is an attack that succeeded. W copies confirmed blue, and the read reached R other copies.',
      explanation:
        'Blue has not yet spread beyond the copies that confirmed it, which are its write set. The copies that the read reached are its read set. Here the two sets have no copy in common, so the read could not know that blue existed.',
      say: paragraphs(
        'This is a student’s attack, or a bot’s if none succeeded. Ask how large W and R must be so that the two sets cannot avoid each other.',
        'R + W must be more than N.',
      ),
    },
    rule: {
      caption: 'If R + W > N, no attack works. Every read then shares a copy with every confirmed write.',
      explanation:
        'The table shows what the best possible attack gets from each write quorum W and read quorum R. Suppose that W = 2 and R = 4. The write leaves out only three copies, so a read that asks four must reach at least one that has blue.',
      say: 'Let the class find the diagonal in the table.',
      faq: [
        {
          question: 'Does this rule hold in every database?',
          answer:
            'Only if reads and writes use the same N copies. Some databases let another node store a write when one of the N is out of reach. This is called a sloppy quorum, and a read can then miss the write.',
          forStudents: true,
        },
      ],
    },
    question: {
      given: 'A write needs W copies, and a read needs R.',
      explanation:
        'No read can miss a confirmed write, because 2 + 4 is more than 5. A request that cannot reach its quorum gets an error.',
      say: CITING_NOTES.largerSideWorked.text,
    },
    cost: {
      caption: 'n1 writes blue in group A. Then n5 reads in group B.',
      outcome: 'Two copies confirm the write. The read needs four, reaches three, and is refused.',
      explanation:
        'The three copies of group B still hold orange. n5’s read is refused instead of returning that stale value.',
      say: 'Ask the student at n5 what the phone says, and what its own copy holds.',
      cards: {
        n1: { button: 'Write blue (W = 2)', prompt: 'Two copies must confirm it.' },
        n5: { button: 'Read (R = 4)', prompt: 'Four copies must answer.' },
      },
    },
    result: {
      reason:
        'Group A has the two copies that a write needs. Group B has only three of the four that a read needs.',
      say: 'Ask which theorem this is. It is the CAP theorem. If one side could write and the other could read, W and R would fit side by side into N, and the read could be stale.',
    },
    apply: {
      given: 'Each node uses a new value as soon as it arrives.',
      explanation:
        'A single copy changes from orange to blue at one moment, and never goes back. Here, blue may reach the three nodes at different times.',
      cards: slowWrite,
    },
    'not-linearizable': {
      explanation:
        'The link to n3 is slow, so n2 already has blue while n3 still has orange. For a single copy, n3’s answer is impossible, because the copy cannot go back from blue to orange. This database has R + W > N, and is still not linearizable.',
      cards: slowWrite,
      caption:
        'Blue is not confirmed yet when the two reads arrive. Until it is, R + W > N does not promise that a read sees blue.',
      outcome: 'One read gets blue, and a later read gets orange.',
      say: CITING_NOTES.adaBenAndCleo.text,
      faq: [
        {
          question: 'How can a database avoid this?',
          answer:
            'Before a read answers, it writes the newest value back to W copies. Every later read then overlaps those copies, and cannot return an older value. etcd takes another way: no read returns a value until its leader has committed it.',
          forStudents: true,
        },
      ],
    },
    summary: {
      explanation:
        'W = 3 and R = 3 satisfies both rules, and here n3 is in both sets. A smaller W favours writes, and a smaller R favours reads. The price is that some requests fail during a partition. And during a write, reads can still go from new back to old.',
      cards: { n5: { button: 'Read (R = 3)' } },
      takeaway:
        'With R + W > N, every read overlaps every confirmed write. With W > N/2, at most one side of a partition can confirm writes.',
    },
  },
  apply: {
    question:
      'N = 3, W = 3 and R = 1. Two reads arrive during a slow write. Is the database sure to answer as a single copy would?',
    choices: ['Yes, as R + W > N', 'No'],
    explains:
      'The overlap covers only confirmed writes. While a write is under way, one read can find the new value and a later read can miss it.',
  },
};
