import { counted } from '../../text/format.ts';
import { formatList } from '#shared/text/lists.ts';

/** Words of the lesson editor. */
export const editorWords = {
  title: 'Lesson editor',
  lead: 'Change a built-in lesson, or make one from a free-play run. Bots play your draft after each change and tell you how it turns out.',
  drafts: 'Your drafts',
  help: 'Writing a lesson',
  allDrafts: 'All drafts',
  noDrafts: 'You have no drafts in this browser yet.',
  untitled: 'Untitled lesson',
  unstored: 'not stored: open it and save it as a file',
  delete: 'Delete',
  deleteDraft: (title: string): string => `Delete ${title}`,
  deleteTitle: 'Delete this draft?',
  deleteText: (title: string): string =>
    `“${title}” will be removed from this browser. Files that you saved are not affected.`,
  keep: 'Keep it',
  fromBuiltIn: 'Start from a built-in lesson',
  builtIn: 'Lesson',
  copy: 'Edit a copy',
  fromRun: 'Start from a free-play run',
  fromRunText: 'Send some requests and cause a fault in free play, then press “Make this a lesson”.',
  freePlay: 'Free play',
  fromFile: 'Continue with a lesson file',
  file: 'Lesson file',
  refused: (name: string, reason: string): string => `Couldn’t open ${name}: ${reason}`,
  link: 'the lesson in this link',
  missing:
    'This draft is not in this browser. Drafts stay in the browser where they were made; to move one, save it as a file.',
  newer:
    'This draft was saved by a newer release of Quorum Call. Reload the page. If that does not help, save it as a file and open it on an updated site.',
  damaged: 'This draft is damaged and cannot be shown. You can still save it as a file.',
  undo: 'Undo',
  redo: 'Redo',
  save: 'Save as a file',
  teach: 'Start',
  share: 'Set homework',
  shareText: 'The link contains the whole lesson as it is now. After a change, share a new link.',
  stored: 'The draft is kept in this browser.',
  blocked:
    'This browser blocks storage, so the draft is kept only until you close or reload this tab. Save it as a file to keep it.',
  full: 'This browser’s storage is full, so your latest changes are kept only until you close or reload this tab. Save the draft as a file, or delete other drafts.',
  otherTab: 'This draft is also open in another tab. Changes that you make in either appear in both.',
  forked:
    'Another tab had changed this draft in the meantime, so your version is now a separate draft. Both are under “All drafts”.',
  deleted: 'This draft was deleted in another tab. It is stored again as soon as you change it.',
} as const;

/** What an edit changed besides the field that was edited. */
export const sideEffectWords = {
  endMoved: (from: number, to: number): string => `The run now ends at ${to} s instead of ${from} s.`,
  settingsReset: (names: readonly string[]): string =>
    `The previous system’s settings were removed: ${formatList(names)}. Undo brings them back.`,
  allKeysShown: (key: string): string =>
    `No step uses “${key}” any more, so its pictures now show every key.`,
  slidesReplaced: 'Your own slides were removed, with their captions and notes. Undo brings them back.',
  forkRemoved:
    'The vote on what to play was removed. Every class now sees the remaining slides of its options.',
  optionRemoved: (option: string): string =>
    `The option “${option}” had no slide left, and was removed from its vote.`,
  exerciseRemoved: 'The exercise slides that depended on it were removed too.',
  slidesRemoved: (count: number): string =>
    `Also removed: ${counted(count, { one: 'slide or picture', other: 'slides or pictures' })} of this run. Undo brings everything back.`,
} as const;

export const checkWords = {
  title: 'When bots play it',
  playing: 'Bots are playing…',
  ready: 'Ready to teach.',
  notReady: 'Not ready yet.',
  show: 'Show me',
  comesTrue: 'comes true',
  isFalse: 'does not come true',
  untested: 'not tested: the run has no such request',
  accept: (answer: string): string => `Make ${answer} the right answer`,
  number: (answer: number, unit: string): string => `The answer comes out as ${answer} ${unit}`,
  goalReached: 'The steps reach the goal.',
  goalMissed: 'The steps do not reach the goal. Check that students can.',
  removeOutcomes: (count: number): string =>
    count === 1 ? 'Remove the untrue slide outcome' : `Remove ${count} untrue slide outcomes`,
  reread: 'Bots check the rules, not your wording. Reread the texts after changing the run.',
} as const;

