import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const oldFlag: LessonWords = {
  title: 'Reading from a follower',
  question:
    'Group A is cut off, and n4 switches the feature off. Three seconds into the partition, what does n1 read?',
  choices: ['“On”', 'Nothing: not served', '“Off”'],
  headline: 'n1 still answers “on”.',
  term: {
    name: 'Stale read',
    definition: 'A read that returns an old value after a newer write has been confirmed.',
  },
  decides:
    'The read at n1 during the partition. It succeeded and returned “on”, two seconds after “off” had been confirmed.',
  explains:
    'The picture looks back at the write and the two reads. A value with a question mark is stored, but not final yet. n3 also stored “off”, but is not drawn. Each node answers reads from its own copy. n1 had not yet noticed the partition, so it returned the last value that it knew, two seconds after “off” was confirmed. A majority for writes does not make reads current. Always ask how a system serves its reads.',
  hint: 'Compare with “Leaders and network partitions”, where etcd checked each read with a majority and returned an error. Ask for one setting where a few seconds of stale reads are harmless, and one where they are not.',
  interview: 'Can ZooKeeper return stale data?',
  answer:
    'Yes. Each server answers reads from its own copy, which may lag. Calling sync first narrows the gap but is not a guarantee, because a deposed leader can answer it without a quorum. Only writes are linearizable.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'ZooKeeper is a small database for settings that many programs share. It keeps a copy on each of five nodes, and is usually described as consistent. Ours holds a flag that switches a feature of a website on or off.',
        'If you switch the feature off and get a confirmation, is it off for everybody? You will test that.',
      ),
    },
    on: {
      caption: 'n3 switches the feature on. Every write goes through one node, the leader.',
      outcome: 'The write is confirmed once a majority of the nodes has it.',
      explanation:
        'The leader wears the crown, and the other nodes are its followers. The leader sends each write to all of them, but waits only for a majority: three of the five, counting itself. The dots on the request count them. Then n3 gets its OK. The groups A and B will matter later.',
      say: 'Writes work as in “Leaders and network partitions”.',
      cards: { n3: { button: 'Switch on', prompt: 'Release the new feature.' } },
    },
    local: {
      caption: 'A read needs no other node: a follower answers from its own copy.',
      outcome: 'n1 and n2 both say “on”.',
      explanation:
        'No message travels for these reads. Settings are read far more often than they change, so ZooKeeper makes reading as cheap as possible.',
      cards: {
        n1: { button: 'Check flag', prompt: 'Is the feature on or off?' },
        n2: { button: 'Check flag', prompt: 'Is the feature on or off?' },
      },
    },
    heartbeats: {
      caption: 'The leader keeps sending small messages, called heartbeats, to all its followers.',
      explanation:
        'Heartbeats tell a follower that it is still connected to the leader. A follower that hears none for ten seconds stops serving requests. It waits that long so that a brief hiccup does not take it out of service.',
    },
    question: {
      given: 'A follower reads its own copy, and stops after 10 seconds of silence.',
      explanation:
        'The feature has a bug, and must be switched off. But the link between group A and group B is about to fail, so that no message crosses. This is called a network partition. n4 writes one second into it, and n1 reads two seconds later.',
    },
    off: {
      caption: 'The partition cuts group A off. n4 switches the feature off.',
      outcome: 'Three of the five nodes confirm the write. Group A hears nothing.',
      explanation:
        'The zigzag is the partition. Group B has the leader and a majority, so the write goes through. Whoever flipped the switch sees an OK, and believes that the feature is off everywhere.',
      cards: { n4: { button: 'Switch off', prompt: 'The feature has a bug. Turn it off.' } },
    },
    stale: {
      caption: 'n5 and n1 check the flag in ZooKeeper.',
      outcome: 'n1 asks nobody, and its copy still says “on”.',
      explanation:
        'n1 has heard nothing for only three seconds, so it still serves requests. Its answer is stale: a confirmed write has already replaced that value. The picture marks it in red, but the program that asked gets an ordinary reply, and cannot tell.',
      say: 'Ask the student at n1 whether anything in the reply looks suspicious.',
      cards: {
        n5: { button: 'Check flag', prompt: 'Is the feature on or off?' },
        n1: { button: 'Check flag', prompt: 'Is the feature on or off?' },
      },
      faq: [
        {
          question: 'Can this happen without a partition?',
          answer:
            'Yes. A write is confirmed once a majority has it, so any other follower may be a little behind. A partition only makes the gap longer.',
        },
      ],
    },
    sync: {
      caption:
        'n2 is more careful: it calls sync, which asks the leader for the latest writes before reading.',
      outcome: 'No reply comes, so n2’s read ends unanswered instead of giving “on”.',
      explanation:
        'The picture shows n2’s question stopping at the partition. Here, sync gives the program an error rather than an old value. About ten seconds into the partition, group A notices the silence, and stops serving reads altogether.',
      cards: { n2: { button: 'Sync, then check', prompt: 'Catch up with the leader before you answer.' } },
      faq: [
        {
          question: 'Does sync guarantee the latest value?',
          answer:
            'Not quite. If the leader itself is cut off, the other nodes elect a new one. For a moment the old leader does not know that, and can still answer a sync with an old value.',
          forStudents: true,
        },
      ],
    },
    result: {
      reason: 'n1 answers from its own copy, and has not yet noticed that it is cut off.',
    },
    lagging: {
      caption: 'The write is confirmed while it is still on its way to n1.',
      outcome: 'You read the new photo at n2. Later, your friend still gets the old one at n1.',
      explanation:
        'There is no partition here: the link from the leader to n1 is merely slow. The leader and n2 are a majority, so they confirm the write without n1. Any follower can lag like this, and a partition only makes it last longer.',
    },
    apply: {
      given: 'A write waits for two of the three nodes. A read uses the node’s own copy.',
      explanation:
        'This ZooKeeper has three nodes, and stores your profile photo. You use n2, and your friend uses n1. Think about which nodes a write waits for before it is confirmed, and which it does not.',
    },
    summary: {
      takeaway:
        'A majority for writes does not make a follower’s reads current. Reading one copy is fast, but can return an old value.',
      explanation:
        'Reading from a follower is fine where a slightly old value does no harm. A read that decides something important must check with other nodes, and accept that it can fail.',
      faq: [
        {
          question: 'Is a read-only copy of an SQL database any different?',
          answer:
            'Usually not. Unless writes wait until that copy shows them, it can lag behind the main server at any time, and a partition makes the lag last longer. Send a read that decides something, such as a password check, to the main server, and accept that it can fail.',
          forStudents: true,
        },
      ],
    },
  },
  apply: {
    question:
      'You change your photo, and see the new one. When can a friend who reads at n1 still get the old one?',
    choices: ['Never', 'Whenever n1 lags', 'Only in a partition'],
    explains:
      'A majority confirmed the write without n1, whose link from the leader is slow. Until the write arrives, n1 answers with its old copy. No partition is needed.',
  },
};
