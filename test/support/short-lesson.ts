/** A teacher's own lesson that is quick to play. Whoever takes the first choice gets one of its two questions right. */
export const SHORT_LESSON = {
  id: 'missed-write',
  minutes: 2,
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 2,
    groups: { A: ['n1'], B: ['n2'] },
    steps: [
      { at: 200, do: 'cut', between: ['A', 'B'] },
      { at: 400, do: 'write', node: 'n2', key: 'colour', value: 'green' },
      { at: 800, do: 'read', node: 'n1', key: 'colour' },
    ],
    until: 1200,
  },
  choices: [{ not: { ops: { kind: 'read', got: 'green' } } }, { ops: { kind: 'read', got: 'green' } }],
  expected: 0,
  apply: { expected: 1 },
  words: {
    title: 'Q&A: <a> missed write',
    question: 'n2 writes green during a partition. What does n1 read?',
    choices: ['Nothing', 'Green'],
    decides: 'The read at n1.',
    explains: 'The write never reached n1.',
    hint: 'Ask how n1 could notice.',
    interview: 'Is a stale answer better than none?',
    answer: 'It depends on the data.',
    apply: {
      question: 'What does n1 read after the heal?',
      choices: ['Still nothing', 'Green'],
      explains: 'The copies converge.',
    },
  },
};

/** The same with a partial translation into a language that no page has. */
export const LESSON_WITH_FRENCH = {
  ...SHORT_LESSON,
  translations: {
    fr: {
      [SHORT_LESSON.words.title]: 'Une écriture manquée',
      [SHORT_LESSON.words.question]: 'n2 écrit vert pendant une partition. Que lit n1 ?',
      [SHORT_LESSON.words.hint]: 'Demandez comment n1 pourrait le remarquer.',
      Nothing: 'Rien',
      green: 'vert',
    },
  },
};

/** The same with a second such language, and with one that was added in the editor but has no line yet. */
export const LESSON_IN_THREE_LANGUAGES = {
  ...LESSON_WITH_FRENCH,
  translations: {
    ...LESSON_WITH_FRENCH.translations,
    ja: { [SHORT_LESSON.words.title]: '届かなかった書き込み', Nothing: '何もない' },
    hi: {},
  },
};
