import type { LessonWords } from '../../teaching/lesson.ts';

export const oneServerDies: LessonWords = {
  title: 'A server crash in HBase',
  question:
    'n4, which serves juice, crashes. Three seconds later, clients update apple and juice, and keep retrying. When do the writes succeed?',
  choices: [
    'Apple at once, juice much later',
    'Both at once',
    'Both much later',
    'Apple at once, juice never',
  ],
  headline: 'Only the crashed server’s rows have to wait.',
  term: {
    name: 'Failover',
    definition:
      'Another node takes over from one that has failed. Detecting the failure is usually the slow part.',
  },
  runs: { main: 'HBase', etcd: 'etcd' },
  decides:
    'The time that the two writes took after the crash. Apple took under a second, and juice more than 20 seconds.',
  explains:
    'Each row is served by exactly one server, so the crash did not affect apple. Juice had to wait until n4’s session expired and another server had replayed its log. Nothing was lost. Instead of saying that a database is down, say which part, and for how long.',
  hint: 'Time runs faster on the wall, so the wait looks short: ask the student at n3 how long it really took. A service that promises 99.99% may be down for 53 minutes a year. How many such failovers is that?',
  interview: 'One server of your sharded database crashes. What do users notice?',
  answer:
    'Those who need that server’s data wait until the failure is detected and another server has taken over. Everyone else notices nothing.',
  slides: {
    lobby: {
      say: 'There is no partition today, only a crash. The question is who notices it, and for how long.',
    },
    rows: {
      caption: 'In HBase, exactly one server serves each row.',
      outcome: 'Apple and juice are on different servers.',
      say: 'Splitting the data like this is called sharding. Each server also writes a log to a shared file system.',
      cards: {
        n2: { button: 'Set apple to 1', prompt: 'Put one apple in stock.' },
        n4: { button: 'Set juice to 1', prompt: 'Put one bottle of juice in stock.' },
      },
    },
    rules: {
      caption:
        'A server counts as dead after 40 seconds of silence. Another then rebuilds its rows from the shared log.',
      say: 'ZooKeeper keeps track of which servers are alive. Until a server’s session expires, nobody else may touch its rows.',
    },
    question: { say: 'For each row, ask which server the write needs, and when that server will be there.' },
    crash: {
      caption: 'n4 crashes. The others notice only silence, so nobody takes over juice yet.',
      say: 'They cannot tell a crash from a slow network, so they wait.',
    },
    writes: {
      caption: 'Clients update both rows.',
      outcome: 'Apple succeeds at once. Juice has no server, and waits.',
      say: 'Is the database up or down right now? It depends on which customer you ask.',
      cards: {
        n1: { button: 'Set apple to 2', prompt: 'A delivery has arrived.' },
        n3: { button: 'Set juice to 2', prompt: 'A delivery has arrived.' },
      },
    },
    failover: {
      caption: 'Failover: after 40 seconds, another server rebuilds juice from the log.',
      outcome: 'n3’s waiting write finally reaches it.',
      say: 'Almost all of the wait was spent making sure that n4 is really gone.',
      faq: [
        {
          question: 'Why not take over straight away?',
          answer:
            'n4 might only be slow. Two servers would then accept writes for the same row, which is split brain.',
        },
      ],
    },
    read: {
      caption: 'n5 reads juice.',
      outcome: 'It gets the latest value. The crash cost time, but no data.',
      say: 'HBase has chosen consistency: it made one client wait rather than risk a wrong answer.',
      cards: { n5: { button: 'Read juice', prompt: 'Did the data survive the crash?' } },
    },
    result: {
      say: 'One fifth of the servers failed, and only their rows were unavailable. Ask how the wait could be made shorter.',
    },
    etcd: {
      caption: 'In etcd, every node has every row, and the timeout is one second.',
      outcome: 'A new leader is ready in time.',
      say: 'Here the crashed node was the leader, so everyone was affected, but only for a second or two.',
      faq: [
        {
          question: 'Why doesn’t HBase use a one-second timeout too?',
          answer:
            'Its failover is expensive, because a log has to be replayed. A short timeout would trigger one at every long garbage collection.',
        },
      ],
    },
    compare: {
      caption: 'The same crash in two consistent systems.',
      outcome: 'The length of the failover decides what users notice.',
      say: 'Both are CP systems. The label says nothing about how long an outage lasts.',
      checks: {
        apple: { label: 'Apple', yes: 'At once', no: 'Much later' },
        juice: { label: 'Juice', yes: 'At once', no: 'Much later' },
      },
    },
  },
  apply: {
    question:
      'Rows are spread evenly over 100 HBase servers, and one crashes. A page needs 50 random rows. How likely is it to stall?',
    choices: ['About 1%', 'About 40%', 'Certain'],
    explains:
      'Each row is fine with probability 0.99, and all 50 with 0.99 to the power of 50, about 0.6. Requests that touch many shards feel every failure.',
  },
};
