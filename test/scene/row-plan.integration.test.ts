import { expect, test } from 'vitest';
import { nodesOf } from '#shared/scene/contents.ts';
import { BUILT_IN, check } from '../lessons/support.ts';

function scenesOf(id: string, run: string) {
  const { plan, rehearsal } = check(BUILT_IN.find((lesson) => lesson.id === id));
  return rehearsal.stills.flatMap(({ scenes }, i) => {
    const scene = plan.slides[i].spec.kind === 'compare' ? undefined : scenes.get(run);
    return scene === undefined || scene.timeline !== undefined ? [] : scene;
  });
}

test('every picture of a run has a column for each node that any of them draws', () => {
  const scenes = scenesOf('18-one-server-dies', 'main');
  expect(new Set(scenes.map((scene) => nodesOf(scene).length)).size).toBeGreaterThan(2);
  for (const { row } of scenes)
    expect(row.columns.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
});

test('the first picture of a run has the gaps of its later partitions', () => {
  const [first] = scenesOf('31-box-office', 'main');
  expect([first.links, first.row.gaps]).toEqual([[], [2, 3]]);
});