/** By their place in a lesson file. */
export const fieldLabels = {
  id: 'File name',
  minutes: 'Minutes in class',
  'words.title': 'Title',
  'words.question': 'Question',
  'words.unit': 'Unit',
  'words.headline': 'The answer in one sentence (optional)',
  'words.explains': 'Explanation for students',
  'words.decides': 'What decides the answer',
  'words.hint': 'Note for the teacher',
  'words.interview': 'Interview question',
  'words.answer': 'A good answer to it',
  'words.term': 'Key term',
  'words.apply': 'Closing question',
  choices: 'Choices',
  number: 'The number',
  goal: 'Goal',
  script: 'Cluster',
  'script.until': 'The run ends at (s)',
  slides: 'Slides',
  runs: 'Comparison runs',
} as const;

export const problemWords = {
  lesson: 'The lesson',
  choices: fieldLabels.choices,
  step: (number: number): string => `Step ${number}`,
  slide: (number: number): string => `Slide ${number}`,
  choice: (letter: string): string => `Choice ${letter}`,
  run: (name: string): string => `Comparison run “${name}”`,
  rule: 'rule',
  /** The fields of a lesson file whose names the forms do not use. */
  fields: {
    do: 'action',
    at: 'time',
    until: 'end',
    knobs: 'settings',
    expected: 'expected value',
    explains: 'explanation',
    say: 'what to say',
    min: 'smallest answer',
    max: 'largest answer',
  } as Readonly<Record<string, string | undefined>>,
  unmarked: 'no answer is marked as right. Mark one.',
  sameText: (first: string, second: string): string =>
    `${first} and ${second} have the same text. Change one of them.`,
  unsupported: (system: string, action: string): string =>
    `“${action}” is not available in ${system} with this application. Choose another action, or remove the step.`,
  afterEnd: (seconds: number): string =>
    `this is after the end of the run, at ${seconds} s. Move the step or the end.`,
  tooEarly: (seconds: number, min: number): string => `must be at least ${min} s, not ${seconds} s.`,
  tooLate: (seconds: number, max: number): string => `must be at most ${max} s, not ${seconds} s.`,
  sceneEnd: (seconds: number, after: number, max: number): string =>
    `must be after ${after} s and at most ${max} s, not ${seconds} s.`,
  notPlayedYet: (seconds: number): string =>
    `must be at most ${seconds} s, because the class has played no further.`,
  stepNotShown: (step: number): string => `step ${step} is in no scene. Add a scene after the question.`,
  lookalike: {
    spaces: (key: string, earlier: string, step: number): string =>
      `“${key}” looks like “${earlier}” in step ${step}, but differs in spaces. Spell them alike.`,
    accents: (key: string, earlier: string, step: number): string =>
      `“${key}” looks like “${earlier}” in step ${step}, but its accents are encoded differently. Spell them alike.`,
  },
  empty: 'this is empty. Enter some text.',
  emptyList: 'this list is empty. Add at least one item.',
  tooLong: (length: number, max: number): string =>
    `this is ${length} characters long. Shorten it to ${max} or fewer.`,
  untrue: 'its outcome is not true when bots play the lesson. Change its rule, or remove the outcome.',
  wrongChoices: (right: readonly string[], expected: string): string => {
    if (right.length === 0)
      return 'none of them comes true. Change a rule or the steps so that exactly one does.';
    if (right.length === 1)
      return `${formatList(right)} comes true, but ${expected} is marked as the right answer.`;
    return `${formatList(right)} come true together, and only one may. Make their rules more specific.`;
  },
} as const;

