import type { LessonWords } from '../../teaching/lesson.ts';

export const cableIsMended: LessonWords = {
  title: 'After the partition heals',
  question: 'n1 misses a write of blue. A minute after the partition heals, how many nodes read blue?',
  unit: 'nodes',
  headline: 'Two nodes read blue. Nothing ever told n1.',
  term: {
    name: 'Anti-entropy repair',
    definition: 'Replicas compare their data and copy over what one of them has missed.',
  },
  runs: {
    main: 'No help for n1',
    repair: 'An operator runs repair',
    hints: 'Hinted handoff',
    'read-repair': 'Read repair',
  },
  decides:
    'The three reads a minute after the partition healed. n2 and n3 returned blue, and n1 still returned grey.',
  explains:
    'Replicas do not converge by themselves. Something has to resend the missed write, or compare the copies. This cluster did neither, so n1 stayed stale without any error. Cassandra normally collects missed writes for the first three hours of an outage; after a longer one, only a repair brings all data up to date.',
  hint: 'The cluster runs with maxHintWindow 0 and readRepair NONE. That stands for a partition that has outlasted the hints. Ask what a dashboard would have to show for anyone to notice.',
  interview: 'What do you monitor in an eventually consistent database?',
  answer:
    'How far the replicas are behind, and when repair last completed. Error rates do not show staleness, because no request fails.',
  slides: {
    lobby: {
      say: 'Eventual consistency says that replicas agree in the end. Today we look at what that takes.',
    },
    replicas: {
      caption: 'A write goes to all three replicas. One is enough to confirm it.',
      outcome: 'All three hold grey.',
      say: 'This is Cassandra. Reads also ask just one replica: here, the node’s own copy.',
      cards: { n3: { button: 'Write grey', prompt: 'Give all three replicas a first value.' } },
    },
    question: {
      given: 'Nodes read their own copy, and keep nothing for absent peers.',
      say: 'Think about which messages each node receives, and when. Cassandra normally keeps writes for an unreachable node. We have switched that off, so that a short partition behaves like a very long one.',
    },
    partition: {
      caption: 'A partition isolates n1. The nodes’ status messages, called gossip, no longer get through.',
      say: 'After several seconds without gossip from n1, the others mark it as down and stop sending writes to it.',
    },
    write: {
      caption: 'n2 writes blue.',
      outcome: 'One copy is enough to confirm it. n1 is left with grey.',
      say: 'One acknowledgement is enough, so the client has no idea that a replica was left out.',
      cards: { n2: { button: 'Write blue', prompt: 'n1 is unreachable, but one replica is enough.' } },
    },
    heal: {
      caption: 'The partition heals, and a minute passes.',
      outcome: 'Gossip flows again, but carries no data: n1 still holds grey.',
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
      outcome: 'n1 returns grey: a stale read, with no error anywhere.',
      say: 'Every request has succeeded. A dashboard of errors and uptime would look perfect.',
      cards: {
        n1: { button: 'Read', prompt: 'Your link has been back for a minute.' },
        n2: { button: 'Read', prompt: 'What does your copy say?' },
        n3: { button: 'Read', prompt: 'What does your copy say?' },
      },
    },
    result: { say: '“Eventually” is not a mechanism. Ask for ways in which n1 could learn about blue.' },
    handoff: {
      caption: 'First fix: n2 keeps the missed write as a hint.',
      outcome: 'After the heal, it hands blue over.',
      say: 'This is called hinted handoff. It is quick and automatic, but hints are collected only for the first three hours of an outage.',
    },
    'read-repair': {
      caption: 'Second fix, read repair: a read asks several copies.',
      outcome: 'It finds n1’s old value, and sends it blue.',
      say: 'Cassandra first compares checksums, which are not drawn. Read repair does nothing for reads from one replica, or for data that nobody reads.',
      cards: { n2: { button: 'Read all copies' } },
    },
    'anti-entropy': {
      caption: 'Third fix: an operator runs repair, which needs no hint and no reader.',
      say: 'Repair finds any difference, however old. It reads all the data, so operators schedule it, typically once a week. Entropy is the drift between the copies. Replicas compare hashes first, so that they send only what differs.',
      cards: { n1: { button: 'Run repair' } },
    },
    'both-fixes': {
      caption: 'The hint delivers only the early write, blue.',
      outcome: 'Only a repair finds the later square.',
      say: 'In this run hints are collected for 30 seconds instead of three hours.',
      cards: { n1: { button: 'Run repair' } },
    },
    summary: { takeaway: 'Replicas converge only if something resends or compares the data.' },
  },
  apply: {
    question:
      'During a long partition, n2 stopped keeping hints: the writes that n1 missed. What brings n1 fully up to date?',
    choices: ['The stored hints', 'A repair', 'Restarting n1'],
    explains:
      'Cassandra collects hints only for the first three hours of an outage, so later writes leave none. Only a repair compares all the data and finds them.',
  },
};
