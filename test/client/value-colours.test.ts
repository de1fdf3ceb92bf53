import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { NAMED, PALETTE } from '#client/src/diagrams/stage/parts/value-colours.ts';

const linear = (hex: string) =>
  [1, 3, 5]
    .map((at) => parseInt(hex.slice(at, at + 2), 16) / 255)
    .map((value) => (value > 0.04045 ? ((value + 0.055) / 1.055) ** 2.4 : value / 12.92));

/** The simulation of Viénot, Brettel and Mollon (1999), in linear RGB. */
function deuteranopia([r, g, b]: number[]) {
  const yellow = 0.29275 * r + 0.70725 * g;
  return [yellow, yellow, Math.max(0, 0.02234 * (g - r) + b)];
}

function lab([r, g, b]: number[]) {
  const [x, y, z] = [
    (0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.9505,
    0.2126 * r + 0.7152 * g + 0.0722 * b,
    (0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.089,
  ].map((value) => (value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16 / 116));
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

test.each([
  ['full colour vision', (rgb: number[]) => rgb],
  ['deuteranopia', deuteranopia],
])('with %s, no value has the colour of success or failure in either theme', (_, see) => {
  const tokens = readFileSync('client/src/ui/styles/tokens.css', 'utf8');
  const verdicts = [...tokens.matchAll(/--(?:ok|fail): (#\w{6})/g)].map(([, colour]) => colour);
  expect(verdicts).toHaveLength(4);
  const distance = (...colours: string[]) => {
    const [one, other] = colours.map((colour) => lab(see(linear(colour))));
    return Math.hypot(...one.map((value, i) => value - other[i]));
  };
  const values = [...Object.values(NAMED), ...PALETTE];
  expect(values.filter((value) => verdicts.some((verdict) => distance(value, verdict) < 20))).toEqual([]);
});
