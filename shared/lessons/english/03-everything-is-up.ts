import type { LessonWords } from '../../teaching/lesson.ts';

const read = { button: 'Read', prompt: 'Your node is running. Will it serve you?' };

export const everythingIsUp: LessonWords = {
  title: 'Uptime and availability',
  question:
    'Service X is partitioned. In Y, three nodes have crashed. Which completes a larger share of reads at running nodes?',
  choices: ['Service Y', 'Service X', 'Equal shares'],
  headline: 'Y. In X, all five nodes run, but only three serve reads.',
  term: {
    name: 'Availability',
    definition:
      'In the CAP theorem: every request to a running node is carried out. An error reply does not count.',
  },
  runs: { main: 'Service X', partitioned: 'Service Y, same partition', crashed: 'Service Y, three crashes' },
  decides:
    'The share of reads at running nodes that succeeded: three of five in service X, two of two in service Y.',
  explains:
    'Every node of X was up and replied promptly, but the two on the minority side could only reply with an error. Y had lost most of its nodes, yet each survivor did what it was asked. Uptime counts running machines; availability asks whether they carry out requests.',
  hint: 'Have a student in A read out the reply, and ask whether they were served. Some texts define availability as “every request gets a response”. Ask what a server that rejects everything would score.',
  interview: 'All nodes of a service ran for the whole month. Was it available?',
  answer:
    'Uptime does not tell you. A running node can still reject requests, for example when a partition cuts it off from a quorum. Measure the share of requests that succeed.',
  slides: {
    lobby: {
      say: 'We will compare two services on a bad day, and work out what it means for a service to be available.',
    },
    quorum: {
      caption: 'Service X needs three of its five nodes for every request.',
      outcome: 'Three confirm grey, so the write succeeds.',
      say: 'You are service X, which is Cassandra with quorum reads and writes. First we store a value.',
      cards: { n4: { button: 'Write grey', prompt: 'Store a value for everyone to read later.' } },
    },
    'service-y': {
      caption: 'Service Y needs only one node for a request. Three of its five nodes have crashed.',
      say: 'Y also keeps five copies, but each node answers on its own. Bots run it.',
    },
    question: {
      given: 'A read needs three nodes in X, one in Y.',
      say: 'The picture shows service X and the partition that is about to hit it. We count only requests sent to nodes that are running.',
    },
    majority: {
      caption: 'A partition splits X. Side B reads.',
      outcome: 'Each read reaches three nodes, and succeeds.',
      say: 'Each node counts itself. Users on this side notice nothing.',
      cards: { n4: read, n5: read, n3: read },
    },
    minority: {
      caption: 'n1 and n2 read.',
      outcome: 'They know that three are out of reach, and refuse.',
      say: 'Side B has been silent for half a minute, so they do not even ask it. Ask n1 and n2 to read out their replies. They got a fast response, but did they get what they asked for?',
      cards: { n1: read, n2: read },
      faq: [
        {
          question: 'They have a copy, so why don’t they return it?',
          answer:
            'Side B may have changed the value. A quorum read promises the latest confirmed write, and two nodes cannot keep that promise.',
        },
      ],
    },
    survivors: {
      caption: 'Now service Y, where only two nodes run. Both get a read.',
      outcome: 'Each answers alone, so both reads succeed.',
      say: 'Bots run service Y. Most of it is down, and yet no request to a running node fails.',
    },
    result: {
      say: 'Available does not mean switched on, and it does not mean quick to say no. It means that running nodes do what they are asked.',
      faq: [
        {
          question: 'So is Y the better design?',
          answer:
            'It is more available, but during a partition its nodes can return stale values. X returns an error instead. Which is worse depends on the application.',
        },
      ],
    },
    services: {
      caption: 'Does every running node serve its clients?',
      outcome: 'In Y, yes. In X, only on the side with a majority.',
      say: 'Ask which service looks better on a server dashboard, and which looks better to its users.',
      checks: { available: { label: 'Running nodes that serve reads', yes: 'All', no: 'Only side B' } },
    },
    availability: {
      caption: 'In the same partition, every node of Y answers: Y is available.',
      say: 'So far the two services had different faults. With the same fault, the only difference is the rule. Operators also use the word for the percentage of requests that succeed. That is a different measure.',
    },
    none: {
      caption: 'Each read needs five copies, and reaches only four.',
      outcome: 'Four nodes are up, and all four refuse.',
      say: 'There is no partition here. One crash is enough when every request needs every copy.',
    },
    summary: {
      takeaway: 'A node that runs but refuses requests is not available.',
      faq: [
        {
          question: 'What does “99.9% available” mean, then?',
          answer:
            'It is a service level objective (SLO): a target for the share of requests that succeed over a period. If two of five nodes refuse for 30 seconds, that minute scores 80%, but the hour scores 99.7%. A stale answer counts as a success, so set a target for correctness too.',
        },
      ],
    },
  },
  apply: {
    question:
      'Service Z needs all five copies for every read. One node crashes. How many nodes still serve reads?',
    choices: ['Four', 'Three', 'None'],
    explains:
      'Four nodes are running, but none of them can reach all five copies. They reply with an error, which is a response but not a service.',
  },
};
