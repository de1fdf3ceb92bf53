import type { LessonWords } from '../../teaching/lesson.ts';

export const acrossTheWorld: LessonWords = {
  title: 'Replicas on three continents',
  question: 'How long does a write at the leader take?',
  choices: ['About 2 ms', 'About 80 ms', 'About 150 ms', 'About 230 ms'],
  headline: 'About 80 ms: a majority needs one node in Europe.',
  term: {
    name: 'PACELC',
    definition: 'In a Partition, choose Availability or Consistency. Else, choose Latency or Consistency.',
  },
  labels: {
    A: 'US',
    B: 'Europe',
    C: 'Asia',
    n1: 'US 1',
    n2: 'US 2',
    n3: 'Europe 1',
    n4: 'Europe 2',
    n6: 'US 3',
    n5: 'Asia 1',
  },
  runs: {
    main: 'Majority, US leader',
    europe: 'Majority, European leader',
    async: 'Confirm first, replicate later',
  },
  decides: 'The time that the leader’s write took, which was one round trip between the US and Europe.',
  explains:
    'The two US nodes are not a majority, so the leader waits for the nearest third copy, in Europe. It does not wait for Asia. Even when nothing is broken, strong consistency costs a round trip to a majority; skipping the wait risks stale reads.',
  hint: 'Have the students in the US, Europe and Asia compare how long their writes took. Without the wait, the copies agree again within a second, but “eventually” promises no time at all, and a partition can make it hours.',
  interview: 'What does strong consistency cost when nothing is broken?',
  answer:
    'Latency. Each write, and each linearizable read, waits for other nodes, and the wait grows with the distance to the nearest majority.',
  slides: {
    lobby: { say: 'Nothing will fail in this lesson. The only obstacle is the speed of light.' },
    regions: {
      caption: 'The leader is in the US. Its messages take 40 ms to reach Europe, and 75 ms to reach Asia.',
      say: 'This is etcd. Spreading the nodes like this lets the data survive the loss of any one region. The leader sends each write to all nodes at once, and counts itself towards the majority.',
    },
    question: {
      given: 'It needs 3 of 5 nodes. Europe is 40\u00a0ms away, one way.',
      say: 'Put the five nodes in the order in which their acknowledgements arrive.',
    },
    'at-leader': {
      caption: 'The leader writes grey.',
      outcome: 'The third copy is in Europe: 40 ms there, and 40 ms back.',
      say: 'The second US node answers at once, and Europe completes the majority. Asia’s answer comes too late to matter, and is not drawn.',
      cards: { n1: { button: 'Write grey', prompt: 'You are the leader. Note how long it takes.' } },
    },
    'from-asia': {
      caption: 'Asia writes blue.',
      outcome: 'About 160 ms to the leader and back, plus 80 for its majority.',
      say: 'The other nodes have had their turns before it. Five such writes in a row would take more than a second.',
      faq: [
        {
          question: 'Would faster servers help?',
          answer:
            'No. Nearly all of this time is spent in the cable. Light in fibre covers about 200 kilometres per millisecond.',
        },
      ],
      cards: {
        n2: { button: 'Write orange', prompt: 'Europe is about to read.' },
        n3: { button: 'Read', prompt: 'The US has just started a write.' },
        n4: { button: 'Write purple', prompt: 'You are in Europe. Note how long it takes.' },
        n5: { button: 'Write blue', prompt: 'You are in Asia. Note how long it takes.' },
      },
    },
    result: {
      say: 'There was no partition, and consistency still had a price. Ask how a write could be made to take only 2 ms.',
    },
    'speed-up': {
      caption: 'Customers abroad want faster writes. What do you change?',
      options: { async: 'Confirm first, replicate later', europe: 'Move the leader to Europe' },
      say: 'Each option has a price. Ask who will pay it.',
    },
    'us-pays': {
      caption: 'The leader is now in Europe. US 1 writes grey.',
      outcome: 'It now takes two round trips across the Atlantic.',
      say: 'The US now makes the extra round trip that Europe used to make.',
    },
    'europe-leads': {
      caption: 'Europe 2 writes purple.',
      outcome: 'It leads, but its third copy is still an ocean away.',
      say: 'No region has three nodes, so every write crosses an ocean, wherever the leader is.',
    },
    stale: {
      caption: 'The US confirms orange at once. Europe reads 20 ms later.',
      outcome: 'Orange is still crossing the Atlantic: a stale read.',
      say: 'The write has been confirmed, but Europe cannot know about it yet. A moment later all copies will agree.',
      faq: [
        {
          question: 'Does 40 ms of staleness matter?',
          answer:
            'Not for a like count. It does for a lock, a unique user name, or the last seat on a flight.',
        },
      ],
    },
    compare: {
      caption: 'No partition in any of these runs.',
      outcome: 'The choice is still there: low latency or consistency.',
      say: 'CAP describes the rare bad day. This trade-off applies to every request on every good day.',
      checks: {
        fast: { label: 'Writes', yes: 'Instant', no: '80 ms or more' },
        fresh: { label: 'Reads in Europe', yes: 'Up to date', no: 'Stale' },
      },
    },
    pacelc: {
      caption: 'Without the wait, Asia’s write is instant, but other copies lag.',
      say: 'The first half is the CAP theorem. The second half is today’s lesson.',
    },
    'one-region': {
      caption: 'Three US nodes are a majority.',
      outcome: 'The write is confirmed before another region has it.',
      say: 'If the US region failed now, this confirmed write would exist nowhere else.',
    },
    apply: { given: 'It needs 3 of 5 nodes.' },
    summary: { takeaway: 'A consistent write costs a round trip to the nearest majority.' },
  },
  apply: {
    question: 'One European node moves to the US. How long does a write at the leader take now?',
    choices: ['About 80 ms', 'About 40 ms', 'About 2 ms'],
    explains:
      'Three US nodes are a majority, so writes take about 2 ms. But if that region fails, the two remaining nodes have no majority, and may lack the latest writes.',
  },
};
