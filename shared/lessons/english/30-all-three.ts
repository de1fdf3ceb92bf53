import type { LessonWords } from '../../teaching/lesson.ts';

export const allThree: LessonWords = {
  title: 'Nineteen systems, one partition',
  question:
    'During a partition, both sides write, and then both read. Which of nineteen systems are both available and consistent?',
  choices: ['Those with a leader, such as etcd', 'The one with a single copy', 'None of the nineteen'],
  headline: 'No system is both available and consistent in a partition.',
  term: {
    name: 'CAP theorem',
    definition: 'During a network partition, a system cannot guarantee both consistency and availability.',
  },
  runs: {
    main: 'etcd',
    zookeeper: 'ZooKeeper',
    mongodb: 'MongoDB',
    hbase: 'HBase',
    'redis-cluster': 'Redis Cluster',
    dynamodb: 'DynamoDB',
    dynamo: 'Dynamo',
    cassandra: 'Cassandra',
    riak: 'Riak',
    voldemort: 'Voldemort',
    couchdb: 'CouchDB',
    quorum: 'Quorum',
    'last-write-wins': 'Last write wins',
    'vector-clock': 'Vector clocks',
    'two-phase-commit': 'Two-phase commit',
    'primary-replica': 'Primary–replica',
    'single-copy': 'Single copy',
    lease: 'Lease',
    outbox: 'Outbox',
  },
  decides:
    'Two facts about each system: whether all four requests succeeded, and whether the answers were linearizable. No system had both.',
  explains:
    'During a partition, neither side can know what the other has just written. A node can answer anyway and risk being wrong, or refuse and be unavailable. No product or setting removes that choice. Without a partition, a system can be both.',
  hint: 'Before the vote, have each team name the system it trusts most. Afterwards, have them say what their system gave up. All systems run with their default settings, and a tick for consistency means only that this one run showed no violation.',
  interview: 'What does the CAP theorem say?',
  answer:
    'During a partition, a node that cannot reach the others must either refuse a request or risk a wrong answer. It does not say that you can pick any two of three.',
  slides: {
    lobby: {
      say: 'This is the final test. We put every system in the simulator through the same partition.',
    },
    rules: {
      caption: 'Nineteen systems get the same test. We play etcd, and all start with red.',
      say: 'Bots play the other eighteen, each with its default settings.',
      cards: { n3: { button: 'Write red', prompt: 'Set the starting value.' } },
    },
    definitions: {
      caption:
        'Available: every request to a running node succeeds. Consistent: every read returns the latest confirmed write.',
      say: 'These are the theorem’s own definitions. This kind of consistency is called linearizability.',
    },
    question: {
      say: 'Imagine that you are n2 when the read arrives. What would you have to know, and how could you know it?',
    },
    partition: {
      caption: 'A network partition splits the cluster. No message crosses between A and B.',
      say: 'The partition lasts until the end of the test.',
    },
    writes: {
      caption: 'A writes blue, then B writes green.',
      outcome: 'etcd accepts only the majority’s write.',
      say: 'etcd would rather leave a customer without an answer than let the two sides disagree.',
      cards: {
        n1: { button: 'Write blue', prompt: 'You are on the small side.' },
        n4: { button: 'Write green', prompt: 'You are on the large side.' },
      },
    },
    reads: {
      caption: 'Both sides read.',
      outcome: 'A gives no answer rather than a wrong one: consistent, but not available.',
      say: 'Systems that make this choice are called CP.',
      cards: {
        n2: { button: 'Read', prompt: 'What is the latest value?' },
        n5: { button: 'Read', prompt: 'What is the latest value?' },
      },
    },
    'ap-writes': {
      caption: 'The same test with last write wins.',
      outcome: 'Both sides accept their write.',
      say: 'Every customer has been served. Green is the later write.',
    },
    'ap-reads': {
      caption: 'Both sides read.',
      outcome: 'A returns blue although green is newer: available, but not consistent.',
      say: 'Systems that make this choice are called AP. n2 had no way of hearing about green.',
      faq: [
        {
          question: 'Could a cleverer algorithm get it right?',
          answer:
            'No. n2 sees exactly the same whether or not B has written green. Whatever it answers is wrong in one of those two cases.',
        },
      ],
    },
    all: {
      caption: 'All nineteen, in this one test. Another test would sort them differently.',
      outcome: 'No row has two ticks.',
      say: 'Find your favourite system. Some give up availability, some give up consistency, and some lose both.',
      faq: [
        {
          question: 'Aren’t Riak and Voldemort supposed to be available?',
          answer:
            'It depends on settings and timing. With their defaults, some request here did not reach enough replicas in time. CP and AP describe a configuration, not a product.',
        },
      ],
      checks: {
        available: { label: 'Available here', yes: 'Yes', no: 'No' },
        consistent: { label: 'Consistent here', yes: 'Yes', no: 'No' },
      },
    },
    result: {
      say: 'Nineteen failures are not a proof. The proof is the argument about n2: it cannot know what it cannot hear.',
      faq: [
        {
          question: 'Doesn’t Google Spanner have both?',
          answer:
            'No. Spanner chooses consistency in a partition. Google’s private network makes partitions so rare that users seldom notice.',
        },
      ],
    },
    theorem: {
      caption: 'A node cannot know what it cannot hear.',
      say: 'That argument, and not the table, is the proof.',
    },
  },
  apply: {
    question:
      'A vendor says: “Our database is linearizable and 99.999% available.” Does that contradict the CAP theorem?',
    choices: [
      'Yes: it must give up one of them',
      'No: partitions may just be rare',
      'No: CAP applies only to NoSQL',
    ],
    explains:
      'CAP forces a choice only while a partition lasts. A consistent system can be available nearly all the time, if partitions are rare and short.',
  },
};
