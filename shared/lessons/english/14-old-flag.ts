import type { LessonWords } from '../../teaching/lesson.ts';

const check = { button: 'Check flag', prompt: 'Is the feature on or off?' };

export const oldFlag: LessonWords = {
  title: 'Reading from a follower',
  question:
    'A partition cuts A off from the leader. B switches the feature off. Two seconds later, n1 checks the flag. What does it get?',
  choices: ['“On”', 'An error', '“Off”'],
  headline: 'n1 still answers “on”, from its own outdated copy.',
  term: {
    name: 'Stale read',
    definition: 'A read that returns an old value after a newer write has been confirmed.',
  },
  decides:
    'The read at n1 during the partition. It succeeded and returned “on”, two seconds after “off” had been confirmed.',
  explains:
    'ZooKeeper’s writes need a majority, but each node answers reads from its own copy. n1 had not yet noticed the partition, so it returned the last value it knew. Calling sync first makes a follower catch up with its leader, which fails if the leader is unreachable.',
  hint: 'Compare with lesson 1, where etcd checked each read with a majority and returned an error. Ask for one setting where a few seconds of stale reads are harmless, and one where they are not.',
  interview: 'Can ZooKeeper return stale data?',
  answer:
    'Yes. Each server answers reads from its own copy, which may lag. Calling sync first narrows the gap but is no guarantee, because a deposed leader can answer it without a quorum. Only writes are linearizable.',
  slides: {
    lobby: {
      say: 'ZooKeeper stores settings that many programs share, and is usually called a consistent system. Ours holds a flag that switches a feature on or off.',
    },
    on: {
      caption:
        'ZooKeeper stores a feature flag, and n3 switches it on. Every write needs the leader and a majority.',
      say: 'Writes work as in lesson 1. The nodes that are not the leader are called followers.',
      cards: { n3: { button: 'Switch on', prompt: 'Release the new feature.' } },
    },
    local: {
      caption: 'Reads are faster: each node answers from its own copy.',
      outcome: 'n1 and n2 both say “on”.',
      say: 'Settings are read far more often than they change, so ZooKeeper makes reading cheap.',
      cards: { n1: check, n2: check },
    },
    timeout: {
      caption: 'A follower stops serving clients once it has heard nothing from the leader for ten seconds.',
      say: 'It waits that long so that a brief hiccup does not take it out of service.',
    },
    question: {
      say: 'The feature has a bug and must be switched off. The leader is on side B, and the partition is only three seconds old when n1 is asked.',
    },
    off: {
      caption: 'A network partition cuts A off. n4 switches the feature off.',
      outcome: 'Three of five nodes confirm the write.',
      say: 'The operator sees a confirmation and believes that the feature is off everywhere.',
      cards: { n4: { button: 'Switch off', prompt: 'The feature has a bug. Turn it off.' } },
    },
    current: {
      caption: 'n5 checks the flag.',
      outcome: 'Its copy has the change, so it says “off”.',
      say: 'On the leader’s side, all is as expected.',
      cards: { n5: check },
    },
    stale: {
      caption: 'n1 checks the flag, unaware of the partition.',
      outcome: 'Its copy still says “on”: a stale read.',
      say: 'Ask the student at n1 whether anything in the reply looks suspicious.',
      cards: { n1: check },
      faq: [
        {
          question: 'Can this happen without a partition?',
          answer:
            'Yes. A write is confirmed once a majority has it, so any other follower may be a little behind. A partition only makes the gap longer.',
        },
      ],
    },
    sync: {
      caption: 'n2 calls sync, to catch up with the leader before reading.',
      outcome: 'It gets an error instead of a stale answer.',
      say: 'Here the client chooses no answer over an old one. Meanwhile side A notices the silence and stops serving reads altogether.',
      cards: { n2: { button: 'Sync, then check', prompt: 'Catch up with the leader before you answer.' } },
      faq: [
        {
          question: 'Does sync guarantee the latest value?',
          answer:
            'Not quite. The leader answers a sync without asking a majority, so a leader that has been replaced and does not know it yet can still give an old value.',
        },
      ],
    },
    result: {
      say: 'A majority for writes does not make reads current. Always ask how a system serves its reads.',
    },
  },
  apply: {
    question:
      'You change your profile photo, and the leader confirms it. Reloading shows the old photo, then later the new one. What is the likeliest cause?',
    choices: ['The write was lost', 'A lagging follower served the read', 'The write had no majority'],
    explains:
      'The write was confirmed and did appear, so it was safe all along. The first reload was a stale read from a copy that had not caught up.',
  },
};
