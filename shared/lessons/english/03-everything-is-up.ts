import type { LessonWords } from '../../teaching/lesson.ts';

const read = { button: 'Read', prompt: 'Your node is running. Will it serve you?' };

export const everythingIsUp: LessonWords = {
  title: 'Uptime and availability',
  question:
    'X (shown) is partitioned. Y has three crashed nodes. Each running node gets one read. Which service completes a larger share?',
  choices: ['Y, where any node answers', 'X, which needs three of five', 'Both complete the same share'],
  headline: 'Y completes all of its reads; X completes only three in five.',
  term: {
    name: 'Availability',
    definition:
      'In the CAP theorem: every request to a running node is carried out. An error reply does not count.',
  },
  runs: { main: 'Service X: needs 3 of 5', crashed: 'Service Y: any node answers' },
  decides:
    'The share of reads at running nodes that succeeded: three of five in service X, two of two in service Y.',
  explains:
    'Every node of X was up and replied promptly, but the two on the minority side could only reply with an error. Y had lost most of its nodes, yet each survivor did what it was asked. Uptime counts running machines; availability counts requests that succeed.',
  hint: 'Have a student in A read out the reply, and ask whether they were served. Some texts define availability as “every request gets a response”. Ask what a server that rejects everything would score.',
  interview: 'All nodes of a service ran for the whole month. Was it available?',
  answer:
    'Uptime does not tell you. A running node can still reject requests, for example when a partition cuts it off from a quorum. Measure the share of requests that succeed.',
  slides: {
    lobby: {
      say: 'We will compare two services on a bad day, and work out what it means for a service to be available.',
    },
    quorum: {
      caption:
        'Service X keeps five copies. Every read and every write needs a quorum: three of the five nodes.',
      say: 'You are service X, which is Cassandra with quorum reads and writes. First we store a value.',
      cards: { n4: { button: 'Write red', prompt: 'Store a value for everyone to read later.' } },
    },
    crashes: {
      caption:
        'Service Y also keeps five copies, but any node answers on its own. Three of its nodes have crashed.',
      say: 'Bots run service Y. Its clients avoid the crashed nodes and use the two that are left.',
    },
    question: {
      say: 'The picture shows service X and the partition that is about to hit it. We count only requests sent to nodes that are running.',
    },
    partition: {
      caption:
        'A network partition splits service X. All five nodes keep running, so its uptime is still 100%.',
      say: 'A dashboard that checks whether each server is running would be all green.',
    },
    majority: {
      caption: 'The three nodes in B read.',
      outcome: 'Together they are a quorum, so all three reads succeed.',
      say: 'Users on this side notice nothing.',
      cards: { n3: read, n4: read, n5: read },
    },
    minority: {
      caption: 'The two nodes in A read.',
      outcome: 'They reply instantly, with an error: two nodes are no quorum.',
      say: 'Ask n1 and n2 to read out their replies. They got a fast response, but did they get what they asked for?',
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
      caption: 'In service Y, the two surviving nodes read.',
      outcome: 'Each answers from its own copy, so both reads succeed.',
      say: 'Most of this service is down, and yet no request fails.',
    },
    services: {
      caption: 'Compare running nodes (uptime) with successful reads (availability).',
      outcome: 'X has the better uptime, and Y the better availability.',
      say: 'Ask which service looks better on a server dashboard, and which looks better to its users.',
      checks: {
        available: { label: 'Running nodes serve their reads', yes: 'All of them', no: 'Not on side A' },
      },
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
  },
  apply: {
    question:
      'A shop’s servers run all day. For six hours, they answer everything with “try again later”. With steady traffic, what is its availability?',
    choices: ['100% available', '25% available', '75% available'],
    explains:
      'An error is a response, but not a service. Requests succeeded for 18 of 24 hours, so availability is 75% while uptime is 100%.',
  },
};
