import type { LessonWords } from '../../teaching/lesson.ts';

export const boxOffice: LessonWords = {
  title: 'Box office: you are the node',
  question: 'In a partition, which rule neither refuses a free seat nor sells one twice?',
  choices: ['Sell with a majority', 'Sell unless a node objects', 'Both', 'Neither'],
  headline: 'Neither: if you never refuse, you risk selling twice.',
  term: {
    name: 'CAP theorem',
    definition: 'During a partition, a system must give up consistency or availability.',
  },
  labels: { atm: 'ATM', bank: 'Bank' },
  runs: {
    main: 'Your decisions',
    consistency: 'Bots that refuse',
    availability: 'Bots that sell',
    patience: 'Bots that wait, then refuse',
  },
  score: { ok: 'Customers answered', fail: 'Turned away', damage: 'Seats sold twice' },
  decides:
    'Two runs by bots with the same customers. Those that need a majority refused free seats; those that sell unless a node objects sold seats twice.',
  explains:
    'A node that hears nothing cannot tell whether the seat is free or has just been sold on the other side. Refusing keeps the data consistent, but turns customers away. Selling keeps the service available, but seats may be sold twice. No rule escapes that choice.',
  hint: 'Neither selling nor refusing is a mistake: ask which cost a cinema, an airline and a bank would rather pay. A team that sold on both sides and had no double sale was lucky, unless it had divided the seats.',
  interview: 'Your booking service loses contact with half of its replicas. Should it keep selling?',
  answer:
    'That depends on what a conflict costs. If a double sale is unacceptable, sell only with a majority and accept the outage elsewhere. If it can be compensated, keep selling, detect conflicts after the partition and resolve them by one deterministic rule.',
  slides: {
    lobby: {
      say: 'Today you are the database, and the rule is that of the live class: the first to claim a seat keeps it. Each team runs five box offices that sell the same seats, and your node does whatever you press. Teams are evened out when we start; your phone will show yours.',
    },
    practice: {
      caption:
        'Five box offices, the nodes, sell the same seats. Each asks the others, then decides. Serve your first customer.',
      say: 'This one is practice, and the network works. Your phone shows what the other nodes answered. If you press nothing in time, your node decides for you. From the next step on, no talking, and no looking at other phones.',
    },
    'round-1': {
      caption: 'Round 1: a free concert. Sell a seat, or report it taken: 2 points. A double sale costs 1.',
      say: 'You each have four customers. A customer is answered if you sell the seat, or know that it is taken and say so. Anybody else is turned away and earns nothing. A double sale costs only an apology tonight. I won’t tell you what the network is doing.',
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
      label: 'Concert (partition)',
      caption: 'A network partition: n1 and n2 couldn’t reach the rest.',
      say: 'All five nodes were running, but no message crossed the gap, and customers on both sides wanted the same seats. The picture follows one seat. Your phone shows your own team’s result, and your moves.',
      faq: [
        {
          question: 'Two nodes sold that seat. Why is only one named?',
          answer:
            'The wall names the move without which the majority rule would have avoided the double sale. It is a cause, not a fault: the node was serving its customer.',
        },
      ],
    },
    'seats-1': {
      caption: 'The doors open for the free concert.',
      say: 'A red seat has two ticket holders. An amber one stays empty, although somebody wanted it. Ask which team has the most points, and what its n1 and n2 did. Tonight an apology is cheaper than an empty seat.',
    },
    'moment-1': {
      caption: 'Would you decide differently?',
      say: 'Cover the right half. From the phone alone, can anybody tell whether this seat is being sold on the other side?',
    },
    heal: {
      caption: 'The partition heals. Nodes must agree on one owner per seat.',
      say: 'Somebody loses a ticket. If your team picks different customers, your phones ask again; after five tries the first sale stands. So conflict resolution needs a common rule too. From now on it is automatic.',
    },
    rule: {
      caption: 'Next is a gala, where a double sale costs 20 points. When should your team’s nodes sell?',
      given: 'An answer earns 2 points. Turning a customer away earns none.',
      options: {
        majority: 'If a majority agrees',
        unopposed: 'Unless a node objects',
        unanimous: 'If all five agree',
      },
      say: 'Talk to your team for two minutes, and vote. The rule with the most votes in your team binds all five of its nodes. A tie goes to the rule that is listed first.',
    },
    'round-2': {
      caption: 'Round 2: the gala. Every node follows its team’s rule.',
      say: 'Your phone shows what the rule makes of each customer. You have one button: a rule applies even when it hurts.',
    },
    'debrief-2': {
      label: 'Gala (partition)',
      caption: 'This time a partition cut off n4 and n5.',
      say: 'A rule doesn’t give a node any more information. It only settles in advance which risk to take.',
    },
    'seats-2': {
      caption: 'The doors open for the gala.',
      say: 'A majority rule never sells twice: two majorities share a node, and it agrees to only one buyer for each seat. The customers of the smaller side pay for that. A team that needed all five nodes sold nothing at all.',
    },
    'round-3': {
      caption:
        'Round 3: a cinema at rush hour. Sell, refuse or wait? An answer earns 2 points; a double sale costs 5.',
      say: 'You decide for yourselves again, and the network has a different problem. No talking.',
    },
    'debrief-3': {
      label: 'Cinema (only slow)',
      caption: 'No partition: every message arrived, but late.',
      say: 'Every message took a second, and your node gave the others half a second to answer. On your phone that looked just like a partition. A team that waited could answer everybody and sell nothing twice, and its customers paid with a few seconds in the queue.',
    },
    standings: {
      caption: 'The final score.',
      say: 'Ask the winners whether they did the same thing in every round. Luck plays a part: nobody knew which seats the other side wanted.',
    },
    stakes: {
      caption: 'No strategy wins every round: the right one depends on what each mistake costs the business.',
      say: 'Bots had the same customers. Without a majority, the first refuse, the second sell, and the third ask twice more before they refuse. Selling won the free concert and refusing won the gala, where a double sale cost twenty times as much. Waiting gained points only when the network was slow, and a node cannot see which fault it has. The points leave out the customers’ time.',
    },
    question: {
      say: 'A class that knows the theorem should be able to say why before it votes. Was it bad luck, or bad play? Bots will follow each rule without a slip. A free seat is one that nobody has bought, on either side.',
    },
    refusing: {
      caption: 'These bots sell only if a majority agrees.',
      outcome: 'Ben is refused a free seat: they give up availability.',
      say: 'Availability means that no running node turns a customer away. Nobody else wanted this seat, but n2 could not know that.',
    },
    selling: {
      caption: 'These bots sell unless a node objects.',
      outcome: 'One seat is sold twice: they give up consistency.',
      say: 'Consistency means that the nodes together behave like one box office with one seat map. That one would tell the second customer that the seat is taken.',
    },
    result: {
      say: 'You have just played the idea behind the proof of the CAP theorem. A node sees the same silence whether or not the other side has sold the seat, so any rule is wrong in one of the two cases.',
      faq: [
        {
          question: 'Couldn’t each node get its own block of seats?',
          answer:
            'Yes, and no seat would be sold twice. But a customer who wants a free seat from a block on the other side is still refused, so that gives up availability too.',
        },
        {
          question: 'Our team beat the bots. Does that refute the theorem?',
          answer:
            'No. It still turned somebody away, or sold a seat twice. If the two sides had happened to want different seats, selling would have been safe; but no rule can ensure that.',
        },
      ],
    },
    overdraft: {
      caption: 'Ada empties her account, then uses the ATM. The link returns.',
      outcome: 'She was served, and her account is overdrawn.',
      say: 'The bank has priced its conflicts, as you did at the free concert. Each further machine that is cut off can add another €100.',
      cards: { atm: { button: 'Withdraw 100' }, bank: { button: 'Pay 300' } },
    },
    summary: {
      takeaway: 'In a partition, a system must turn customers away or risk a conflict. Choose by the cost.',
    },
  },
  apply: {
    question: 'An ATM loses its link to the bank, but still pays out up to €100. What does the bank keep?',
    choices: ['Consistency', 'Availability', 'Both, for small sums'],
    explains:
      'The machine serves customers without knowing their balance, so an account can be overdrawn. The limit caps the cost of that conflict; it does not prevent it.',
  },
};
