import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

type Steps = LessonFacts['script']['steps'];
type Slides = NonNullable<LessonFacts['slides']>;

const CUSTOMERS = [
  ['Ada', 'Ben', 'Cleo', 'Dev', 'Eva'],
  ['Finn', 'Gia', 'Hugo', 'Ines', 'Jon'],
  ['Kai', 'Lena', 'Max', 'Nia', 'Omar'],
  ['Pia', 'Raj', 'Sara', 'Tom', 'Uma'],
];

/**
 * The seats that each wave of customers wants, by node: a row of the round, and a letter. Four are wanted both at the
 * first two nodes and at the other three. One, 0D, is wanted twice among those three.
 */
const WANTED = [
  ['0A', '0B', '0A', '0C', '0D'],
  ['0C', '0E', '0F', '0G', '0H'],
  ['1A', '1B', '1C', '1D', '1B'],
  ['1E', '1D', '0D', '1F', '1G'],
];

const WAVE_MS = 1500;
/** Leaves time for the last customers to be asked to wait twice. */
const SELLING_MS = 12_000;
const ROUND_MS = 16_000;
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

const startOf = (round: number): number => 2000 + (round - 1) * ROUND_MS;

/** `nodes`: in the order of `WANTED`. `apart`: the pairs of sides that cannot reach each other. */
function roundSteps(round: number, nodes: readonly string[], apart: [string[], string[]][]): Steps {
  const start = startOf(round);
  const customers = WANTED.flatMap((seats, wave) =>
    seats.map((seat, i) => ({
      at: start + 500 + wave * WAVE_MS,
      do: 'reserve' as const,
      node: nodes[i] ?? '',
      key: `${2 * round + Number(seat[0])}${seat.slice(1)}`,
      value: CUSTOMERS[wave]?.[i] ?? '',
    })),
  );
  return [
    ...apart.map((between) => ({ at: start, do: 'cut' as const, between })),
    ...customers,
    { at: start + SELLING_MS, do: 'heal' },
  ];
}

function playAndDebrief(round: number): Slides {
  const from = startOf(round);
  return [
    { kind: 'scene', id: `round-${round}`, until: from + SELLING_MS, hidden: true },
    { kind: 'debrief', id: `debrief-${round}`, from, damage: ['double booking'] },
    { kind: 'moment', id: `moment-${round}`, otherwise: 'refuse' },
  ];
}

function heal(round: number): Slides[number] {
  return { kind: 'scene', id: `heal-${round}`, from: startOf(round), until: startOf(round + 1), focus: [] };
}

const doesBoth = (run: string): Fact => ({
  all: [
    { ops: { error: 'could not be confirmed' }, count: 0, run },
    { not: { mishap: 'double booking', run } },
  ],
});
const [majority, unlessObjected] = [doesBoth('consistency'), doesBoth('availability')];

export const boxOffice: LessonFacts = {
  id: '31-box-office',
  minutes: 20,
  script: {
    seed: 1,
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true },
    nodes: 5,
    until: startOf(4),
    steps: [
      ...NODES.map((node, i) => ({
        at: 500,
        do: 'reserve' as const,
        node,
        key: `1${'ABCDE'.charAt(i)}`,
        value: CUSTOMERS[3]?.[i] ?? '',
      })),
      ...roundSteps(1, NODES, [
        [
          ['n1', 'n2'],
          ['n3', 'n4', 'n5'],
        ],
      ]),
      ...roundSteps(2, [...NODES].reverse(), [
        [
          ['n1', 'n2', 'n3'],
          ['n4', 'n5'],
        ],
      ]),
      ...roundSteps(3, NODES, [
        [
          ['n1', 'n2'],
          ['n3', 'n4', 'n5'],
        ],
        [['n3'], ['n4', 'n5']],
      ]),
    ],
  },
  runs: {
    consistency: { knobs: { prefers: 'consistency' } },
    availability: { knobs: { prefers: 'availability' } },
  },
  view: { kind: 'seats' },
  slides: [
    { kind: 'scene', id: 'practice', until: startOf(1), focus: [] },
    ...playAndDebrief(1),
    { kind: 'question', preview: [], view: { kind: 'seats', keys: ['9A'] } },
    heal(1),
    { kind: 'plot', id: 'agree', runs: [] },
    ...playAndDebrief(2),
    heal(2),
    ...playAndDebrief(3),
    heal(3),
    { kind: 'plot', id: 'trade-off', runs: ['consistency', 'availability'] },
    { kind: 'result', votesOnly: true },
    { kind: 'term', id: 'theorem' },
  ],
  choices: [
    { all: [majority, { not: unlessObjected }] },
    { all: [{ not: majority }, unlessObjected] },
    { all: [majority, unlessObjected] },
    { all: [{ not: majority }, { not: unlessObjected }] },
  ],
  expected: 3,
  also: { not: { mishap: 'double booking', run: 'consistency' } },
  apply: { expected: 1 },
};
