import type { LessonWords } from '../../teaching/lesson.ts';

export const redisNeither: LessonWords = {
  title: 'Failover in Redis Cluster',
  question:
    'A partition leaves the master in the minority for 45 seconds. It is sent blue after 5 seconds, and green after 30. What happens?',
  choices: [
    'Both are refused',
    'Both are accepted',
    'Blue is lost, green is refused',
    'Blue is kept, green is refused',
  ],
  headline: 'Redis accepts blue and loses it, then refuses green.',
  term: {
    name: 'Asynchronous replication',
    definition: 'The master confirms a write before its replicas have it, so a failover can lose that write.',
  },
  runs: { main: 'Redis Cluster', cp: 'etcd (CP)', ap: 'Vector clocks (AP)' },
  decides:
    'The two writes on the minority side. Blue succeeded but no node had it at the end, and green was refused.',
  explains:
    'The master confirmed blue before its replica had it. The majority then promoted that replica, and the old master discarded its own data when it rejoined. By the time green arrived, the master had noticed the partition and refused. So Redis Cluster is neither consistent nor available in the CAP sense.',
  hint: 'Ask whether this makes Redis a bad product. It is very fast, and in a cache a lost value costs only another trip to the database.',
  interview: 'Is Redis Cluster CP or AP?',
  answer:
    'Neither. It can lose acknowledged writes in a failover, and it refuses requests on the minority side of a partition.',
  slides: {
    lobby: { say: 'Databases are often sorted into CP and AP. Let us see where Redis Cluster belongs.' },
    write: {
      caption: 'The colour’s master, n2, confirms writes at once.',
      outcome: 'Its replica, n5, gets a copy afterwards.',
      say: 'There are three masters, each with a share of the keys and one replica. We follow just one key.',
      cards: { n1: { button: 'Write red', prompt: 'Your write is sent to the master for this key.' } },
    },
    rules: {
      caption:
        'After 15 seconds without a majority, a master stops. Its replica takes over, and that replica’s data counts.',
      say: 'This is the node timeout. Both sides of a partition wait about that long before they act.',
    },
    question: {
      say: 'For each write, ask whether the master has noticed the partition yet, and whether the replica can hear it.',
    },
    partition: {
      caption: 'A network partition separates the master from its replica and from the majority.',
      say: 'Nobody has noticed anything yet.',
    },
    early: {
      caption: 'After 5 seconds, n2 is sent blue.',
      outcome: 'It confirms at once. The replica never gets the copy.',
      say: 'Ask the student at n2 to read out the answer. Is that value safe?',
      cards: { n2: { button: 'Write blue', prompt: 'You are the master for this key.' } },
    },
    late: {
      caption: 'After 30 seconds, n4 tries to write green.',
      outcome: 'The master has stopped by now, so green is refused.',
      say: 'The literal error is CLUSTERDOWN. Stopping limits the damage to the first 15 seconds.',
      cards: { n4: { button: 'Write green', prompt: 'You can still reach the master.' } },
    },
    failover: {
      caption: 'Meanwhile, the majority has promoted the replica.',
      outcome: 'The new master, n5, still has red.',
      say: 'This is the failover. The new master has no way of knowing that it has missed a write.',
      cards: { n3: { button: 'Read', prompt: 'Your side has a new master for this key.' } },
    },
    heal: {
      caption: 'The partition heals. n2 becomes a replica and copies n5.',
      outcome: 'The confirmed write of blue is lost.',
      say: 'There is no merge and no error. The old master simply replaces its data.',
      faq: [
        {
          question: 'Does the WAIT command prevent this?',
          answer:
            'It tells the client how many replicas have the write, so the client would know that blue is unsafe. It does not undo the write or make Redis strongly consistent.',
        },
      ],
      cards: {
        n5: { button: 'Read', prompt: 'Everyone is connected again.' },
        n6: { button: 'Read', prompt: 'Everyone is connected again.' },
      },
    },
    result: {
      say: 'A CP system would not have lost blue, and an AP system would not have refused green. Let us check that.',
    },
    compare: {
      caption: 'The minority side of the same partition, in three systems.',
      outcome: 'Redis Cluster is neither consistent (CP) nor available (AP).',
      say: 'The CAP theorem says that you cannot have both. It does not promise that you get either one.',
      faq: [
        {
          question: 'Why would anyone design it that way?',
          answer:
            'Not waiting for replicas makes writes very fast, and never merging keeps the data types simple. For a cache, that is a good trade.',
        },
      ],
      checks: {
        available: { label: 'Both writes accepted', yes: 'Yes', no: 'No' },
        durable: { label: 'Confirmed writes', yes: 'Safe', no: 'Lost' },
      },
    },
  },
  apply: {
    question: 'Which of these is safest to keep in Redis Cluster?',
    choices: ['Which invoices have been paid', 'Copies of product pages', 'Who holds the only seat left'],
    explains:
      'A lost page can be rebuilt from the database. A lost payment or booking cannot, and a failover can lose confirmed writes.',
  },
};
