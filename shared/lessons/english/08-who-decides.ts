import type { LessonWords } from '../../teaching/lesson.ts';

export const whoDecides: LessonWords = {
  title: 'Ordering writes without timestamps',
  question: 'A writes blue, then gold. Later, B writes green. After healing, what does a read return?',
  choices: ['Gold and green', 'Only gold', 'Only green', 'All three'],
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
    red: {
      caption: 'No timestamps: each value counts the writes it has seen.',
      outcome: 'Red has seen one write by n1: itself.',
      say: 'Any node accepts writes. A write copies the counters that its node knows, and adds one to its own. It replaces only the values that it has seen. The row of counters is called a vector clock.',
      cards: { n1: { button: 'Write red', prompt: 'Store the first value.' } },
    },
    question: {
      given: 'Writes replace only what they saw.',
      say: 'Nodes on the same side still hear each other. For each write, ask which values its node had seen.',
    },
    blue: {
      caption: 'During a partition, n1 writes blue: its second write.',
      outcome: 'Blue has seen red, and replaces it in A.',
      say: 'n1’s counter goes from one to two. Every counter of blue is at least as high as red’s.',
      cards: { n1: { button: 'Write blue', prompt: 'You can see red. Replace it.' } },
    },
    gold: {
      caption: 'n2 writes gold.',
      outcome: 'Gold has seen both of n1’s writes, so it replaces blue.',
      say: 'This is no conflict. The second writer knew about the first.',
      cards: { n2: { button: 'Write gold', prompt: 'You can see blue. Replace it.' } },
    },
    green: {
      caption: 'In B, n3 writes green.',
      outcome: 'Green has seen red, but neither blue nor gold.',
      say: 'Green is the latest write by the clock on the wall, but it knows nothing of what happened in A.',
      cards: { n3: { button: 'Write green', prompt: 'You can still see red. Replace it.' } },
    },
    heal: {
      caption: 'The partition heals, and gold and green cross.',
      outcome: 'Each is ahead on some counter, so both stay.',
      say: 'Compare the two rows column by column. A highlighted cell is a write that the other version has not seen.',
      faq: [
        {
          question: 'Green came seconds later. Why is it called concurrent?',
          answer: 'Concurrent means that neither write knew of the other. It does not mean at the same time.',
        },
      ],
    },
    read: {
      caption: 'n3 reads the colour.',
      outcome: 'It gets both values, called siblings, and has to choose.',
      say: 'Ask the student at n3 which one they would show to a user.',
      cards: { n3: { button: 'Read', prompt: 'The network is back. What colour is it?' } },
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
    'vector-clock': {
      caption: 'If each version is ahead on some counter, neither saw the other: they are concurrent.',
      say: 'Compare counter by counter. A version replaces another only if it is behind on none.',
    },
    choose: {
      caption: 'The counters cannot say which value is right. The application has to decide.',
      say: 'The application can apply a rule, merge the values or ask the user. Ask the class what they would do for a colour, and what for a shopping list.',
    },
    resolve: {
      caption: 'Having seen both values, n3 writes gold.',
      outcome: 'That write replaces both siblings on every node.',
      say: 'Resolving a conflict is an ordinary write by someone who has seen both sides. It is like a merge commit in Git.',
      cards: { n3: { button: 'Keep gold' } },
    },
    concurrent: {
      caption: 'X and Y meet.',
      outcome: 'X is ahead on n1, and Y on n2, so both stay.',
      say: 'X has the higher total, but totals mean nothing.',
    },
    summary: { takeaway: 'Writes that have not seen each other are both kept.' },
  },
  apply: {
    question:
      'Version X’s clock counts n1: 3, n2: 1. Version Y’s counts n1: 1, n2: 2. What does the database keep?',
    choices: ['Only X', 'Only Y', 'Both X and Y'],
    explains:
      'X has seen more writes from n1, and Y has seen more from n2. Neither clock includes the other, so the versions are concurrent.',
  },
};
