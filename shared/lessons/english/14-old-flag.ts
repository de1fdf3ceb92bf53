import type { LessonWords } from '../../teaching/lesson.ts';

export const oldFlag: LessonWords = {
  title: 'Reading from a follower',
  question:
    'A is cut off, and n4 switches the feature off. Three seconds into the partition, what does n1 read?',
  choices: ['“On”', 'An error', '“Off”'],
  headline: 'n1 still answers “on”, from its own copy.',
  term: {
    name: 'Stale read',
    definition: 'A read that returns an old value after a newer write has been confirmed.',
  },
  decides:
    'The read at n1 during the partition. It succeeded and returned “on”, two seconds after “off” had been confirmed.',
  explains:
    'ZooKeeper’s writes need a majority, but each node answers reads from its own copy. n1 had not yet noticed the partition, so it returned the last value it knew. Calling sync first makes a follower catch up with its leader, which fails if the leader is unreachable.',
  hint: 'Compare with “Leaders and network partitions”, where etcd checked each read with a majority and returned an error. Ask for one setting where a few seconds of stale reads are harmless, and one where they are not.',
  interview: 'Can ZooKeeper return stale data?',
  answer:
    'Yes. Each server answers reads from its own copy, which may lag. Calling sync first narrows the gap but is no guarantee, because a deposed leader can answer it without a quorum. Only writes are linearizable.',
  slides: {
    lobby: {
      say: 'ZooKeeper stores settings that many programs share, and is usually called a consistent system. Ours holds a flag that switches a feature on or off.',
    },
    on: {
      caption: 'n3 switches a feature on, through the leader.',
      outcome: 'The write succeeds once a majority has it.',
      say: 'Writes work as in “Leaders and network partitions”. The nodes that are not the leader are called followers.',
      cards: { n3: { button: 'Switch on', prompt: 'Release the new feature.' } },
    },
    local: {
      caption: 'A read needs no other node: a follower uses its own copy.',
      outcome: 'n1 and n2 both say “on”.',
      say: 'Settings are read far more often than they change, so ZooKeeper makes reading cheap.',
      cards: {
        n1: { button: 'Check flag', prompt: 'Is the feature on or off?' },
        n2: { button: 'Check flag', prompt: 'Is the feature on or off?' },
      },
    },
    heartbeats: {
      caption: 'The leader sends heartbeats to all of its followers.',
      say: 'A follower that hears none for ten seconds stops serving. It waits that long so that a brief hiccup does not take it out of service.',
    },
    question: {
      given: 'Followers read their own copy, and stop after 10 s of silence.',
      say: 'The feature has a bug and must be switched off. The leader is on side B, and the partition is only three seconds old when n1 is asked.',
    },
    off: {
      caption: 'A partition cuts A off. n4 switches the feature off.',
      outcome: 'Three of five nodes confirm. A hears nothing.',
      say: 'The operator sees a confirmation and believes that the feature is off everywhere.',
      cards: { n4: { button: 'Switch off', prompt: 'The feature has a bug. Turn it off.' } },
    },
    stale: {
      caption: 'n5 and n1 check the flag.',
      outcome: 'n1 asks nobody, and its copy still says “on”.',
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
      caption: 'n2 calls sync: it asks the leader before it reads.',
      outcome: 'No reply comes, so it gives an error instead of “on”.',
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
    lagging: {
      caption: 'The write is still on its way to n1.',
      outcome: 'n2 returns the new photo, and then n1 the old one.',
      say: 'A slow link is enough. The write was safe all along, and n1 will have it in a moment.',
    },
    apply: { given: 'The follower n1 reads its own copy.' },
    summary: {
      takeaway: 'A majority for writes does not make a follower’s reads current.',
      faq: [
        {
          question: 'Is a read replica of an SQL database any different?',
          answer:
            'No. It lags behind its primary, for as long as a partition lasts. Send a read that decides something, such as a password check, to the primary, and accept that it can fail.',
        },
      ],
    },
  },
  apply: {
    question: 'You change your photo, and see the new one. When can a friend at n1 still get the old one?',
    choices: ['Never', 'Whenever n1 lags', 'Only in a partition'],
    explains:
      'A majority confirmed the write without n1, whose link from the leader is slow. Until the write arrives, n1 answers with its old copy. No partition is needed.',
  },
};
