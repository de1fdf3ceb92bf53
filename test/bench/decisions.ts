import { playThinking } from '../teaching/thinking-class.ts';
import type { Bench, Row } from './report.ts';

const THINK_MS = 5000;
const CLASSES = [
  { students: 5, target: 3 },
  { students: 300, target: 2.5 },
];

export const decisions: Bench = {
  name: 'decisions',
  text: 'Box office on a virtual clock, with simulated students who think for a median of 5 s. Discussion is not counted.',
  async run() {
    const rows: Row[] = [];
    for (const { students, target } of CLASSES) {
      const { perMinute, fewestInRound, roundSeconds } = await playThinking(
        '31-box-office',
        students,
        THINK_MS,
        1,
      );
      const of = `${students} students`;
      rows.push(
        {
          figure: `decisions per student, ${of}`,
          value: Math.round(10 * perMinute) / 10,
          unit: 'per minute',
          note: `target: ${target}`,
        },
        {
          figure: `fewest by one student in a round, ${of}`,
          value: fewestInRound,
          unit: 'decisions',
          note: 'target: 3',
        },
        {
          figure: `a round, ${of}`,
          value: Math.round(roundSeconds),
          unit: 's',
          note: 'until the slowest cluster has finished',
        },
      );
    }
    return rows;
  },
};
