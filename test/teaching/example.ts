/** A small lesson file in the form of release 0.2: n1 is cut off, misses green, and still reads red. */
export const EXAMPLE = {
  id: 'cut-off-reader',
  minutes: 5,
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 6000,
    steps: [
      { at: 500, do: 'write', node: 'n2', key: 'colour', value: 'red' },
      { at: 1500, do: 'cut', between: ['A', 'B'] },
      { at: 2000, do: 'write', node: 'n2', key: 'colour', value: 'green' },
      { at: 3000, do: 'read', node: 'n1', key: 'colour' },
      { at: 3000, do: 'read', node: 'n3', key: 'colour' },
      { at: 4000, do: 'heal' },
    ],
  },
  choices: [
    { ops: { at: 'A', kind: 'read' }, last: { got: 'green' } },
    { ops: { at: 'A', kind: 'read' }, last: { got: 'red' } },
    { ops: { at: 'A', kind: 'read' }, last: { got: 'blue' } },
  ],
  expected: 1,
  words: {
    title: 'Reads during a partition',
    question: 'What does n1 read?',
    choices: ['Green', 'Red', 'Blue'],
    decides: 'The read at n1.',
    explains: 'Nobody could tell n1 about green.',
    hint: 'Ask how n1 could notice.',
    interview: 'Would you rather have a stale answer or none?',
    answer: 'That depends on what it is for.',
  },
};

/** The same with slides of its own, a fix and a closing question. */
export const STAGED = {
  ...EXAMPLE,
  runs: { single: { system: 'single-copy' } },
  apply: { expected: 0 },
  slides: [
    { kind: 'scene', id: 'red', until: 1500 },
    { kind: 'question' },
    { kind: 'scene', id: 'cut', until: 3000 },
    { kind: 'scene', id: 'read', until: 4000, when: EXAMPLE.choices[1] },
    { kind: 'scene', id: 'heal', until: 6000 },
    { kind: 'result' },
    {
      kind: 'compare',
      id: 'fix',
      runs: ['main', 'single'],
      checks: [{ id: 'ok', when: { ops: {}, are: { class: 'ok' } } }],
    },
  ],
  words: {
    ...EXAMPLE.words,
    headline: 'n1 still reads red.',
    apply: { question: 'And a cache?', choices: ['Stale too', 'Always fresh'], explains: 'It is a copy.' },
    slides: {
      red: { caption: 'n2 writes red.', cards: { n2: { button: 'Paint it red' } } },
      cut: { caption: 'A partition isolates n1, and n2 writes green.' },
      read: { caption: 'Both sides read.', outcome: 'n1 gets a stale read.' },
      heal: { caption: 'The partition heals.' },
      fix: { caption: 'With one copy.', checks: { ok: { label: 'Available', yes: 'Yes', no: 'No' } } },
    },
  },
};

export const POLL = { text: 'Coffee?', choices: [{ text: 'Yes' }, { text: 'No' }] };
export const write = (value: string) => ({ kind: 'write', key: 'colour', value });
export const CUT = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
