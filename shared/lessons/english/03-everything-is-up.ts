import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const read = { button: 'Read', prompt: 'Your node is running. Will it serve you?' };

export const everythingIsUp: LessonWords = {
  title: 'Uptime and availability',
  question:
    'Service X is partitioned. In service Y, three nodes have crashed. Which service completes a larger share of the reads at its running nodes?',
  choices: ['Service Y', 'Service X', 'Equal shares'],
  headline: 'Service Y completes all its reads, and X only three of five.',
  term: {
    name: 'Availability',
    definition:
      'In the CAP theorem: every request to a running node is carried out. An error reply does not count.',
  },
  runs: { main: 'Service X', partitioned: 'Service Y, same partition', crashed: 'Service Y, three crashes' },
  decides:
    'The share of reads at running nodes that succeeded: three of five in service X, two of two in service Y.',
  explains:
    'The picture shows service X. Every node of X was running and replied promptly, but the two in group A could only reply with an error. Y had lost most of its nodes, yet each survivor did what it was asked. Uptime measures whether machines are running. Availability asks whether the running ones carry out requests.',
  hint: 'Have a student in A read out the reply, and ask whether they were served. Some texts define availability as “every request gets a response”. Ask what a server that refuses everything would score.',
  interview: 'All nodes of a service ran for the whole month. Was it available?',
  answer:
    'Uptime does not tell you. A running node can still refuse requests, for example when a partition cuts it off from a quorum. Measure the share of requests that succeed.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'When all nodes of a service are running, a dashboard shows green, and we say that the service is up. But does that mean that users are served?',
        'You will compare two services on a bad day, and count whom each of them serves.',
      ),
    },
    quorum: {
      caption: 'Service X needs three of its five nodes for every request. n4 writes grey.',
      outcome: 'The write succeeds as soon as three nodes have grey. The others get it too.',
      explanation:
        'Service X keeps N = 5 copies of a colour, and its quorum is three: a write waits for W = 3 copies, and a read asks R = 3. The dots on the request count the copies, and the upright line marks the quorum.',
      say: 'The students are service X, which is Cassandra with quorum reads and writes.',
      cards: { n4: { button: 'Write grey', prompt: 'Store a value for everyone to read later.' } },
    },
    'service-y': {
      caption: 'Service Y needs only one node for a request. Three of its five nodes have crashed.',
      explanation:
        'Service Y also keeps five copies, but each node answers alone, from its own copy. The crossed-out nodes have crashed, and do nothing at all.',
      say: 'Bots run service Y.',
    },
    question: {
      given: 'A read needs three nodes in X, and one node in Y.',
      explanation:
        'The picture shows service X. None of its nodes crashes, but the link between group A and group B is about to fail. Then every running node of each service gets one read. Crashed nodes get none, and do not count.',
    },
    majority: {
      caption: 'The partition splits service X. The three nodes in group B read.',
      outcome: 'Each read reaches three nodes, and succeeds.',
      explanation:
        'The zigzag is the partition. Each node in group B counts itself and its two neighbours, which makes a quorum. Users on this side notice nothing.',
      cards: { n4: read, n5: read, n3: read },
    },
    minority: {
      caption: 'Now n1 and n2 read, in group A.',
      outcome: 'They can reach only two copies, so both refuse.',
      explanation:
        'The partition has lasted for half a minute, so n1 and n2 do not even ask group B. They reply at once that there is no quorum. That is a fast response, but the users did not get what they asked for.',
      say: 'Have n1 and n2 read out their replies.',
      cards: { n1: read, n2: read },
      faq: [
        {
          question: 'They have a copy, so why don’t they return it?',
          answer:
            'Group B may have changed the value. A quorum read must reach a node that received the latest confirmed write, and these two may both have missed it.',
          forStudents: true,
        },
      ],
    },
    survivors: {
      caption: 'In service Y, only two nodes are running. Each gets a read.',
      outcome: 'Each answers alone, so both reads succeed.',
      explanation:
        'Most of service Y is down, and yet every request to a running node is served. Each percentage is the share of a node’s requests that succeeded.',
    },
    result: {
      reason: 'All five nodes of X are running, but two of them can only reply with errors.',
      say: 'Available does not mean switched on, and it does not mean quick to say no.',
      faq: [
        {
          question: 'So is Y the better design?',
          answer:
            'It is more available, but during a partition its nodes can return old values. X returns an error instead. Which is worse depends on the application.',
          forStudents: true,
        },
      ],
    },
    services: {
      caption: 'Does every running node serve its clients?',
      outcome: 'In Y, yes. In X, only on the side that has a quorum.',
      explanation:
        'On a dashboard of running servers, X looks perfect, and Y with three crashes looks terrible. But Y serves every user who reaches a running node, and X does not.',
      say: 'Ask which service looks better on a server dashboard, and which looks better to its users.',
      checks: { available: { label: 'Running nodes that serve reads', yes: 'All', no: 'Only group B' } },
    },
    availability: {
      caption:
        'In the same partition as X, every node of Y still answers. But n1 and n2 miss a write, and answer with the old value.',
      explanation: paragraphs(
        'So far, the two services had different faults. Here Y meets X’s partition, n4 writes blue, and then every node reads. All five reads succeed, so Y is available. The difference lies in how many nodes a read needs, not in the fault.',
        'The price is that n1 and n2 return grey, which blue has replaced. X refuses those two reads to avoid just such a stale answer.',
      ),
    },
    none: {
      caption: 'Each read needs five copies, and reaches only four.',
      outcome: 'Four nodes are running, and all four refuse.',
      explanation:
        'There is no partition here. When every request needs every copy, one crash is enough to stop the whole service. The more nodes a request needs, the more faults can make it fail.',
    },
    apply: {
      explanation:
        'Service Z is stricter than X: its quorum is all five copies. The network works, and each of the four running nodes gets a read.',
    },
    summary: {
      takeaway:
        'A node that runs but refuses requests is not available. The most available design answers alone, and its answers can be out of date.',
      explanation:
        'The picture shows service X once more. To judge a service, count the requests that succeed, not the machines that run. An error is a response, but it does not serve the user.',
      faq: [
        {
          question: 'What does “99.9% available” mean, then?',
          answer:
            'It is a service level objective (SLO): a target for the share of requests that succeed over a period. If two of five nodes refuse for 30 seconds, that minute scores 80%, but the hour scores 99.7%. A stale answer counts as a success, so set a target for correctness too.',
          forStudents: true,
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
