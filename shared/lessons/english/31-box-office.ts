import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const boxOffice: LessonWords = {
  title: 'Box office: you are the node',
  question: 'During a partition, which rule never refuses a free seat, and also never sells a seat twice?',
  choices: ['Sell with a majority', 'Sell unless a node objects', 'Both', 'Neither'],
  headline: 'Neither rule can do both.',
  term: {
    name: 'CAP theorem',
    definition: 'During a partition, no system can guarantee both consistency and availability.',
  },
  labels: { atm: 'ATM', bank: 'Bank' },
  runs: {
    main: 'Your decisions',
    consistency: 'Bots that refuse',
    availability: 'Bots that sell',
    patience: 'Bots that wait, then refuse',
  },
  score: { ok: 'Customers answered', fail: 'Customers refused', damage: 'Seats sold twice' },
  decides:
    'Two runs by bots with the same customers. Those that need a majority refused free seats; those that sell unless a node objects sold seats twice.',
  explains:
    'A node that hears nothing cannot tell whether the seat is free or has just been sold on the other side. If it refuses, the seat map stays consistent, but customers go without a seat. If it sells, the service stays available, but a seat may be sold twice. The silence is the same in both cases, so no rule escapes that choice. This is the CAP theorem, named after consistency, availability and partitions.',
  hint: 'Neither selling nor refusing is a mistake: ask which cost a cinema, an airline and a bank would rather pay. A team that sold on both sides and had no double sale was lucky, unless it had divided the seats.',
  interview: 'Your booking service loses contact with half of its replicas. Should it keep selling?',
  answer:
    'That depends on what a conflict costs. If a double sale is unacceptable, sell only with a majority and accept the outage elsewhere. If it can be compensated, keep selling, detect conflicts after the partition and resolve them by one deterministic rule.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Five box offices sell seats for the same hall. Each is a node with its own copy of the seat map, and they keep in touch over a network. The first customer to ask for a seat should get it, and no seat should be sold twice.',
        'You are one of the nodes, and the five of you are a team. You will serve customers on three evenings, knowing only what the other nodes tell you. What do you do when they do not answer?',
      ),
      say: 'The rule is that of the live class: the first to claim a seat keeps it. Teams are evened out when you start, and each phone shows its own.',
    },
    practice: {
      caption:
        'Practice: serve your first customer. Your node asks the other four about the seat, and then you decide.',
      explanation:
        'Before a sale, a node asks the others to hold the seat for its customer. Each replies that the seat is free, already sold, or held for somebody else. Here the network works, so all four reply. A customer counts as answered if you sell the seat, or know that it is taken and say so.',
      say: 'If a student presses nothing in time, the node decides. From the next step on, allow no talking, and no looking at other phones.',
    },
    'round-1': {
      caption:
        'Round 1: a free concert. Selling a seat, or rightly saying that it is taken, earns 2 points. Selling a seat twice costs 1.',
      explanation:
        'Each node has four customers. A customer who is refused earns nothing. If you wait, your node asks the others again three seconds later, at most twice. Tonight a double sale costs only an apology.',
      say: 'Do not tell the class what the network is doing.',
      faq: [
        {
          question: 'Why don’t some nodes answer?',
          answer: 'A node can’t know. They may be slow, crashed, or cut off and still selling.',
          forStudents: true,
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
      caption: 'There was a network partition: n1 and n2 could not reach the other three.',
      explanation:
        'In a partition, all nodes keep running, but no message crosses between the two sides. Customers on both sides wanted some of the same seats. A node that sold without hearing from everybody risked a double sale. A node that refused risked leaving a free seat unsold.',
      say: 'The picture follows one seat. Each phone shows its own team’s result and moves.',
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
      explanation:
        'This is the hall after your team’s sales. A red seat has two ticket holders. An amber seat stays empty, although somebody wanted it. Tonight a sale earns 2 points, and a double sale costs only 1, so selling was the better bet.',
      say: 'Ask which team has the most points, and what its n1 and n2 did.',
    },
    'moment-1': {
      caption: 'Here is one decision again. Would you decide differently?',
      explanation:
        'Compare what the node saw with what was really going on. The node saw only that some others were silent. It would have seen exactly the same whether or not they were selling that seat.',
      say: 'Cover the right half. Ask whether anybody can tell, from the phone alone, if this seat is being sold on the other side.',
    },
    heal: {
      caption:
        'The partition heals: the network works again. If a seat was sold twice, the nodes must agree on who keeps it.',
      explanation:
        'When the nodes compare their seat maps, they find any double sale, and one customer loses a ticket. Each node chooses for its own copy, so the copies agree only if all choose in the same way. That needs a common rule. The bots’ rule is that the first sale stands, and a fixed order settles a tie. From now on, all nodes follow it automatically.',
      say: 'If a team picks different customers, its phones ask again. After five tries, the first sale stands.',
    },
    rule: {
      caption: 'Next is a gala, where a double sale costs 20 points. When should your team’s nodes sell?',
      given:
        'Each answered customer earns 2 points. Refusing a customer earns none. A silent node does not object.',
      options: {
        majority: 'If a majority agrees',
        unopposed: 'Unless a node objects',
        unanimous: 'If all five agree',
      },
      explanation:
        'This time, all five nodes will follow one rule. A majority is more than half: three of the five, counting the seller. A node objects if it replies that the seat is sold or held, so a silent node does not object. Choose with another partition in mind.',
      say: 'Give teams two minutes to talk. The rule with the most votes in a team binds all five of its nodes. A tie goes to the rule that is listed first.',
    },
    'round-2': {
      caption: 'Round 2: the gala. Every node follows its team’s rule.',
      explanation:
        'You have only one button this time, because a rule applies even when it hurts. Look at who replied, and see what the rule makes of each customer.',
    },
    'debrief-2': {
      label: 'Gala (partition)',
      caption: 'This time, a partition cut off n4 and n5.',
      explanation:
        'Three nodes were on one side, and two on the other. A rule does not give a node any more information. It only settles in advance what the node will do when the others are silent.',
    },
    'seats-2': {
      caption: 'The doors open for the gala.',
      explanation:
        'This is the hall after your team’s rule has had its way. Any red seats were sold twice, and any amber seats stay empty because their customers were refused. Tonight, one red seat costs as much as ten amber ones.',
      say: 'A majority rule never sells twice, and the customers of the smaller side pay for that. A team that needed all five nodes sold nothing at all.',
    },
    'round-3': {
      caption:
        'Round 3: a cinema at rush hour. You decide again: sell, refuse or wait. An answer earns 2 points, and a double sale costs 5.',
      explanation:
        'There is no team rule this time. Once more, you cannot see what the network is doing, and it may not be the same as before.',
      say: 'No talking.',
    },
    'debrief-3': {
      label: 'Cinema (only slow)',
      caption: 'There was no partition this time. Every message arrived, but late.',
      explanation:
        'Every message took a second, and a node gives the others only half a second to reply. At first, that looks exactly like a partition. Nodes that waited got their replies, so they could answer everybody and sell nothing twice. Their customers paid with a few seconds in the queue. If two nodes both sold a seat without waiting, the later sale is cancelled, and is marked “write lost”.',
    },
    standings: {
      caption: 'Here is the final score.',
      explanation:
        'The points add up all three evenings. Luck plays a part, because no node knew which seats the other side wanted. Next, bots will follow fixed rules without a slip, to see whether perfect play could have avoided every loss.',
      say: 'Ask the winners whether they did the same thing in every round.',
    },
    stakes: {
      caption: 'No strategy wins every round. The right one depends on what each mistake costs.',
      explanation:
        'Three teams of bots had the same customers as you. They differ in what a node does when it has no majority: refuse, sell, or wait and ask again. Selling won the free concert. Refusing won the gala, where a double sale cost twenty times as much. Waiting helped only when the network was slow, and a node cannot see in advance which fault it has.',
      say: 'The points leave out the customers’ time.',
    },
    question: {
      explanation:
        'Once more, n1 and n2 are cut off from the other three nodes. A free seat is one that nobody has bought, on either side. For each rule, think of a customer who asks n2 for a seat, and remember that somebody may want the same seat on the other side.',
      say: 'A class that knows the theorem should be able to say why before it votes.',
    },
    refusing: {
      caption: 'These bots sell only if a majority agrees.',
      outcome: 'Ben is refused a free seat. This rule gives up availability.',
      explanation:
        'A service is available if every running node serves its customers. n2 reaches only n1, and two of five is not a majority. Nobody else wanted this seat, but n2 could not know that. In exchange, this rule never sells a seat twice: once three nodes have agreed to one buyer, only two are left for another.',
    },
    selling: {
      caption: 'These bots sell unless a node objects.',
      outcome: 'One seat is sold twice. This rule gives up consistency.',
      explanation:
        'A service is consistent if its nodes together behave like one box office with one seat map. That one box office would tell the second customer that the seat is taken. Here, n1 and n3 each ask the other, hear no objection through the partition, and sell.',
    },
    result: {
      reason: 'A node hears the same silence whether or not the other side has sold the seat.',
      say: 'The class has just played the idea behind the proof of the CAP theorem.',
      faq: [
        {
          question: 'Couldn’t each node get its own block of seats?',
          answer:
            'Yes, and no seat would be sold twice. But a customer who wants a free seat from a block on the other side is still refused, so that gives up availability too.',
          forStudents: true,
        },
        {
          question: 'Our team beat the bots. Does that refute the theorem?',
          answer:
            'No. It still refused somebody, or sold a seat twice. If the two sides had happened to want different seats, selling would have been safe; but no rule can ensure that.',
        },
      ],
    },
    overdraft: {
      caption: 'Ada empties her account at the bank, and then uses the ATM. Later, the link returns.',
      outcome: 'The ATM served her, so it was available. But her account is now overdrawn.',
      explanation:
        'With a single copy of the balance, the withdrawal would have been refused, so the bank has given up consistency. The €100 limit does not prevent that conflict. It only caps its cost, as the cheap apology did at the free concert.',
      say: 'Each further machine that is cut off can add another €100.',
      cards: { atm: { button: 'Withdraw 100' }, bank: { button: 'Pay 300' } },
    },
    apply: {
      explanation:
        'A cash machine, or ATM, is a node too. It has a copy of your balance, but while its link is down, it cannot know what you have spent elsewhere. Compare it with the two kinds of bots.',
    },
    summary: {
      takeaway:
        'During a partition, a system must either refuse customers or risk a conflict. Choose by what each mistake costs.',
      explanation:
        'Silence from another node may mean that it is slow, that it has crashed, or that it is cut off and still selling. No rule can tell these apart. A concert, a gala and a bank therefore choose different rules, and each accepts one kind of loss.',
    },
  },
  apply: {
    question:
      'An ATM loses its link to the bank, but still pays out up to €100. Which promise does it keep for these small withdrawals?',
    choices: ['Consistency', 'Availability', 'Both'],
    explains:
      'The machine serves customers without knowing their balance, so an account can be overdrawn. The limit caps the cost of that conflict; it does not prevent it.',
  },
};
