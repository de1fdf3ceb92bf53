import { defineMessages } from '#shared/text/define-messages.ts';

/** The revision page's headings and controls. What it teaches is in `content.ts`. */
export const t = defineMessages({
  title: 'Revise the CAP theorem',
  print: 'Print',
  theorem: 'During a network partition, a database cannot guarantee both consistency and availability.',
  why: 'A database keeps copies of its data on several servers, called nodes. A partition splits them into sides that cannot reach each other, so a node cannot know what the other side has written. It can answer and risk being wrong, or it can refuse.',
  twoWorlds:
    'The proof: n2 receives the same messages in both worlds, so it must act the same in both. Orange is stale in World 2, blue is wrong in World 1, and an error or a wait is not available.',
  noPicture: 'Couldn’t load the picture. Check your connection, and reload the page.',
  properties: 'The three letters',
  choices: 'CP or AP',
  pickTwo:
    '“Pick two of three” misleads, because you do not get to choose whether partitions happen. You choose only which guarantee to keep while one lasts: C (called CP) or A (called AP).',
  systems: 'Ten real systems',
  system: 'System',
  usualLabel: 'Often called',
  verdict: 'In fact',
  behaviour: 'During a partition',
  checklist: 'How to choose',
  checklistText:
    'Ask these for each feature. One shop can have an AP cart and CP stock, but a checkout that uses both is neither.',
  selfTest: 'Test yourself: true or false?',
  true: 'True',
  false: 'False',
  right: 'Right.',
  wrong: 'Not quite.',
  verdictOn: '{isTrue, select, true {It is true.} other {It is false.}}',
  score: 'You got {right} of {count} right.',
  again: 'Try again',
  answers: 'Answers to the test overleaf',
  terms: 'Terms',
  watch: 'Watch the run',
  results: 'See the results',
  linkTo: '{action}: {subject}',
  practise: 'Practise',
  course: 'Play the core course',
  interview: 'Interview questions',
  online: 'To watch the runs behind this sheet, open {address}',
  onStartPage: '“Revision page” on Quorum Call’s start page',
});
