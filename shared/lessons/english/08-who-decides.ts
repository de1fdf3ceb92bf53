import type { LessonWords } from '../../teaching/lesson.ts';

export const whoDecides: LessonWords = {
  title: 'Ordering writes without timestamps',
  question:
    'During a partition, A writes blue and then gold. Later, B writes green. After the partition heals, what does a read return?',
  choices: ['Gold and green', 'Only gold', 'Only green', 'Blue, gold and green'],
  headline: 'Gold and green: neither write had seen the other.',
  term: {
    name: 'Vector clock',
    definition:
      'One counter per node, recording which writes a version has seen. It detects conflicts, but cannot resolve them.',
  },
  runs: { main: 'Vector clocks', resolved: 'Resolving the conflict' },
  decides: 'The read after the partition healed, which returned two values: gold and green.',
  explains:
    'Gold was written after seeing blue, so it replaced blue. Gold and green were written without seeing each other, which makes them concurrent. The database keeps both as siblings until the application chooses or merges.',
  hint: 'Ask why blue is gone while gold and green both remain. Then ask who should be allowed to choose between them: the database, the application or the user.',
  interview: 'What does a vector clock tell you that a timestamp does not?',
  answer:
    'Whether one write had seen the other, or the two were concurrent. That detects a conflict, but does not say which value is right.',
  slides: {
    lobby: {
      say: 'Timestamps always name a winner, even when two people knew nothing of each other. This database tracks who knew what instead.',
    },
    cluster: {
      caption:
        'Any node accepts writes, and there are no timestamps. A write replaces only the values its node has already seen.',
      say: 'Writes are copied to the other nodes in the background. A value stays until something replaces it.',
    },
    red: {
      caption:
        'n3 writes red. Each value carries a vector clock, which counts the writes it has seen from each node.',
      say: 'Red’s clock says one write from n3. Every later write copies the counters that its node knows, and adds one to its own.',
      cards: { n3: { button: 'Write red', prompt: 'Store the first value.' } },
    },
    question: {
      say: 'Nodes on the same side still hear each other. For each write, ask which values its node had seen.',
    },
    blue: {
      caption: 'A network partition separates A from B. n1 writes blue.',
      outcome: 'Blue’s clock includes red’s, so blue replaces red in A.',
      say: 'Blue’s clock contains red’s counter, plus one for n1.',
      cards: { n1: { button: 'Write blue', prompt: 'You can see red. Replace it.' } },
    },
    gold: {
      caption: 'n2 writes gold.',
      outcome: 'Its clock includes everything in blue’s, so gold replaces blue.',
      say: 'This is no conflict. The second writer knew about the first.',
      cards: { n2: { button: 'Write gold', prompt: 'You can see blue. Replace it.' } },
    },
    green: {
      caption: 'In B, n4 writes green.',
      outcome: 'Its clock includes red’s, but not the writes by n1 and n2.',
      say: 'Green is the latest write by the clock on the wall, but it knows nothing of what happened in A.',
      cards: { n4: { button: 'Write green', prompt: 'You can still see red. Replace it.' } },
    },
    heal: {
      caption: 'The partition heals, and the nodes compare vector clocks.',
      outcome: 'Each is ahead somewhere: gold and green are concurrent.',
      say: 'Compare the two rows column by column. A highlighted cell is a write that the other version has not seen.',
      faq: [
        {
          question: 'Green came seconds later. Why is it called concurrent?',
          answer: 'Concurrent means that neither write knew of the other. It does not mean at the same time.',
        },
      ],
    },
    read: {
      caption: 'n5 reads the colour.',
      outcome: 'It gets both values, called siblings, and has to choose.',
      say: 'Ask the student at n5 which one they would show to a user.',
      cards: { n5: { button: 'Read', prompt: 'The network is back. What colour is it?' } },
    },
    result: {
      say: 'Nothing was discarded without someone having seen it. In exchange, the application has to cope with more than one answer.',
      faq: [
        {
          question: 'Gold has seen more writes. Why doesn’t it win?',
          answer:
            'The total means nothing. A version replaces another only if every one of its counters is at least as high.',
        },
      ],
    },
    choose: {
      caption:
        'Vector clocks found the conflict, but cannot say which value is right. The application has to decide.',
      say: 'The application can apply a rule, merge the values or ask the user. Ask the class what they would do for a colour, and what for a shopping list.',
    },
    resolve: {
      caption: 'Having seen both values, n5 chooses gold and writes it.',
      outcome: 'That write replaces both siblings on every node.',
      say: 'Resolving a conflict is an ordinary write by someone who has seen both sides. It is like a merge commit in Git.',
      cards: { n5: { button: 'Keep gold' } },
    },
  },
  apply: {
    question:
      'Version X’s clock counts n1: 3, n2: 1. Version Y’s counts n1: 1, n2: 2. What does the database keep?',
    choices: ['Only X', 'Only Y', 'Both X and Y'],
    explains:
      'X has seen more writes from n1, and Y has seen more from n2. Neither clock includes the other, so the versions are concurrent.',
  },
};
