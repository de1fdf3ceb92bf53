import type { SideReport, Situation } from '../../../../shared/analysis/situation.ts';
import type { Simulation } from '../../../../shared/engine/api.ts';
import { wallWords as words } from './words.ts';

/** A side, or the part of one whose nodes cannot hear its leader. */
export type SideView = SideReport & { readonly isStranded?: true };
export type SituationView = Omit<Situation, 'sides'> & { readonly sides: readonly SideView[] };

/**
 * Nodes that hear each other by way of others are one side, and where nobody passes writes on, some of them may still
 * be cut off from the leader: these are a part of their own, that cannot write.
 */
export function withStranded(
  situation: Situation,
  { world, plan }: Pick<Simulation, 'world' | 'plan'>,
): SituationView {
  const { system } = plan;
  // Where keys have owners, a leader only says who owns which.
  if (!system.hasLeader || system.judgeKey !== undefined) return situation;
  const sides = situation.sides.flatMap((side): SideView[] => {
    const { leader, nodes } = side;
    if (leader === null) return [side];
    const far = nodes.filter(
      (node) => node !== leader && (world.isCut(node, leader) || world.isCut(leader, node)),
    );
    if (far.length === 0) return [side];
    const groupsOf = (some: readonly string[]): readonly string[] =>
      side.groups.filter((group) => world.groups[group]?.some((node) => some.includes(node)));
    const near = nodes.filter((node) => !far.includes(node));
    const stranded = {
      state: 'electing',
      leader: null,
      text: words.unheard(leader),
      isStranded: true,
    } as const;
    return [
      { ...side, nodes: near, groups: groupsOf(near) },
      { ...side, ...stranded, nodes: far, groups: groupsOf(far) },
    ];
  });
  return { ...situation, sides };
}
