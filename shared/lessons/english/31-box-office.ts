import type { LessonWords } from '../../teaching/lesson.ts';

const HEAL = 'The partition heals. If a seat was sold twice, each node decides who keeps it.';

export const boxOffice: LessonWords = {
  title: 'Box office: you are the node',
  question:
    'A partition splits the box offices. Which rule never refuses a free seat and never sells a seat twice?',
  choices: [
    'Sell only if a majority agrees',
    'Sell unless a node objects',
    'Both rules do that',
    'Neither rule does that',
  ],
  headline: 'No rule does both. In a partition you refuse customers or risk selling twice.',
  term: {
    name: 'CAP theorem',
    definition: 'During a network partition, a system must give up either consistency or availability.',
  },
  runs: {
    main: 'Your decisions',
    consistency: 'Bots that prefer consistency',
    availability: 'Bots that prefer availability',
  },
  score: { ok: 'Customers served', fail: 'Customers refused', damage: 'Seats sold twice' },
  decides:
    'Two runs by bots with the same customers. Those that need a majority refused free seats; those that sell unless a node objects sold seats twice.',
  explains:
    'A node that hears nothing cannot tell whether the seat is free or has just been sold on the other side. Refusing keeps the data consistent, but turns customers away. Selling keeps the service available, but some seats are sold twice. No rule escapes that choice.',
  hint: 'Neither selling nor refusing is a mistake: ask which cost a cinema, an airline and a bank would rather pay. A cluster that served many customers without a double sale was lucky, since the nodes that sold had no way of knowing.',
  interview: 'Your booking service loses contact with half of its replicas. Should it keep selling?',
  answer:
    'That depends on what a conflict costs. If a double sale is unacceptable, sell only with a majority and accept the outage elsewhere. If it can be compensated, keep selling, detect conflicts after the partition and resolve them by one deterministic rule.',
  slides: {
    lobby: {
      say: 'Today you are the database. Each of you runs one of five box offices for the same concert, and your node does whatever you press.',
    },
    practice: {
      caption:
        'Five box offices sell the same seats. Each asks the others, then decides. Try it: you have a customer.',
      say: 'This one is practice, and the network works. Your phone shows what the other nodes answered. If you press nothing in time, your node decides for you. From the next step on, no talking, and no looking at other phones.',
    },
    'round-1': {
      caption: 'Round 1: on instinct. Serve every customer you can, and avoid selling a seat twice.',
      say: 'A node knows only what reaches it over the network. I won’t tell you what the network is doing.',
      faq: [
        {
          question: 'Why don’t some nodes answer?',
          answer: 'A node can’t know. They may be slow, crashed, or cut off and still selling.',
        },
        {
          question: 'What does waiting do?',
          answer:
            'The node asks again three seconds later, at most twice. That helps if the others are only slow. To the customer, endless waiting is the same as a refusal.',
        },
      ],
    },
    'debrief-1': {
      label: 'Round 1: on instinct',
      caption: 'A network partition had cut n1 and n2 off from the rest.',
      say: 'All five nodes were running, but no message crossed the gap, and customers on both sides wanted the same seats. Waiting helps when a node is only slow; here it just kept customers standing. Your phone lists your own moves.',
      faq: [
        {
          question: 'Two nodes sold that seat. Why is only one named?',
          answer:
            'The wall names the move without which the majority rule would have avoided the double sale. It is a cause, not a fault: the node was serving its customer.',
        },
      ],
    },
    'moment-1': {
      caption: 'Rewind to one decision. Would you have decided differently?',
      say: 'Cover the right half. From the phone alone, can anybody tell whether this seat is being sold on the other side?',
    },
    question: {
      say: 'Perhaps instinct was the problem, and a rule would do better. A free seat is one that nobody has bought, on either side. The next two rounds will test your answer.',
    },
    'heal-1': {
      caption: HEAL,
      say: 'Somebody loses a ticket they paid for. The copies agree again only if every node picks the same customer, so conflict resolution needs a common rule too.',
    },
    agree: {
      caption: 'That was instinct. Now choose one rule: when does a node sell, and when does it refuse?',
      say: 'Take two minutes. Your phone shows your cluster’s number; if you don’t sit together, we agree on a rule as a class. Also agree who keeps a seat that was sold twice. The next step starts the round.',
    },
    'round-2': {
      caption: 'Round 2: follow the rule you chose. Can you serve every customer without a double sale?',
      say: 'No more talking. Stick to your rule, even when it hurts.',
    },
    'debrief-2': {
      label: 'Round 2: with a rule',
      caption: 'This time n4 and n5 were the minority.',
      say: 'Ask a cluster for its rule. A majority rule never sells twice, because two majorities always share a node. Its price is paid by the customers of the smaller side.',
    },
    'moment-2': {
      caption: 'What did the rule cost?',
      say: 'A rule doesn’t give the node any more information. It only settles in advance which risk to take.',
    },
    'heal-2': {
      caption: HEAL,
      say: 'Clusters without a double sale have nothing to repair. That is what they refused customers for.',
    },
    'round-3': {
      caption: 'Round 3: a different fault. Keep your rule, or break it if you must.',
      say: 'The network will fail in another way now. Again, no talking.',
    },
    'debrief-3': {
      label: 'Round 3: no majority',
      caption: 'The network split three ways. No side had a majority.',
      say: 'A majority rule sells nothing here, although every node is running. Ask who gave up their rule, and why.',
    },
    'moment-3': {
      caption: 'Nobody had a majority. Sell or refuse?',
      say: 'Every node was in this position. Whichever button it pressed, it gave something up.',
    },
    'heal-3': {
      caption: HEAL,
      say: 'The more a cluster sold during the partition, the more it has to repair now.',
    },
    'trade-off': {
      caption:
        'Serving more customers means selling more seats twice. Consistency or availability: pick your spot.',
      say: 'The star is what everybody wants: all served, nothing sold twice. The square refuses without a majority; the diamond sells unless a node objects. Find your cluster between them.',
      faq: [
        {
          question: 'Couldn’t each node get its own block of seats?',
          answer:
            'Yes, and no seat would be sold twice. But a customer who wants a free seat from a block on the other side is still refused, so that gives up availability too.',
        },
        {
          question: 'Our cluster beat the bots. Does that refute the theorem?',
          answer:
            'No. It sold seats that nobody happened to want on the other side. With other customers, the same moves sell seats twice.',
        },
      ],
    },
    result: {
      say: 'You have just played the proof of the CAP theorem. A node sees the same silence whether or not the other side has sold the seat, so any rule is wrong in one of the two cases.',
    },
    theorem: {
      caption: 'A node hears the same silence, whether or not the other side has sold the seat.',
      say: 'No rule can tell those two cases apart.',
    },
  },
  apply: {
    question:
      'A cash machine loses its link to the bank, but still pays out up to €100. What has the bank chosen?',
    choices: [
      'Consistency: no account can be overdrawn',
      'Availability, with a limit on the damage',
      'Both, because the amount is small',
    ],
    explains:
      'The machine serves customers without knowing their balance, so an account can be overdrawn. The limit caps the cost of that conflict; it does not prevent it.',
  },
};
