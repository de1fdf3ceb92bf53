import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const whoHasTheLock: LessonWords = {
  title: 'Locks and leases',
  question:
    'Editor A freezes for 15 seconds. Meanwhile, B takes the lock and saves. Then A wakes up and saves. What ends up on the page?',
  choices: ['B’s edit', 'A’s edit', 'A’s first draft'],
  headline: 'A’s edit overwrites B’s.',
  term: {
    name: 'Fencing token',
    definition: 'A number that grows with each new lock holder, and is sent with every write.',
  },
  labels: { n1: 'Lock service', n2: 'Storage', n3: 'Editor A', n4: 'Editor B', printer: 'lock' },
  runs: { main: 'Lease only', fenced: 'With tokens' },
  decides:
    'The final reads of the page, which returned A’s edit. With fencing tokens, storage refused that write and B’s edit stayed.',
  explains:
    'A’s lease expired while A was frozen, so the lock service rightly gave the lock to B. A woke up without knowing that, and storage accepted its write. Everybody followed the rules, and B’s work is still gone. A lock alone cannot stop a former holder: the storage itself has to refuse the write.',
  hint: 'Have Editor A close their eyes during the freeze, then carry on as if nothing had happened. There is no partition in this lesson, but to the lock service a frozen node looks exactly like one.',
  interview: 'A process holds a distributed lock and pauses for a minute. What can go wrong?',
  answer:
    'Its lease expires and another process takes the lock, but the first one resumes and still writes. To prevent that, send a fencing token with every write, and have storage refuse tokens lower than the highest it has seen.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Two editing programs, on different computers, share one page. To keep them from overwriting each other, they take turns: only the one that holds the lock may save. A third computer, the lock service, hands out the lock, and a fourth stores the page.',
        'Within one program, a lock makes that safe. You will find out whether it still does across a network.',
      ),
      say: 'One student of each cluster runs the lock service, and one the storage.',
    },
    lock: {
      caption: 'Editor A takes the lock on a shared page.',
      outcome: 'The lock is a lease: it expires after 10 seconds, unless A renews it.',
      explanation:
        'A lock without a time limit would be dangerous: an editor that crashed would keep it for ever. So a running editor renews its lease every few seconds. If the renewals stop, the lock service takes the lock back.',
      cards: { n3: { button: 'Take the lock', prompt: 'You need the lock before you edit the page.' } },
    },
    draft: {
      caption: 'A saves a draft to storage, and keeps renewing its lease.',
      explanation:
        'The lock service and the storage are separate computers, and storage never asks who holds the lock. This is how most locks are used. Every program takes the lock first, and the storage trusts them to do so.',
      cards: { n3: { button: 'Save draft', prompt: 'You hold the lock. Save your first draft.' } },
    },
    question: {
      given: 'A lease lasts 10 seconds. Storage does not check who holds the lock.',
      explanation:
        'A frozen program does nothing at all. Later it continues exactly where it stopped, and does not know that time has passed. In the picture, the freeze and the dashed requests are still to come. A cannot renew its lease while it is frozen, so the lease ends first. Think about what each of the four computers knows.',
    },
    freeze: {
      caption: 'A freezes, so it cannot renew its lease. Ten seconds later, the lease has expired.',
      explanation:
        'The lock service cannot tell whether A has crashed or is only slow, so it frees the lock. A’s own memory still says “I hold the lock”.',
      say: 'Ask the student at Editor A to close their eyes.',
      faq: [
        {
          question: 'Do programs really freeze for that long?',
          answer:
            'Yes. Garbage collection, a shortage of memory or a suspended virtual machine can stop a program for seconds or minutes.',
          forStudents: true,
        },
      ],
    },
    takeover: {
      caption: 'Editor B requests the lock.',
      outcome: 'A’s lease has expired, so B gets it.',
      explanation:
        'The lock service is doing its job correctly. By its records, there is exactly one holder.',
      cards: { n4: { button: 'Take the lock', prompt: 'You want to edit the page too.' } },
    },
    edit: {
      caption: 'B, the rightful lock holder, saves its edit.',
      outcome: 'The page now holds B’s work.',
      explanation: 'B has followed every rule. A is still frozen, and has seen none of this.',
      cards: { n4: { button: 'Save B’s edit', prompt: 'The lock is yours. Save your work.' } },
    },
    wake: {
      caption: 'A wakes up, and carries on where it stopped.',
      outcome: 'Now both editors believe that they hold the lock.',
      explanation:
        'A had already checked that it holds the lock, and its next step is to save. We can see that the lease has expired. But A does not check again.',
      say: 'Ask the student at Editor A to open their eyes. The last thing that they know is that they hold the lock.',
      faq: [
        {
          question: 'Why doesn’t A check its lease just before saving?',
          answer:
            'That narrows the gap but cannot close it. A could freeze between the check and the write, or the write could be delayed in the network.',
          forStudents: true,
        },
      ],
    },
    'late-write': {
      caption: 'A saves its edit, although its lease has expired.',
      outcome: 'Storage accepts it, although B holds the lock.',
      explanation:
        'Storage never talks to the lock service. To storage, this is a write like any other, so it replaces B’s edit.',
      cards: { n3: { button: 'Save A’s edit', prompt: 'As far as you know, you still hold the lock.' } },
    },
    check: {
      caption: 'The page is read again.',
      outcome: 'B holds the lock, yet its reload shows that its edit is gone.',
      explanation:
        'The picture also shows who held the lease, and when. B saved while it held the lease, and got an OK. A’s save came four seconds later, and got an OK too. None of the four computers has reported an error.',
      say: 'Ask the students at the lock service and the storage whether they did anything wrong.',
      cards: {
        n1: { button: 'Look at the page', prompt: 'You gave the lock to B. Did it protect B’s work?' },
        n2: { button: 'Look at the page', prompt: 'Whose edit are you storing?' },
        n4: { button: 'Reload', prompt: 'Is your edit still there?' },
      },
    },
    result: {
      reason: 'A did not know that its lease had expired, and storage did not check.',
      say: 'Ask which machine could have stopped A’s write, and what it would need to know.',
    },
    fencing: {
      caption:
        'The fix: every lock comes with a number, its token. Storage refuses a token that is lower than one it has seen.',
      explanation:
        'A got token 1, and B got token 2. Each save carries its editor’s token, and storage remembers the highest that it has seen. B’s save raises that to 2, so storage refuses A’s late write with token 1. A is just as mistaken as before, but can no longer do harm. The check needs no clock, and storage still never talks to the lock service.',
    },
    unseen: {
      caption: 'Storage has not seen token 2 yet.',
      outcome: 'So storage accepts A’s write, although A’s lease has expired.',
      explanation:
        'Storage compares a token only with those that it has seen. A is shut out only once B has shown its token to storage. So a new holder should send its token to storage at once, before it reads the page.',
    },
    apply: {
      given: 'Storage refuses tokens below the highest it has seen.',
      explanation:
        'This time, A wakes up a little sooner, before B has sent anything to storage. Think about which tokens storage has seen so far.',
    },
    summary: {
      takeaway:
        'A lease can expire without its holder noticing. Fencing tokens make that safe, but only if the storage checks them.',
      explanation:
        'A program can be paused at any moment, so it can never be sure that it still holds a lock. The lock service hands out the tokens, and the storage enforces them.',
    },
  },
  apply: {
    question:
      'A’s lease expired while it was frozen. B has token 2, but has not saved yet. What happens to A’s write, which has token 1?',
    choices: ['It is refused', 'It is accepted', 'It cancels B’s lease'],
    explains:
      'Storage refuses only a token lower than the highest it has seen, and it has not seen 2 yet. A is shut out only from B’s first write on.',
  },
};