export const formWords = {
  question: 'The question',
  asks: 'Students answer with',
  kinds: { choices: 'A choice', number: 'A number', goal: 'Reaching a goal' },
  isRight: 'Right answer',
  markRight: (choice: string): string => `Right answer: ${choice}`,
  addChoice: 'Add a choice',
  removeNamed: (what: string): string => `Remove ${what.charAt(0).toLowerCase()}${what.slice(1)}`,
  trueIf: 'True if',
  reachedIf: 'Reached if',
  min: 'Smallest answer',
  max: 'Largest answer',
  within: 'Right if off by at most',
  expected: 'Right answer',
  measure: 'The number is',
  measures: {
    ops: 'how many requests end in a certain way',
    share: 'the percentage of requests that succeed',
    took: 'the seconds until the slowest request is answered',
    got: 'the number that the last request returns',
    held: 'the number that every node ends up with',
    divergence: 'the seconds for which the nodes differ',
  },

  cluster: 'System and cluster',
  system: 'System',
  workload: 'Application',
  nodes: 'Nodes',
  groups: 'Groups, which a partition can separate',
  groupOf: (node: string): string => `Group of ${node}`,
  noGroup: 'None',
  seed: 'Random seed',

  steps: 'Steps',
  stepsText: 'Requests become cards on the students’ phones. Everything else happens by itself.',
  at: 'Time (s)',
  action: 'Action',
  events: {
    cut: 'Cut the network',
    heal: 'Heal the network',
    isolate: 'Isolate a node',
    link: 'Slow down a link',
    crash: 'Crash a node',
    restart: 'Restart a node',
    pause: 'Freeze a node',
    resume: 'Wake a node',
    skew: 'Set a clock wrong',
    decide: 'Decide for a node',
    timeout: 'Start an election',
    lead: 'Make a node the leader',
    join: 'Add a member',
    leave: 'Remove a member',
  } as Readonly<Record<string, string | undefined>>,
  node: 'Node',
  leader: 'The leader',
  key: 'Key',
  value: 'Value',
  casExpected: 'If it holds',
  to: 'To',
  from: 'From',
  between: 'Between',
  and: 'And',
  direction: 'Direction',
  bothWays: 'Both ways',
  oneWay: 'One way',
  delay: 'Delay (ms)',
  loss: 'Loss (%)',
  offset: 'Ahead by (s)',
  disk: 'Its disk is',
  byDefault: 'Default',
  showSteps: (count: number): string => `Show all ${count} steps`,
  showRuns: (count: number): string => `Show all ${count} comparison runs`,
  notANumber: (text: string, kept: string): string =>
    `${text === '' ? 'a number is required' : `“${text}” is not a plain number like 1500 or 1.5`}, so it stays ${kept === '' ? 'empty' : kept}.`,
  addStep: 'Add a step',
  sort: 'Sort the steps by time',
  asksAt: 'Ask the question at (s)',
  asksAtHint: 'Empty: just before the first fault.',
  outcomes: {
    ok: 'succeeds',
    fail: 'fails',
    info: 'outcome unknown',
    open: 'no answer before the run ends',
  },
  withBots: 'With bots:',
  preserved: (fields: string): string => `Kept from the lesson file: ${fields}`,

  slides: 'Slides',
  automatic: 'The slides follow the steps automatically, with plain captions.',
  ownSlides: 'Write my own captions',
  staged:
    'These slides are written by hand. After changing a step, check their captions and card buttons, or let them follow the steps automatically.',
  automaticSlides: 'Use automatic slides',
  slideKinds: { question: 'The class predicts', result: 'The result' } as Readonly<
    Record<string, string | undefined>
  >,
  fork: 'The class chooses',
  inBranch: (option: string): string => `If “${option}” wins`,
  option: (position: number): string => `Option ${position}`,
  untrue: 'Outcome not true',
  given: 'Fact to keep in view during the vote (optional)',
  takeaway: 'Summary in one sentence (optional)',
  closingCaption: 'Caption of the answer’s picture',
  recapTimes: { from: 'Shows from (s)', until: 'Shows until (s)' },
  splitResult: 'Make room for the picture',
  estimatedMinutes: (minutes: number): string => `Its slides and votes take about ${minutes} minutes.`,
  tooLong:
    'These slides may be hard to read from the last row. Shorten or split them, or their text will shrink.',
  wordCount: (slide: string, words: number, max: number): string =>
    `${slide}: ${words} words; about ${max} fit.`,
  unnumbered: {
    question: 'The question',
    result: 'The result',
    apply: 'The closing question',
    'apply-result': 'The answer to the closing question',
    recap: 'The picture of that answer',
    summary: 'The summary',
  },
  caption: 'Caption',
  until: 'Plays until (s)',
  outcome: 'Outcome, shown when the slide has played',
  shownIf: 'Shown if',
  addOutcome: 'Add an outcome',
  removeOutcome: 'Remove the outcome',
  button: (node: string): string => `Card button at ${node}`,
  prompt: (node: string): string => `Card text at ${node}`,
  say: 'What to say (optional)',
  lobbySay: 'What to say while students join (optional)',
  faqQuestion: 'A likely question',
  faqAnswer: 'Your answer',
  check: { label: 'Compared by', yes: 'If it holds', no: 'If it does not' },
  split: 'Split into two slides',
  removeSlide: 'Remove this slide',

  runsText: 'Bots play the same steps on another system, and the class watches.',
  runName: 'Name on the slides',
  runSystem: 'Its system',
  mainName: 'Name of the class’s own run on the slides',
  addRun: 'Add a comparison run',

  explanation: 'Explanation and notes',
  termName: 'Key term (optional)',
  termDefinition: 'Its definition',
  closingText: 'An optional second question, which applies the idea to a new case. Bots do not check it.',
  closingQuestion: 'The new case',
  closingAnswer: (letter: string): string => `Answer ${letter}`,
  closingExplains: 'Why that is right',
  addClosing: 'Add a closing question',
  removeClosing: 'Remove the closing question',
  addAnswer: 'Add an answer',
  idHint: 'Lower-case letters, digits and hyphens.',
} as const;

