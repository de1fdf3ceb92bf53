import type { LessonWords } from '../../teaching/lesson.ts';

const options = { w1: 'W = 1, R = 5', w2: 'W = 2, R = 2', w3: 'W = 3, R = 3', w5: 'W = 5, R = 1' };

export const quorumsByHand: LessonWords = {
  title: 'Quorums by hand',
  question:
    'The partition keeps moving. One read reaches n1 and n2; the next, n2 and n3. What do they return?',
  choices: ['Red, then red', 'Green, then green', 'Green, then red'],
  headline: 'Green, then red: the value goes back in time.',
  term: {
    name: 'Quorum overlap: R + W > N',
    definition:
      'With N fixed copies, every read shares a copy with every write that was confirmed before it began.',
  },
  runs: {
    main: 'Three copies, W = 2, R = 2',
    'w1-attack': options.w1,
    'w2-attack': options.w2,
    'w3-attack': options.w3,
    'w5-attack': options.w5,
    'w1-split': `${options.w1}, partitioned`,
    'w2-split': `${options.w2}, partitioned`,
    'w3-split': `${options.w3}, partitioned`,
    'w5-split': `${options.w5}, partitioned`,
  },
  decides: 'The two reads after the unfinished write: green at n2, and then red at n3.',
  explains:
    'R + W > N only covers writes that reached W copies. Green reached one. The first read happened to include that copy, and the second did not. One copy cannot return to red without a new write, so this is not linearizable.',
  hint: 'Do not give the rule away: let the class find the diagonal in the table of attacks. An attack that fails against a safe design is the point, so attacks earn no marks.',
  interview: 'Does R + W > N make a store linearizable?',
  answer:
    'No. It makes every read overlap every confirmed write. While a write is unfinished, one read can return it and a later read can miss it. Readers must also write the value back to a quorum before they answer, and versions must be ordered without relying on clocks.',
  slides: {
    lobby: {
      say: 'Waiting for every copy is slow, and fails if one is missing. You will decide how few are enough, and a classmate will try to prove you wrong.',
    },
    copies: {
      caption: 'Five copies (N = 5). A write waits for W of them. A read returns the newest of R replies.',
      say: 'There is no leader. Here the writer waits for two copies. On a healthy network, the others get the value anyway. Values carry versions, so a reader can tell which is newest.',
    },
    design: {
      caption: 'Choose W and R, as small as you dare. Once green is confirmed, no read may return red.',
      given: 'A partition may keep green from all but your W copies.',
      say: 'Tap the copies that must have green before the write is confirmed. Then choose how many a read must ask. Five and five is safe, but slow. Take half a minute.',
    },
    designs: {
      caption: 'The designs are in. A smaller W or R means less waiting.',
      say: 'Each number counts the students who chose that W and R. Ask who feels safe, and do not say who is.',
    },
    attack: {
      caption: 'Now attack another design. Make its read stale: red, although green was confirmed.',
      given: 'You move the partition, so you choose which copies the read reaches.',
      say: 'The wall shows an example; your phone has a classmate’s design. If you cannot avoid green, tap your copies anyway, and work out why.',
      faq: [
        {
          question: 'I have a bot’s design. Why?',
          answer: 'Designs are exchanged among those who made one. Everybody else attacks a bot.',
        },
      ],
    },
    attacks: {
      caption:
        'The reads have run. Where a read stayed fresh, is the design safe, or did the attacker just miss?',
      say: 'A red cell counts the attacks that got a stale read. In a green cell, every attack failed, perhaps by luck. Ask for a rule that separates them.',
    },
    'one-write': {
      caption: 'A successful attack, step 1: W copies confirm green. The partition keeps it from the rest.',
      say: 'This is a student’s attack, or a bot’s if none succeeded. The writer has been told OK.',
    },
    'one-read': {
      caption: 'Step 2: the read reaches R other copies. None of them has green.',
      say: 'The write set and the read set share no copy. How large must they be so that they cannot avoid each other?',
    },
    rule: {
      caption: 'The best attack on every design. If R + W > N, the read and the write must share a copy.',
      say: 'Six picks among five copies must hit one twice. It does not matter which copies you chose, only how many. W and R are the write quorum and the read quorum.',
    },
    sizes: {
      caption: 'Which design survives every attack, and still lets group A write and read?',
      given: 'Group A has three of the five copies.',
      options,
      checks: {
        fresh: { label: 'Attacked read', yes: 'Fresh', no: 'Stale' },
        write: { label: 'Write in A', yes: 'OK', no: 'Error' },
        read: { label: 'Read in A', yes: 'OK', no: 'Error' },
      },
      say: 'This one is marked. The partition now stays, and a request that cannot reach enough copies ends in an error.',
    },
    majorities: {
      caption: 'Only a majority for both reads and writes passes all three tests.',
      say: 'Making one kind of request cheap makes the other fragile. Then ask what three and three does for group B.',
    },
    cost: {
      caption: 'The price: a client in group B tries to read.',
      outcome: 'Two copies are too few. B is unavailable.',
      say: 'This is the CAP theorem again. If A can write and B can read, W and R fit side by side into N, so the read can be stale.',
    },
    red: {
      caption: 'Is overlap enough to act as one copy? Try N = 3, with W = R = 2.',
      say: 'Linearizable means that a single copy could have given the same answers at the same times. Two plus two is more than three, so the quorums overlap. A writer first asks two copies for the latest version; that round is not drawn. This simple store tries every copy in turn, and then counts the replies.',
      cards: { n1: { button: 'Write red', prompt: 'Store the first value.' } },
    },
    green: {
      caption: 'n1’s client writes green. Halfway, a partition isolates n1.',
      outcome: 'One copy is too few to confirm it, but n1 keeps green.',
      say: 'The writer gets an error, and nothing undoes the write. A write that is merely slow looks the same to readers.',
      cards: { n1: { button: 'Write green', prompt: 'Two copies must confirm it.' } },
    },
    question: {
      given: 'A read returns the newest value it finds. Nothing is resent or repaired.',
      say: 'The partition will move, so that each read reaches two copies. The second begins after the first has ended.',
    },
    first: {
      caption: 'The partition moves. A read reaches n1 and n2.',
      outcome: 'Green is newer, so the read returns green.',
      say: 'The reader cannot tell that green was never confirmed: n3 might have it too.',
      cards: { n2: { button: 'Read', prompt: 'Two copies must answer.' } },
    },
    second: {
      caption: 'The partition moves back. A read reaches n2 and n3.',
      outcome: 'Both hold red, so the read returns red.',
      say: 'This read had a full quorum as well.',
      cards: { n3: { button: 'Read', prompt: 'Two copies must answer.' } },
    },
    backwards: {
      caption: 'Could one copy have done this?',
      outcome: 'No: nobody wrote red again. It is not linearizable.',
      say: 'An unconfirmed write may take effect or not. But once a read has returned it, it has taken effect.',
    },
    quorum: {
      caption: 'It promises nothing about a write that has not reached W copies.',
      say: 'The rule that you found is true, and it is weaker than linearizability.',
    },
    'write-back': {
      caption: 'This reader copies green to n2 before it answers.',
      outcome: 'Green is on a quorum, so no later read can miss it.',
      say: 'This is the write-back step of the ABD algorithm. The run is Cassandra’s, which calls it blocking read repair.',
      faq: [
        {
          question: 'So is Cassandra linearizable?',
          answer: 'Not with ordinary writes: it orders them by clocks, which can be wrong.',
        },
      ],
    },
    summary: {
      takeaway:
        'R + W > N makes reads meet confirmed writes. It costs availability, and is not yet linearizability.',
    },
  },
  apply: {
    question:
      'A read finds green and red. n3 may restart any moment. What stops later reads from going back?',
    choices: ['Copy green to n2, then answer', 'Answer, then copy green to n2', 'Wait a second, then answer'],
    explains:
      'Once green is on two copies, every later read meets it. If the reader answers first, another read can slip in before the copy arrives. Waiting copies nothing.',
  },
};
