import { expect, test } from 'vitest';
import { cutOff } from '#client/src/diagrams/stage/live/gesture-commands.ts';
import { lineOf, nodesCutOff } from '#client/src/diagrams/stage/live/swipe.ts';

/* n1 n2 n3
   n4 n5 n6 */
const NODES = new Map(
  Array.from({ length: 6 }, (_, i) => [`n${i + 1}`, { x: 10 + 10 * (i % 3), y: i < 3 ? 10 : 20 }]),
);

function swipe(points: string): string {
  const stroke = points.split(' ').map((point) => {
    const [x = 0, y = 0] = point.split(',').map(Number);
    return { x, y };
  });
  return nodesCutOff(lineOf(stroke), NODES).join(' ');
}

test.each([
  ['a short stroke cuts all the way', '15,13 15,17', 'n1 n4'],
  ['in either direction', '25,17 25,13', 'n3 n6'],
  ['a hook at the end does not turn the line', '15,5 15,24 15.5,24', 'n1 n4'],
  ['a stroke across a corner', '24,8 31,15', 'n3'],
  ['a loop', '15,5 25,5 25,15 15,15 15,6', 'n2'],
  ['a stroke beside all nodes', '2,2 40,2', ''],
  ['a loop around nothing', '13,13 17,13 17,17 13,17 13,14', ''],
  ['a slip of the finger', '15,15 15,16', ''],
])('%s', (_name, points, nodes) => {
  expect(swipe(points)).toBe(nodes);
});

test('a cut between two groups names them, whichever is the smaller', () => {
  const groups = [
    { name: 'A', nodes: ['n1', 'n2'] },
    { name: 'B', nodes: ['n3'] },
  ];
  expect(cutOff(['n3'], groups)).toMatchObject({ from: { group: 'A' }, to: { group: 'B' } });
  expect(cutOff(['n1'], groups)).toMatchObject({ from: { nodes: ['n2', 'n3'] }, to: { nodes: ['n1'] } });
});
