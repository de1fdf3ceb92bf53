import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const oneServerDies: LessonWords = {
  title: 'A server crash in HBase',
  question:
    'n4 crashes. One program then updates apple, and another updates juice. Both keep retrying. When do they succeed?',
  choices: ['Apple now, juice later', 'Both at once', 'Both much later', 'Apple now, juice never'],
  headline: 'Apple succeeds at once, and juice much later.',
  term: {
    name: 'Failover',
    definition:
      'Another node takes over from one that has failed. Noticing the failure is usually the slow part.',
  },
  runs: { main: 'HBase', etcd: 'etcd' },
  decides:
    'The time that the two writes took after the crash. Apple took under a second, and juice more than 20 seconds.',
  explains:
    'Each row is served by exactly one node, so the crash did not affect apple. Juice had to wait until n4 had been silent for 40 seconds, and another node had recovered the row. That write began three seconds after the crash, so it waited 38 seconds. Nothing was lost. So instead of saying that a database is down, say which part of it, and for how long.',
  hint: 'Time runs faster on the wall, so the wait looks short: ask the student at n3 how long it really took. A service that promises 99.99% may be down for 53 minutes a year. How many such failovers is that?',
  interview: 'One server of your sharded database crashes. What do users notice?',
  answer:
    'Those who need that server’s data wait until the failure is detected and another server has taken over. Other users notice nothing, unless that server also held metadata that they need, such as the table that says which server has which rows.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'HBase is a database for more data than fits on one server. It splits the data among many nodes.',
        'The network works in this lesson, but one node will crash. You will find out who notices that, and for how long.',
      ),
    },
    rows: {
      caption: 'In HBase, each row of data is served by exactly one node.',
      outcome: 'The row “apple” belongs to n1, so n5 sends its write there.',
      explanation:
        'This database stores a shop’s stock, with one row for each product. Splitting data like this is called sharding. We will look at the other three nodes next.',
      cards: { n5: { button: 'Set apple', prompt: 'Put ten apples in stock.' } },
    },
    log: {
      caption: 'The row “juice” belongs to n4.',
      outcome: 'Each write also goes into a log, which is copied to other nodes.',
      explanation: paragraphs(
        'n4 keeps a new write in its memory, which a crash would erase. So it also adds the write to a list, its log, and two other nodes store a copy of that: “log juice 10”. They do not answer requests for juice. To keep the log short, n4 later saves its rows to files. Those are copied too, but not drawn.',
        'n2, with the crown, assigns rows to nodes, and HBase calls it the master. If a node is silent for too long, in this cluster 40 seconds, the master gives that node’s rows to another.',
      ),
      say: 'Both the files and the log are in a shared file system, HDFS.',
      cards: { n4: { button: 'Set juice', prompt: 'Put ten bottles of juice in stock.' } },
    },
    question: {
      given: 'Each row has one node. Another takes over only after 40 seconds of silence.',
      explanation: 'For each row, ask which node the write needs, and when such a node will be there.',
    },
    apple: {
      caption: 'n4 crashes. Then apple is updated.',
      outcome: 'Apple’s node is still running, so the write succeeds at once.',
      explanation:
        'The write takes 75 milliseconds, as on any other day. Meanwhile, a separate service, ZooKeeper, counts the seconds of n4’s silence, and will tell the master when they reach 40. It cannot tell a crash from a slow network, so nobody takes over yet.',
      cards: { n1: { button: 'Set apple', prompt: 'A delivery has arrived: 20 apples are in stock.' } },
    },
    juice: {
      caption: 'Now n3 updates juice.',
      outcome: 'Juice’s node is gone, so the write waits, and is retried.',
      explanation:
        'Is the database up or down right now? That depends on which customer you ask. Apples can be bought as usual, and juice cannot be bought at all.',
      cards: { n3: { button: 'Set juice', prompt: 'A delivery has arrived: 20 bottles are in stock.' } },
    },
    failover: {
      caption: 'After 40 seconds, the master hands juice to n5, with its value from the log.',
      explanation:
        'This takeover is called a failover. Nobody can get at the value that n4 held. But its older writes are in the saved files, and its recent ones are replayed from the copies of its log. So n5 starts with the right value, 10. Here the master reads the log itself, but in real HBase it gives that job to other nodes.',
      say: 'ZooKeeper keeps track of which servers are alive. Until n4’s session there expires, nobody else may touch its rows.',
      faq: [
        {
          question: 'Why not take over straight away?',
          answer:
            'n4 might only be slow, and a needless failover is expensive. No wait can prove that n4 is dead, so HBase also locks n4 out of its log before the takeover. n4 can then confirm no more writes, even if it is still running.',
          forStudents: true,
        },
      ],
    },
    retry: {
      caption: 'n3 retries once more, and finds the new node, n5.',
      outcome: 'The crash cost time, but no data.',
      explanation:
        'The picture shows one of n3’s unsuccessful attempts, and then the one that succeeds. n5 marks the new value as uncommitted until it is in the log, and then confirms it. The program saw no error, only a wait of 38 seconds.',
      cards: { n2: { button: 'Read juice', prompt: 'Did the data survive the crash?' } },
    },
    result: {
      reason: 'Apple’s node never stopped. Juice had no node until the failover was done.',
      say: 'One fifth of the servers failed, and only their rows were unavailable. Ask how the wait could be made shorter.',
    },
    etcd: {
      caption: 'In another database, etcd, every node has every row. Its leader, n4, crashes.',
      outcome:
        'A new leader takes over within two seconds. A write three seconds after the crash does not wait.',
      explanation:
        'In etcd, all writes go through one node, the leader. When it falls silent, the others wait only about a second, and then vote for a new leader, here n2. Only n3’s vote is drawn. n2 already has every row. A write is final once most nodes have it, and n2’s “commit” tells the others so. Both databases would rather wait than give a wrong answer, yet one outage lasts under two seconds, and the other 40.',
      say: 'Both are CP systems. The label says nothing about how long an outage lasts.',
      cards: { n1: { button: 'Set apple' }, n3: { button: 'Set juice' } },
      faq: [
        {
          question: 'Why doesn’t HBase wait only one second too?',
          answer:
            'Its failover is expensive, because a log has to be replayed. With a short wait, every brief pause of a node would trigger one.',
          forStudents: true,
        },
      ],
    },
    slowest: {
      caption: 'Apple arrives at once, but the page needs both rows.',
      outcome: 'So the page waits for the whole failover.',
      explanation:
        'The page sends its two reads through n2 and n3. Each bar is a request, and the slow read is also drawn as its two attempts. A page is as slow as its slowest row. The more rows a page needs, the likelier it is that one of them is on the failed node.',
      cards: { n2: { button: 'Page reads apple' }, n3: { button: 'Page reads juice' } },
    },
    apply: {
      given: 'Only n4 serves juice. The failover works as before.',
      explanation:
        'We are back in HBase. The shop’s page sends both reads at the same time, and can be shown only when it has both answers.',
    },
    summary: {
      takeaway:
        'Here, a crash stalls only that node’s rows, until the failover is done. But a request that needs many rows waits for the slowest.',
      explanation:
        'Sharding limits a crash to one part of the data, and the log keeps that part from being lost. Here, most of the outage is the wait before the silent node is declared dead.',
    },
  },
  apply: {
    question:
      'A web page needs both apple and juice. n4 has just crashed. How long does the page take to load?',
    choices: ['Under a second', 'About 40 seconds', 'About 20 seconds'],
    explains:
      'A page is as slow as its slowest row, so it stalls if any node that it needs fails. With 100 servers and one of them down, about 40% of the pages that need 50 random rows stall.',
  },
};
