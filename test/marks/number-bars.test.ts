import { expect, test } from 'vitest';
import { optionsOf } from '#shared/teaching/questions/answers.ts';
import { barsOf } from '#shared/teaching/questions/number-bars.ts';
import { Draws } from './draws.ts';

function labelsOf(max: number, within: number, answers: number[], keys: number[]): string {
  const number = { min: 0, max, within };
  const options = optionsOf({ text: '', number, bars: barsOf(number, answers, keys) });
  return options.map(({ text }) => text).join(' ');
}

test.each([
  ['a short scale whole', labelsOf(3, 0, [1], [2]), '0 1 2 3'],
  ['the common mistake', labelsOf(6, 0, [3, 3, 3, 3, 3, 3, 6], [2]), '2 3 6'],
  ['the right answers together', labelsOf(300, 10, [145, 150, 300], [150]), '140–160 300'],
  ['a key that no answer can reach', labelsOf(20, 0, [12, 13], [12.5]), '12 12.5 13'],
  ['each cluster’s key', labelsOf(100, 2, [50], [10, 12, 80]), '8–14 50 78–82'],
])('a chart shows %s', (_, labels, expected) => expect(labels).toBe(expected));

test('any answers fit six bars, of which one has exactly the right ones, and one the commonest mistake', () => {
  const draws = new Draws(1);
  for (let run = 0; run < 500; run++) {
    const number = { min: 0, max: 1 + draws.below(100), within: draws.below(3) };
    const draw = () => draws.below(number.max + 1);
    const [key, mistake] = [draw(), draw()];
    const others = Array.from({ length: draws.below(30) }, draw);
    const answers = [...others, ...Array<number>(31).fill(mistake)];
    const bars = barsOf(number, answers, [key]);
    const [from, until] = [Math.max(0, key - number.within), Math.min(number.max, key + number.within)];
    expect(bars.length).toBeLessThanOrEqual(6);
    expect(bars).toContainEqual({ from, until });
    if (mistake < from || mistake > until) expect(bars).toContainEqual({ from: mistake, until: mistake });
    for (const answer of answers)
      expect(bars.filter((bar) => bar.from <= answer && answer <= bar.until)).toHaveLength(1);
  }
});
