import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const read = { button: 'Read', prompt: 'Ask the database for the current colour.' };

export const oneCopy: LessonWords = {
  title: 'A database with a single copy',
  question:
    'During a partition, all five nodes read. Which serves more readers: this single copy, or five copies with majority reads?',
  choices: ['The single copy', 'The five copies', 'Equally many'],
  headline: 'Five copies serve three readers, and the single copy only two.',
  term: {
    name: 'The CAP trade-off',
    definition:
      'During a partition, a system cannot guarantee both consistency (C) and availability (A). So no networked system is “CA”.',
  },
  labels: { n1: 'Database', office: 'Head office', branch: 'Branch' },
  runs: {
    main: 'One copy',
    majority: 'Five copies, ask a majority',
    replicated: 'Five copies, answer alone',
  },
  decides:
    'The five reads during the partition. The single copy served the two in group A, and the majority served the three in group B.',
  explains:
    'The picture shows the single copy again, with the share of each node’s requests that succeeded. In both designs, every node was running, so a dashboard would show an uptime of 100%. But uptime counts machines, and availability counts the requests that they carry out. The single copy served only its own side, and the five copies served only the larger side. Neither design is available.',
  hint: 'If someone says that the CAP theorem does not apply to a single node, ask side B whether that helped them. If someone expects B to read grey, ask which node would have stored it.',
  interview: 'Is a single-server database with 100% uptime a “CA” system?',
  answer:
    'Only if you ignore its clients. They reach it over a network, and those cut off by a partition get no service. It keeps consistency and loses availability.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'When a database keeps several copies of its data, the copies can disagree. So why not keep just one? Some textbooks call such a system “CA”: both consistent and available.',
        'You will test that claim, and see whether a database that is running is also available.',
      ),
    },
    grey: {
      caption: 'One node, the database, holds the only copy. n4 writes grey.',
      outcome: 'The other nodes store nothing, so every request goes to the database.',
      explanation:
        'The database, with the crown, stores one value: a colour. The other four nodes are its clients: they send each read and write over the network, and wait for the reply. Many web applications start like this. With one copy, there is nothing to keep in step.',
      cards: { n4: { button: 'Write grey', prompt: 'Send a value to the database.' } },
    },
    question: {
      given: 'With five copies, each node has one.',
      explanation:
        'The link between group A and group B is about to fail. Each of the five nodes will then send one read, including the database itself. For each design, work out what a read has to reach, and on which side it can.',
    },
    partition: {
      caption: 'The partition separates group A from group B. n2 writes blue.',
      outcome: 'n2 can reach the database, so the write succeeds.',
      explanation:
        'The zigzag is the partition. It does not matter that group A is the smaller side. All that a request needs is a path to the database.',
      cards: { n2: { button: 'Write blue', prompt: 'Change the colour during the partition.' } },
    },
    near: {
      caption: 'Both nodes in group A read.',
      outcome: 'Both get blue, the latest value.',
      explanation:
        'From where the database stands, everything looks fine. It just gets fewer requests than usual.',
      cards: { n1: read, n2: read },
    },
    far: {
      caption: 'The three nodes in group B read.',
      outcome: 'All three time out. The database is healthy, but out of reach.',
      explanation:
        'Their requests stop at the partition. After five seconds they give up waiting, which is called a timeout. To these clients, it makes no difference whether the database or the network has failed. A part that every request depends on is called a single point of failure.',
      say: 'Ask group B whether the service is up.',
      cards: { n3: read, n4: read, n5: read },
      faq: [
        {
          question: 'Couldn’t n4 remember the grey that it wrote?',
          answer: 'It could, but a cache is a second copy, and it would now be wrong: the colour is blue.',
          forStudents: true,
        },
      ],
    },
    majority: {
      caption:
        'A new run: five new nodes each have a copy, and a read needs a majority. Nobody writes blue this time, so grey is current.',
      outcome: 'Group B is served. Group A is running, but can only refuse.',
      explanation:
        'The dots count the copies that a read reaches, and the upright line marks the three that it needs. This time the smaller side loses. Its two nodes reply at once, but an error is not what their users asked for, so it counts no more than a timeout does.',
      say: 'This is Cassandra with quorum reads. Some texts define availability as “every request gets a response”. Ask what a server that refuses everything would score.',
    },
    result: {
      reason: 'In both designs, all five nodes are up. But being up is not the same as being available.',
      faq: [
        {
          question: 'I have heard that you can “pick two of C, A and P”. Why not C and A?',
          answer:
            'P stands for partitions, and they are not something you pick. When one happens, the only choice left is between consistency and availability.',
          forStudents: true,
        },
      ],
    },
    'trade-off': {
      caption: 'Three designs meet the same partition, with every node running.',
      outcome: 'Each gives up one of the two properties.',
      explanation:
        'Once group A has confirmed blue, group B can only give no answer, or an old one. Refusing the write of blue would avoid that, but a refused write is a loss of availability too.',
      checks: {
        consistent: {
          label: 'Consistent',
          yes: 'Every answer was current',
          no: 'Group B read a stale value',
        },
        available: { label: 'Available', yes: 'Both sides were served', no: 'One side was not served' },
      },
    },
    'no-ca': {
      caption: 'If every node answers from its own copy, n3 is served, but with an old value.',
      explanation:
        'In this third design, each node answers alone. Blue cannot reach n3, so n3 returns grey, which is a stale read. The first two designs kept consistency, and this design keeps availability. The CAP theorem says that no design can guarantee both during a partition.',
    },
    branch: {
      caption: 'The balance changes while the branch is cut off.',
      outcome: 'The branch gets no answer, and later the new balance. It never sees the old one.',
      explanation:
        'Each bar is a request. The first read times out during the partition, which is a loss of availability. Then the partition heals: the link works again. A wrong balance would be a loss of consistency, but there is no second copy that could give one.',
    },
    apply: {
      explanation:
        'The branch has no copy of its own, not even a cache of recent answers. While it is cut off, the balance will change at the head office. Ask yourself whether the branch can get an answer, and whether it can get a wrong one.',
    },
    summary: {
      takeaway:
        'A single copy is always consistent. But even with 100% uptime it is not available: whoever is cut off from it gets no service.',
      explanation:
        'A database with one copy still has a network between itself and its clients, so it is not “CA”. During a partition, it must give something up, like any other system. What it gives up is always availability. To measure that, count the requests that succeed, not the machines that run.',
    },
  },
  apply: {
    question:
      'A bank keeps all accounts on one server, with no caches. A branch loses its network link. What does that branch lose?',
    choices: ['Availability', 'Consistency', 'Both', 'Neither'],
    explains:
      'The branch’s requests go unanswered, so it loses availability. It never sees a wrong balance, because there is no second copy.',
  },
};
