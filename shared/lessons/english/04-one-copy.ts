import type { LessonWords } from '../../teaching/lesson.ts';

const read = { button: 'Read', prompt: 'Ask the database for the current colour.' };

export const oneCopy: LessonWords = {
  title: 'A database with a single copy',
  question: 'In a partition, n2 writes. Then all five nodes read. How many reads succeed?',
  unit: 'reads',
  headline: 'Two reads succeed: those on the database’s side.',
  term: {
    name: 'The CAP trade-off',
    definition:
      'During a partition, a system gives up consistency (C) or availability (A). It cannot be “CA” and keep both.',
  },
  labels: { n1: 'Database', office: 'Head office', branch: 'Branch' },
  runs: { main: 'One copy', replicated: 'A copy on every node' },
  decides: 'The five reads during the partition. The two in A succeeded, and the three in B timed out.',
  explains:
    'The database was running and its data was correct, but nobody in B could reach it. A single copy stays consistent and gives up availability during a partition. So no networked system is “CA”: consistent and available whatever happens.',
  hint: 'If someone says that the CAP theorem does not apply to a single node, ask side B whether that helped them. If someone expects B to read grey, ask which node would have stored it.',
  interview: 'Is a single-server database a “CA” system?',
  answer:
    'Only if you ignore its clients. They reach it over a network, and those cut off by a partition get no service. It keeps consistency and loses availability.',
  slides: {
    lobby: {
      say: 'Copies can disagree, so why not keep just one? Some textbooks call that a CA system: consistent and available.',
    },
    grey: {
      caption: 'One database holds the only copy. n4 writes grey.',
      outcome: 'Clients store nothing: every request goes to the database.',
      say: 'This is how many web applications start: several application servers, one database and no cache. There is no replication, no election and no conflict to resolve.',
      cards: { n4: { button: 'Write grey', prompt: 'Send a value to the database.' } },
    },
    question: {
      given: 'Only the database stores the colour.',
      say: 'No machine crashes. Five reads are sent, one from each node, including the database itself. Answer with a number from zero to five.',
    },
    partition: {
      caption: 'A network partition separates A from B. n2 writes blue.',
      outcome: 'It can reach the database, so the write succeeds.',
      say: 'No majority is needed here. All that matters is a path to the database.',
      cards: { n2: { button: 'Write blue', prompt: 'Change the colour during the partition.' } },
    },
    near: {
      caption: 'Side A reads.',
      outcome: 'Both nodes get blue, the latest value.',
      say: 'From where the database stands, everything looks fine. It just gets fewer requests than usual.',
      cards: { n1: read, n2: read },
    },
    far: {
      caption: 'Side B reads.',
      outcome: 'All three time out. The database is healthy, but out of reach.',
      say: 'Ask side B whether the service is up. To them it makes no difference whether the database or the network has failed. A component that every request depends on is called a single point of failure.',
      cards: { n3: read, n4: read, n5: read },
      faq: [
        {
          question: 'Couldn’t n4 remember the grey that it wrote?',
          answer: 'It could, but a cache is a second copy, and it would now be wrong: the colour is blue.',
        },
      ],
    },
    result: {
      say: 'Keeping one copy did not remove the network. It only decided in advance who loses service when the network breaks.',
      faq: [
        {
          question: 'Doesn’t CAP say that I can pick any two of three?',
          answer:
            'Partitions are not something you pick. When one happens, the only choice left is between consistency and availability.',
        },
      ],
    },
    'trade-off': {
      caption: 'The same partition, two designs.',
      outcome: 'Each gives up one of the two properties.',
      say: 'This is the CAP theorem. Side B cannot hear about blue, so it can either fail or answer with an old value.',
      checks: {
        consistent: { label: 'Consistent', yes: 'Every answer was current', no: 'Side B read a stale value' },
        available: { label: 'Available', yes: 'Both sides were served', no: 'Side B timed out' },
      },
    },
    'no-ca': {
      caption: 'With a copy on every node, n3 gets an answer, but a stale one.',
      say: 'The same requests and the same partition, but each node answers on its own. A single copy chose consistency; this design chooses availability.',
    },
    branch: {
      caption: 'The balance changes while the branch is cut off.',
      outcome: 'It gets no answer, then the new balance. Never the old one.',
      say: 'No answer is a loss of availability. A wrong answer would be a loss of consistency.',
    },
    summary: { takeaway: 'One copy stays consistent, but is unavailable across a partition.' },
  },
  apply: {
    question:
      'A bank keeps all accounts on one server, with no caches. A branch loses its network link. What does that branch lose?',
    choices: ['Availability', 'Consistency', 'Both', 'Neither'],
    explains:
      'The branch’s requests fail, so it loses availability. It never sees a wrong balance, because there is no second copy.',
  },
};
