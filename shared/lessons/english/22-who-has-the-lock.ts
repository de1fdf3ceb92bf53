import type { LessonWords } from '../../teaching/lesson.ts';

export const whoHasTheLock: LessonWords = {
  title: 'Locks and leases',
  question:
    'A freezes for 15 seconds. B requests the lock and saves an edit. A resumes and saves its edit. What is on the page?',
  choices: ['B’s edit', 'A’s edit', 'A’s first draft'],
  headline: 'A overwrites B’s edit, using a lease that has expired.',
  term: {
    name: 'Fencing token',
    definition:
      'A number that grows with each new lock holder, so that storage can reject writes from an earlier one.',
  },
  labels: { n1: 'Lock service', n2: 'Storage', n3: 'Editor A', n4: 'Editor B', printer: 'lock' },
  runs: { main: 'Lease only', fenced: 'Lease with fencing tokens' },
  decides:
    'The final reads of the page, which returned A’s edit. With fencing tokens, storage rejected that write and B’s edit stayed.',
  explains:
    'A’s lease expired while A was frozen, so the lock service gave the lock to B. A resumed without knowing that, and storage accepted its write. A lock alone cannot stop a former holder: storage has to check a fencing token.',
  hint: 'Have Editor A close their eyes during the freeze, then carry on as if nothing had happened. There is no partition in this lesson, but to the lock service a frozen node looks exactly like one.',
  interview: 'A process holds a distributed lock and pauses for a minute. What can go wrong?',
  answer:
    'Its lease expires and another process takes the lock, but the first one resumes and still writes. To prevent that, send a fencing token with every write, and have storage reject tokens lower than the highest it has seen.',
  slides: {
    lobby: {
      say: 'Two editors share one page, and a lock makes them take turns. One of you runs the lock service, and one the storage that holds the page.',
    },
    lock: {
      caption: 'Editor A takes the lock on a shared page.',
      outcome: 'The lock is a lease: it expires in 10 seconds unless renewed.',
      say: 'A running editor renews its lease every few seconds. The time limit is there so that a crashed editor cannot keep the lock for ever.',
      cards: { n3: { button: 'Take the lock', prompt: 'You need the lock before you edit the page.' } },
    },
    draft: {
      caption:
        'A saves a draft. Editors save only when they believe they hold the lock; storage does not check.',
      say: 'The lock service and the storage are separate machines. This is how most locks are used: every program takes the lock first, and the storage trusts them.',
      cards: { n3: { button: 'Save draft', prompt: 'You hold the lock. Save your first draft.' } },
    },
    question: {
      say: 'A frozen program does nothing at all, and later continues exactly where it stopped. Think about what each of the four machines knows.',
    },
    freeze: {
      caption: 'A freezes and cannot renew its lease. Ten seconds later, the lease has expired.',
      say: 'Editor A, close your eyes. The lock service cannot tell whether you have crashed or are only slow.',
      faq: [
        {
          question: 'Do programs really freeze for that long?',
          answer:
            'Yes. Garbage collection, swapping or a suspended virtual machine can stop a process for seconds or minutes.',
        },
      ],
    },
    takeover: {
      caption: 'Editor B requests the lock.',
      outcome: 'A’s lease has expired, so B gets it.',
      say: 'The lock service is doing its job correctly. By its records there is exactly one holder.',
      cards: { n4: { button: 'Take the lock', prompt: 'You want to edit the page too.' } },
    },
    edit: {
      caption: 'B, the rightful lock holder, saves its edit.',
      outcome: 'The page now holds B’s work.',
      say: 'B has followed every rule. A is still frozen and has seen none of this.',
      cards: { n4: { button: 'Save B’s edit', prompt: 'The lock is yours. Save your work.' } },
    },
    wake: {
      caption: 'A resumes, unaware of the pause.',
      outcome: 'Now two editors believe they hold the lock.',
      say: 'Editor A, open your eyes. The last thing you know is that you hold the lock.',
      faq: [
        {
          question: 'Why doesn’t A check its lease just before saving?',
          answer:
            'That narrows the gap but cannot close it. A could freeze between the check and the write, or the write could be delayed in the network.',
        },
      ],
    },
    'late-write': {
      caption: 'A saves its edit with the expired lease.',
      outcome: 'Storage accepts it and overwrites B’s edit.',
      say: 'Storage never talks to the lock service. To storage, this is a write like any other.',
      cards: { n3: { button: 'Save A’s edit', prompt: 'As far as you know, you still hold the lock.' } },
    },
    check: {
      caption: 'The lock service and storage check the page.',
      outcome: 'B holds the lock, yet the page shows A’s edit.',
      say: 'Ask the students at the lock service and the storage whether they did anything wrong. Neither reported an error.',
      cards: {
        n1: { button: 'Read page', prompt: 'You gave the lock to B. Did it protect B’s work?' },
        n2: { button: 'Read page', prompt: 'Whose edit are you storing?' },
      },
    },
    result: {
      say: 'Everyone followed the rules, and B’s work is still gone. Ask which machine could have stopped A’s write, and what it would need to know.',
    },
    tokens: {
      caption: 'The fix: every write carries its lease’s number, a fencing token.',
      outcome: 'B saves with token 2, and storage remembers it.',
      say: 'This is the same story with one change. Storage now rejects any token lower than the highest it has seen.',
    },
    fenced: {
      caption: 'A resumes and saves with token 1.',
      outcome: 'Storage has already seen token 2, so it rejects the write.',
      say: 'A is just as mistaken as before, but can no longer do harm. The check needs no clock, only a comparison of two numbers.',
    },
    compare: {
      caption: 'The same freeze, twice.',
      outcome: 'Only the fencing token keeps the former lock holder out.',
      say: 'In both runs, two editors believed they held the lock. Safety came from the storage checking the token.',
      checks: {
        rejected: { label: 'A’s late write', yes: 'Rejected', no: 'Accepted' },
        kept: { label: 'B’s edit', yes: 'Kept', no: 'Overwritten' },
      },
    },
  },
  apply: {
    question:
      'Storage checks fencing tokens. Four writes arrive, with tokens 7, 9, 8 and 9. Which does it reject?',
    choices: ['None of them', 'Only the 8', 'The 7 and the 8', 'The 8 and the second 9'],
    explains:
      'Storage rejects a token lower than the highest it has seen so far. The 7 arrived before any 9, and the holder of 9 may write as often as it likes.',
  },
};
