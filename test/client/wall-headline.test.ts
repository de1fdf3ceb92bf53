import { expect, test } from 'vitest';
import { groupsOf } from '#client/src/diagrams/status/groups.ts';
import { clusterHeadline } from '#client/src/features/wall/headline/headline.ts';
import { assess } from '#shared/analysis/situation.ts';
import { CUT, GuidedRun, request } from '../support/guided-run.ts';

test('the wall keeps the term Split brain once both sides have written', () => {
  const run = new GuidedRun('last-write-wins', 'key-value');
  run.give(CUT).wait(1000);
  run.give(request('n1', 'write', 'colour', 'red'), request('n5', 'write', 'colour', 'green')).wait(1000);
  const { simulation, narrative } = run;
  const headline = clusterHeadline({
    simulation,
    situation: assess(simulation),
    networkView: { groups: groupsOf(simulation.world.groups, simulation.header.nodes) },
    narrative: { current: narrative },
  });

  expect(headline).toMatchObject({
    term: 'Split brain',
    detail: expect.stringContaining('each without asking the other'),
  });
});
