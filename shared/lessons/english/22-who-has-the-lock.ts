import type { LessonWords } from '../../teaching/lesson.ts';

export const whoHasTheLock: LessonWords = {
  title: 'Locks and leases',
  question: 'A freezes, B takes the lock and saves, and then A saves. What ends up on the page?',
  choices: ['B’s edit', 'A’s edit', 'A’s first draft'],
  headline: 'A overwrites B’s edit with an expired lease.',
  term: {
    name: 'Fencing token',
    definition: 'A number that grows with each new lock holder.',
  },
  labels: { n1: 'Lock service', n2: 'Storage', n3: 'Editor A', n4: 'Editor B', printer: 'lock' },
  runs: { main: 'Lease only', fenced: 'With tokens' },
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
      outcome: 'The lock is a lease: it expires after 10 seconds.',
      say: 'A running editor renews its lease every few seconds. The time limit is there so that a crashed editor cannot keep the lock for ever.',
      cards: { n3: { button: 'Take the lock', prompt: 'You need the lock before you edit the page.' } },
    },
    draft: {
      caption: 'A saves a draft to storage, and keeps renewing its lease.',
      say: 'The lock service and the storage are separate machines, and storage never asks who holds the lock. This is how most locks are used: every program takes the lock first, and the storage trusts them.',
      cards: { n3: { button: 'Save draft', prompt: 'You hold the lock. Save your first draft.' } },
    },
    question: {
      given: 'Leases last 10 s. Storage does not check them.',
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
      outcome: 'Storage accepts it, although B holds the lock.',
      say: 'Storage never talks to the lock service. To storage, this is a write like any other.',
      cards: { n3: { button: 'Save A’s edit', prompt: 'As far as you know, you still hold the lock.' } },
    },
    check: {
      caption: 'B reloads.',
      outcome: 'B holds the lock, yet its edit is gone.',
      say: 'Follow A’s lease until it ends, and then find A’s write. Ask the students at the lock service and the storage whether they did anything wrong. Neither reported an error.',
      cards: {
        n1: { button: 'Look at the page', prompt: 'You gave the lock to B. Did it protect B’s work?' },
        n2: { button: 'Look at the page', prompt: 'Whose edit are you storing?' },
        n4: { button: 'Reload', prompt: 'Is your edit still there?' },
      },
    },
    result: {
      say: 'Everyone followed the rules, and B’s work is still gone. Ask which machine could have stopped A’s write, and what it would need to know.',
    },
    fencing: {
      caption: 'The fix: storage rejects tokens below the highest seen.',
      say: 'A is just as mistaken as before, but can no longer do harm. The check needs no clock, only a comparison of two numbers. The lock service hands out the numbers, but it is the storage that enforces them.',
    },
    unseen: {
      caption: 'Storage has not seen token 2 yet.',
      outcome: 'It accepts A’s write, although the lease has expired.',
      say: 'Storage compares a token only with those that it has seen. If B had already read the page, it would miss this edit, so a new holder should present its token before it reads.',
    },
    apply: { given: 'Storage rejects tokens below the highest it has seen.' },
    summary: { takeaway: 'A lease can expire unnoticed, so storage must check tokens.' },
  },
  apply: {
    question:
      'A’s lease expired while it was frozen. B has token 2, but has not saved. What happens to A’s write, with token 1?',
    choices: ['It is rejected', 'It is accepted', 'It cancels B’s lease'],
    explains:
      'Storage rejects only a token lower than the highest it has seen, and it has not seen 2 yet. A is shut out only from B’s first write on.',
  },
};