export const conditionWords = {
  folded: 'When is this true?',
  allOf: 'all of these hold:',
  anyOf: 'at least one of these holds:',
  kind: 'Condition',
  kinds: {
    requests: 'Requests end in a certain way',
    held: 'Every node ends up with the same value',
    distinct: 'The nodes end up with different values',
    mishap: 'An anomaly occurs',
    verdict: 'A consistency model holds, or does not',
    split: 'There is a split brain, or none',
    all: 'All of several conditions',
    any: 'At least one of several conditions',
    not: 'The opposite of a condition',
  },
  fromFile: 'As in the lesson file',
  add: 'Add a condition',
  remove: 'Remove this condition',
  labels: {
    quantity: 'How many',
    count: 'Number',
    kind: 'Request',
    at: 'Sent at',
    phase: 'When',
    key: 'Key',
    value: 'Value sent',
    outcome: 'Outcome',
    got: 'Value returned',
    items: 'Items, separated by commas',
    held: 'Value',
    distinct: 'How many values',
    mishap: 'Anomaly',
    model: 'Model',
    is: 'Verdict',
    split: 'Split brain',
    run: 'In the run',
  },
  any: 'any',
  ownRun: 'the class’s own',
  holds: 'holds',
  violated: 'is violated',
  occurs: 'occurs',
  doesNotOccur: 'does not occur',
  quantities: {
    every: 'every',
    last: 'the last',
    some: 'at least one',
    none: 'no',
    exactly: 'an exact number',
  },
  phases: { before: 'before the fault', during: 'during the fault', after: 'after the repair' },
  outcomes: {
    succeeds: 'succeeds',
    fails: 'does not succeed',
    refused: 'definitely fails',
    unknown: 'has an unknown outcome',
    returns: 'returns a value',
    items: 'returns a set of items',
    stale: 'is a stale read',
    lost: 'is confirmed and then lost',
    sent: 'is sent',
  },

  and: ' and ',
  or: ' or ',
  request: 'request',
  notStale: 'is not stale',
  notLost: 'is not lost',
  not: (clause: string): string => `it is false that ${clause}`,
  notEvery: (clause: string): string => `not ${clause}`,
  that: (clause: string): string => `that ${clause}`,
  inNoRun: (clause: string): string => `in none of the runs ${clause}`,
  inRun: (clause: string, run: string): string => `${clause} in the run “${run}”`,
  greater: (larger: string, smaller: string): string =>
    `a ${larger} is more likely to succeed than a ${smaller}`,
  exactly: (count: number): string => (count === 1 ? 'exactly one' : `exactly ${count} times, a`),
  span: (min: number | undefined, max: number | undefined): string => {
    if (max === undefined) return `at least ${min ?? 0}`;
    return min === undefined ? `at most ${max}` : `${min} to ${max}`;
  },
  share: (which: string, span: string): string => `the success rate of a ${which} is ${span}`,
  distinct: (key: string, count: number): string =>
    `the nodes end up with ${counted(count, { one: 'value', other: 'different values' })} of ${key}`,
  held: (key: string, value: string): string => `every node ends up with ${key} = ${value}`,
  survives: (item: string, key: string): string => `an add of ${item} to ${key} survives a later remove`,
  mishap: (kind: string): string => `the anomaly “${kind}” occurs`,
  noMishap: (kind: string): string => `the anomaly “${kind}” does not occur`,
  verdict: (model: string, holds: boolean): string =>
    `the model “${model}” ${holds ? 'holds' : 'is violated'}`,
  divergence: (span: string): string => `the nodes differ for ${span} ms`,
  split: (occurs: boolean): string => `there is ${occurs ? 'a' : 'no'} split brain`,
  ofValue: (value: string): string => `of ${value}`,
  onKey: (key: string): string => `on ${key}`,
  at: (places: string): string => `at ${places}`,
  returns: (value: string): string => `returns ${value}`,
  has: (items: string): string => `includes ${items}`,
  lacks: (items: string): string => `lacks ${items}`,
  values: (count: number): string =>
    `returns ${counted(count, { one: 'value', other: 'concurrent values' })}`,
  took: (span: string): string => `takes ${span} ms`,
  error: (text: string): string => `reports “${text}”`,
} as const;

/** The first text of things that the editor adds to a lesson. */
export const defaults = {
  choices: ['Every request succeeds', 'No request succeeds'],
  choice: 'A confirmed write is lost',
  unit: 'requests',
  /** Of new slides. */
  captions: {
    scene: 'The run continues.',
    term: 'Say why it happened.',
    compare: 'The same requests on another system.',
  },
  outcome: 'Every request succeeds.',
} as const;
