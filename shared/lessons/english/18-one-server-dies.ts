import type { LessonWords } from '../../teaching/lesson.ts';

export const oneServerDies: LessonWords = {
  title: 'A server crash in HBase',
  question: 'n4 crashes. Clients update apple and juice, and keep retrying. When do they succeed?',
  choices: ['Apple now, juice later', 'Both at once', 'Both much later', 'Apple now, juice never'],
  headline: 'Apple succeeds at once. Juice waits for the failover.',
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
      outcome: 'Apple lives on n1, so the client sends its write there.',
      say: 'Splitting the data like this is called sharding.',
      cards: { n5: { button: 'Set apple', prompt: 'Put ten apples in stock.' } },
    },
    log: {
      caption: 'Juice lives on n4.',
      outcome: 'Each write also goes into a log, copied to other machines.',
      say: 'The log is in a shared file system. The other machines store it, but do not serve the row. If n4 is silent for 40 seconds, another server rebuilds its rows from this log.',
      cards: { n4: { button: 'Set juice', prompt: 'Put ten bottles of juice in stock.' } },
    },
    question: {
      given: 'Each row has one server. Takeover needs 40 seconds of silence.',
      say: 'For each row, ask which server the write needs, and when that server will be there.',
    },
    apple: {
      caption: 'n4 crashes. A client updates apple.',
      outcome: 'Its server is running, so it succeeds at once.',
      say: 'The others cannot tell a crash from a slow network, so nobody takes over from n4 yet.',
      cards: { n1: { button: 'Set apple', prompt: 'A delivery has arrived: 20 apples are in stock.' } },
    },
    juice: {
      caption: 'Another client updates juice.',
      outcome: 'Its server is gone, so it waits and retries.',
      say: 'Is the database up or down right now? It depends on which customer you ask.',
      cards: { n3: { button: 'Set juice', prompt: 'A delivery has arrived: 20 bottles are in stock.' } },
    },
    failover: {
      caption: 'The master reads juice from the log, and hands the row to n5.',
      say: 'The master assigns the rows, and does this after 40 seconds of silence. ZooKeeper keeps track of which servers are alive. Until n4’s session expires, nobody else may touch its rows.',
      faq: [
        {
          question: 'Why not take over straight away?',
          answer:
            'n4 might only be slow. Two servers would then accept writes for the same row, which is split brain.',
        },
      ],
    },
    retry: {
      caption: 'The client at n3 retries, and finds the new server, n5.',
      outcome: 'The crash cost time, but no data.',
      say: 'The client saw no error, only a long wait.',
      cards: { n2: { button: 'Read juice', prompt: 'Did the data survive the crash?' } },
    },
    result: {
      say: 'One fifth of the servers failed, and only their rows were unavailable. Ask how the wait could be made shorter.',
    },
    etcd: {
      caption: 'In etcd, every node has every row, and the leader crashes.',
      outcome: 'Another soon leads, so the write does not wait.',
      say: 'etcd’s timeout is one second. Both are CP systems. The label says nothing about how long an outage lasts.',
      cards: { n1: { button: 'Set apple' }, n3: { button: 'Set juice' } },
      faq: [
        {
          question: 'Why doesn’t HBase use a one-second timeout too?',
          answer:
            'Its failover is expensive, because a log has to be replayed. A short timeout would trigger one at every long garbage collection.',
        },
      ],
    },
    slowest: {
      caption: 'Apple arrives at once, but the page needs both rows.',
      outcome: 'It waits for the whole failover.',
      say: 'With 100 servers and one of them down, about 40% of the pages that need 50 random rows stall.',
      cards: { n2: { button: 'Read apple' }, n3: { button: 'Read juice' } },
    },
    apply: { given: 'Only n4 serves juice. Takeover needs 40 seconds of silence.' },
    summary: { takeaway: 'A crash stalls only that server’s rows, until the failover is done.' },
  },
  apply: {
    question: 'A page needs both apple and juice. n4 has just crashed. How long does the page take?',
    choices: ['Under a second', 'About 40 seconds', 'About 20 seconds'],
    explains:
      'A page is as slow as its slowest row, so requests that touch many servers feel every failure. With 100 servers and one of them down, about 40% of the pages that need 50 random rows stall.',
  },
};
