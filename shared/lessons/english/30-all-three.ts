import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const SYSTEMS = [
  ['main', 'etcd'],
  ['zookeeper', 'ZooKeeper, no sync'],
  ['mongodb', 'MongoDB, local reads'],
  ['redis', 'Redis Cluster'],
  ['one', 'Cassandra, ONE'],
  ['quorum', 'Cassandra, QUORUM'],
  ['single', 'Single copy'],
] as const;
const TESTS = [
  ['sudden', 'sudden partition'],
  ['alone', 'n1 cut off'],
  ['clock', 'wrong clock'],
] as const;

export const allThree: LessonWords = {
  title: 'Real databases in a partition',
  question: 'Which of these stay both available and consistent in every partition?',
  choices: ['One with a leader', 'The single copy', 'None'],
  headline: 'None. A cut-off node that answers, like n2, can be wrong.',
  term: {
    name: 'CAP theorem',
    definition: 'During a network partition, a system cannot guarantee both consistency and availability.',
  },
  runs: Object.fromEntries(
    SYSTEMS.flatMap(([run, system]): [string, string][] => [
      [run, system],
      ...TESTS.map(([test, name]): [string, string] => [`${run}-${test}`, `${system}: ${name}`]),
    ]),
  ),
  decides:
    'Two checks of each system in four tests: whether every request during the partition succeeded, and whether the answers were linearizable. No system passed both.',
  explains:
    'During a partition, neither side can know what the other has just written. If both sides serve every request, an answer can be wrong; otherwise some node is unavailable. No product or setting removes that choice, and some settings lose both. Without a partition, a system can be both.',
  hint: 'Before the vote, have each team name the system it trusts most. Afterwards, have them say what their system gave up. Settings are the defaults, except that Cassandra keeps five copies and uses the level that the table names. A test can find a violation, but cannot prove that there is none.',
  interview: 'What does the CAP theorem say?',
  answer:
    'During a partition, the nodes on at least one side must either refuse a request or risk a wrong answer. It does not say that you can pick any two of three.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Databases keep copies of their data on several nodes. When the network between them breaks, which is called a partition, we would like every answer to be right, and every request to be served.',
        'You will put well-known databases through the same partitions, and check whether any of them manages both.',
      ),
    },
    available: {
      caption: 'Consistent: it acts like one copy. Available: every running node serves requests.',
      outcome: 'Without a partition, etcd is both.',
      say: 'Consistent means linearizable. Availability is all or nothing: one refused request breaks it. We play etcd; bots play the others.',
      cards: {
        n3: { button: 'Write grey', prompt: 'Set the starting value.' },
        n2: { button: 'Read', prompt: 'What is the latest value?' },
        n5: { button: 'Read', prompt: 'What is the latest value?' },
      },
    },
    question: {
      given: 'We test etcd, ZooKeeper, MongoDB, Redis Cluster, Cassandra and a single copy.',
      say: 'The first three have one leader. Imagine that you are n2 when a read arrives. What would you have to know, and how could you know it?',
    },
    reads: {
      caption: 'In a partition, both sides of etcd write and read.',
      outcome: 'The minority times out: consistent, but not available.',
      say: 'Configurations that make this choice are called CP.',
      cards: {
        n1: { button: 'Write blue', prompt: 'You are on the small side.' },
        n4: { button: 'Write orange', prompt: 'You are on the large side.' },
        n2: { button: 'Read', prompt: 'What is the latest value?' },
        n5: { button: 'Read', prompt: 'What is the latest value?' },
      },
    },
    answers: {
      caption: 'The same test, with one copy enough for an answer.',
      outcome: 'n2 misses orange: available, but not consistent.',
      say: 'This is Cassandra at level ONE. Configurations that make this choice are called AP. n2 had no way of hearing about orange.',
      faq: [
        {
          question: 'Could a cleverer algorithm get it right?',
          answer:
            'No. n2 sees exactly the same whether or not B has written orange. Whatever it answers is wrong in one of those two cases.',
        },
      ],
    },
    neither: {
      caption: 'One test is not enough. Here, one Redis master is cut off.',
      outcome: 'It confirms “large”, and its successor returns “small”.',
      say: 'In the first test, Redis Cluster gave no wrong answer only because it served no reads. So each system gets four tests: a long partition, a sudden one, one node cut off, and a partition with a wrong clock.',
      cards: { n4: { button: 'Read' } },
    },
    all: {
      caption: 'Four partition tests for each.',
      outcome: 'None passes both checks.',
      say: 'Find your favourite system. Some give up availability, some give up consistency, and some lose both. “No violation found” is not a proof.',
      faq: [
        {
          question: 'Aren’t ZooKeeper and MongoDB called CP?',
          answer:
            'Their writes need a majority, but their default reads do not. A cut-off ZooKeeper server answers from its own copy for a few seconds, and an old MongoDB primary shows a write that is later rolled back. MongoDB has read concern linearizable, and ZooKeeper’s sync narrows the gap. CP and AP describe a configuration, not a product.',
        },
        {
          question: 'Why isn’t Cassandra with QUORUM consistent?',
          answer:
            'Its quorums overlap, but timestamps decide between writes. With a wrong clock, an earlier write beats a later one.',
        },
      ],
      checks: {
        available: { label: 'Available?', yes: 'All were served', no: 'No' },
        consistent: { label: 'Consistent?', yes: 'No violation found', no: 'No' },
      },
    },
    result: {
      say: 'A few failures are not a proof. The proof is the argument about n2: it cannot know what it cannot hear.',
      faq: [
        {
          question: 'Doesn’t Google Spanner have both?',
          answer:
            'No. Spanner chooses consistency in a partition. Google’s private network makes partitions so rare that users seldom notice.',
        },
      ],
    },
    rare: {
      caption: 'A consistent database, with one short partition.',
      outcome: 'Only a request during the partition is not served.',
      say: 'If partitions last a few minutes a year, so do these failures.',
    },
    summary: { takeaway: 'In a partition, some node must refuse or risk a wrong answer.' },
  },
  apply: {
    question:
      'A vendor promises “linearizable and 99.999% available”, although partitions happen. Does that contradict the CAP theorem?',
    choices: ['Yes: it must give one up', 'No: partitions may be rare', 'No: CAP is only for NoSQL'],
    explains:
      'CAP forces a choice only while a partition lasts. A consistent system can be available nearly all the time, if partitions are rare and short.',
  },
};
