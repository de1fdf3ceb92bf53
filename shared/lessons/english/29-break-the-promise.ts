import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const check = { button: 'Read', prompt: 'You are a customer. Is the service working?' };

export const breakThePromise: LessonWords = {
  title: 'Measuring availability',
  question:
    'n1 and n2 are cut off for half of one minute. What percentage of that minute’s requests are confirmed?',
  unit: '%',
  headline: 'About 80%: the target is missed, with every node up.',
  term: {
    name: 'Service level objective (SLO)',
    definition: 'A measurable target over a stated period.',
  },
  runs: { main: 'Majority needed', crash: 'Leader crash', available: 'Any node answers' },
  decides: 'The share of all requests in the minute that succeeded.',
  explains:
    'Two of five nodes had no majority for half of the minute. So two fifths of half the requests timed out, which is 20%. Every server was running the whole time: measure successful requests, not uptime. Over a whole hour, the same partition would cost only a third of a per cent.',
  hint: 'Afterwards, let teams plan a fault of at most 30 seconds that brings the share as low as possible, and try the plans in free play. An SLO that is written into a contract, with penalties, is called a service level agreement (SLA).',
  interview: 'How do you know that your system meets its availability target when the network fails?',
  answer:
    'State the target as a share of requests over a period. Then inject the fault on purpose, and measure.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Many services call themselves “highly available”, which means little until it is a number. Here you set one: a share of requests that must succeed in each minute.',
        'Then the network between the service’s nodes breaks for a while. You will work out whether the service still meets its target.',
      ),
    },
    promise: {
      caption: 'Our target: 90% of requests succeed in each minute.',
      outcome: 'So far all do. Even a read has to ask the leader.',
      say: 'This is etcd, so reads need a majority as well as writes. The minute starts now.',
      cards: { n1: check, n2: check, n3: check, n4: check, n5: check },
    },
    healthy: {
      caption: 'Customers pick a node at random. Each tick is a request.',
      outcome: 'For 30 seconds, all are served.',
      say: 'Simulated customers send about 150 requests in the minute. They never retry at another node.',
    },
    question: {
      given: 'Requests need 3 of 5 nodes.',
      say: 'Work out which share of the customers is affected, and for which share of the time. An answer within five points counts as right.',
    },
    writes: {
      caption: 'Halfway through the minute, a partition begins.',
      outcome: 'B carries on. A has no leader, and its requests time out.',
      say: 'The leader is on the larger side, so there is not even an election. Watch the share drop, although all five machines are running.',
      cards: {
        n1: { button: 'Write blue', prompt: 'You are a customer on the small side.' },
        n5: { button: 'Write orange', prompt: 'You are a customer on the large side.' },
      },
    },
    total: {
      caption: 'Now count the whole minute.',
      outcome: 'Two of five nodes time out for half the time: about a fifth.',
      say: 'A write that timed out may still take effect, but its customer was not served. The exact figure depends on which nodes the customers happened to pick.',
      faq: [
        {
          question: 'Why don’t the customers try another node?',
          answer:
            'Often they can, and that helps a lot. But customers who are themselves on the small side of the partition cannot reach the others either.',
        },
      ],
    },
    result: {
      say: 'The same 30 seconds would easily meet a 90% target measured over an hour. A target means nothing without its period.',
      faq: [
        {
          question: 'Isn’t 90% very low?',
          answer:
            'Yes, we chose it to fit one minute. A typical target is 99.9% per month, which allows about 43 minutes of total outage.',
        },
      ],
    },
    crash: {
      caption: 'What if the leader crashes instead?',
      outcome: 'After a quick failover, the other four meet the target.',
      say: 'A load balancer notices a dead node, so we count only requests to the other four. The isolated nodes were still running, and would have passed a simple health check.',
    },
    available: {
      caption: 'What if every node answers by itself in the partition?',
      outcome: 'Every request succeeds, but some reads are stale.',
      say: 'This database never waits for a majority. It meets the availability target by giving up consistency.',
    },
    compare: {
      caption: 'The same partition, two designs.',
      outcome: 'Set a target for correctness as well as for availability.',
      say: 'If you measure only successful requests, the second design looks perfect.',
      checks: {
        target: { label: '90% target', yes: 'Met', no: 'Missed' },
        fresh: { label: 'Stale reads', yes: 'None', no: 'Some' },
      },
    },
    'longer-period': {
      caption: 'The same partition, in a period three times as long.',
      outcome: 'The target is met: an SLO depends on its period.',
      say: 'Two fifths of the requests for a sixth of the time are about 7%. A few more time out just after the heal, while the nodes reconnect.',
    },
    summary: {
      takeaway: 'Operators measure availability as the share of successful requests over a period.',
    },
  },
  apply: {
    question:
      'A 30 s partition stops two of five nodes. Measured over three minutes, do 90% of requests succeed?',
    choices: ['No: about 80%', 'No: about 87%', 'Yes: just over 90%'],
    explains:
      'Two fifths of the requests time out for a sixth of the period, which is about 7%. The same outage can miss or meet a target, depending on the period.',
  },
};
