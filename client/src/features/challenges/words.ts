import type { Progress } from '#shared/challenges/report.ts';
import { verdictWords } from './verdict-words.ts';

export const challengeWords = {
  list: 'Challenges',
  passed: 'passed',
  next: (title: string) => `Next challenge: ${title}`,
  setHomework: 'Set homework',
  homeworkLink: 'Homework link',
  aboutHomework:
    'Students get this challenge alone, and hand in a file with their program and its test result.',
  taskAndHints: 'Task and hints',
  hints: 'Hints',
  showHint: (number: number, count: number) => `Show hint ${number} of ${count}`,
  api: {
    title: 'What your program can use',
    entries: [
      ['node.id, node.peers, node.all', 'The names of this node, of the others and of all.'],
      [
        'node.on(type, handler)',
        'Handles a type of message. The handler gets the body and the sender, and may be async. The object that it returns is the reply.',
      ],
      ['node.send(to, body)', 'Sends a message without waiting for a reply. The body needs a type.'],
      [
        'node.ask(to, body, ms = 1000)',
        'Returns a promise of the reply. It rejects with an error reply, or after the timeout.',
      ],
      ['throw { code, text }', 'Sends an error reply. Code 11 means “not done”, and 0 “unknown”.'],
      ['node.show(table)', 'Puts the node’s values on its card in the picture.'],
      ['setTimeout, setInterval, Date.now', 'These follow the simulated time.'],
      [
        'console.error(…)',
        'Prints a note, which is listed with a failing run. console.log is reserved for messages.',
      ],
    ],
    more: 'Full reference and limits',
  },
  editor: 'Your program',
  keys: 'Ctrl+Enter to test. Esc, Tab to leave.',
  test: 'Test',
  cancel: 'Cancel',
  download: 'Download',
  reset: {
    action: 'Start over',
    title: 'Replace your program with the starter code?',
    text: 'Undo in the editor brings it back, until you close or reload this page.',
    confirm: 'Replace',
  },
  unstored: 'This browser isn’t saving your program. Download it before you leave the page.',
  progress: ({ phase, runs }: Progress) => {
    if (phase === 'shrinking') return 'Found a failure. Making it shorter…';
    return runs === 0 ? 'Starting…' : `No failure in ${runs} ${runs === 1 ? 'run' : 'runs'} so far…`;
  },
  testFailed: (message: string) => `${message}. Check your connection and reload the page.`,
  result: 'Result',
  verdicts: verdictWords,
  outdated: 'You have edited the program since this test.',
  proof:
    'This is the CAP theorem. The test ran your program twice. The runs differ only in the value written at n1, and n2 receives exactly the same in both. So any program either leaves a request unanswered or gives a wrong answer in one of them.',
  rightByChance: 'No failure here: n2’s answer happens to match this run’s write.',
  witness: 'The requests that prove it',
  noCopies: (key: string) => `To see each node’s value on its card, call node.show({ ${key}: value }).`,
  steps: (count: number) => `Everything that the test did (${count})`,
  notes: (count: number) => `Your program’s notes (${count})`,
  saveRecording: 'Save recording',
};
