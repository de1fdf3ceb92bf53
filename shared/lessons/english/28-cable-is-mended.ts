import type { LessonWords } from '../../teaching/lesson.ts';

export const cableIsMended: LessonWords = {
  title: 'After the partition heals',
  question:
    'n2 writes blue while a partition isolates n1. A minute after it heals, each node reads its own copy. How many read blue?',
  unit: 'nodes',
  headline: 'Two nodes read blue. Nothing ever told n1.',
  term: {
    name: 'Anti-entropy repair',
    definition: 'Replicas compare their data and copy over what one of them has missed.',
  },
  runs: { main: 'No hints, no repair', repair: 'An operator runs repair', hints: 'Hinted handoff' },
  decides:
    'The three reads a minute after the partition healed. n2 and n3 returned blue, and n1 still returned red.',
  explains:
    'Replicas do not converge by themselves. Something has to resend the missed write, or compare the copies. This cluster did neither, so n1 stayed stale without any error. Cassandra normally resends missed writes for three hours; after a longer outage, only a repair brings all data up to date.',
  hint: 'The cluster runs with maxHintWindow 0 and readRepair NONE. That stands for a partition that has outlasted the hints. Ask what a dashboard would have to show for anyone to notice.',
  interview: 'What do you monitor in an eventually consistent database?',
  answer:
    'How far the replicas are behind, and when repair last completed. Error rates do not show staleness, because no request fails.',
  slides: {
    lobby: {
      say: 'Eventual consistency says that replicas agree in the end. Today we look at what that takes.',
    },
    replicas: {
      caption: 'Cassandra sends a write to all three replicas, and confirms after one.',
      outcome: 'All three hold red.',
      say: 'Reads also ask just one replica: here, the node’s own copy.',
      cards: { n3: { button: 'Write red', prompt: 'Give all three replicas a first value.' } },
    },
    settings: {
      caption: 'In this cluster, nodes keep no writes for unreachable peers, and nobody runs repair.',
      say: 'Cassandra normally keeps such writes, called hints, for three hours. We have switched that off, so that a short partition behaves like a very long one.',
    },
    question: { say: 'Think about which messages each node receives, and when.' },
    partition: {
      caption: 'A network partition isolates n1. The other two mark it as down.',
      say: 'After several seconds without gossip from n1, the others stop sending writes to it.',
    },
    write: {
      caption: 'n2 writes blue.',
      outcome: 'The write succeeds, but n1 misses it.',
      say: 'One acknowledgement is enough, so the client has no idea that a replica was left out.',
      cards: { n2: { button: 'Write blue', prompt: 'n1 is unreachable, but one replica is enough.' } },
    },
    heal: {
      caption: 'The partition heals, and a minute passes.',
      outcome: 'All links are up, yet n1 still holds red.',
      say: 'The nodes greet each other again, but nobody mentions blue. Waiting longer would change nothing.',
      faq: [
        {
          question: 'Doesn’t gossip spread the data?',
          answer:
            'No. Cassandra’s gossip carries only membership and health information, not the stored values.',
        },
      ],
    },
    read: {
      caption: 'Every node reads its own copy.',
      outcome: 'n1 returns red: a stale read, with no error anywhere.',
      say: 'Every request has succeeded. A dashboard of errors and uptime would look perfect.',
      cards: {
        n1: { button: 'Read', prompt: 'Your link has been back for a minute.' },
        n2: { button: 'Read', prompt: 'What does your copy say?' },
        n3: { button: 'Read', prompt: 'What does your copy say?' },
      },
    },
    result: { say: '“Eventually” is not a mechanism. Ask for two ways in which n1 could learn about blue.' },
    repair: {
      caption: 'First fix: an operator runs repair.',
      outcome: 'The replicas compare their data, and n1 gets blue.',
      cards: { n1: { button: 'Run repair' } },
      say: 'Repair finds any difference, however old. It reads all the data, so operators schedule it, typically once a week.',
    },
    hints: {
      caption: 'Second fix, Cassandra’s default: n2 keeps the missed write as a hint.',
      outcome: 'It delivers blue after the heal.',
      say: 'This is called hinted handoff. It is quick and automatic, but covers only the first three hours of an outage.',
      faq: [
        {
          question: 'What about read repair?',
          answer:
            'It fixes a stale replica when a read asks several replicas and finds that they differ. It does nothing for reads from one replica, or for data that nobody reads.',
        },
      ],
    },
    compare: {
      caption: 'The same partition, three times.',
      outcome: 'Replicas converge only if something makes them.',
      say: 'No run had an error. The only way to tell them apart is to measure how stale the replicas are.',
      checks: {
        fresh: { label: 'n1 reads', yes: 'Blue', no: 'Red' },
        errors: { label: 'Errors', yes: 'None', no: 'Some' },
      },
    },
  },
  apply: {
    question:
      'Cassandra stores hints for the first three hours of an outage. A node returns after two days. What brings it fully up to date?',
    choices: ['The stored hints', 'A repair', 'Restarting the node'],
    explains:
      'Writes after the first three hours left no hints. Only a repair compares all the data and finds them.',
  },
};
