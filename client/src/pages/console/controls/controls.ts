import type { InstructorCommand } from '#shared/wire/watch.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { cutPairs, pairState } from '../groups/groups.ts';

/** Visibly different paces, in virtual milliseconds per real second. */
const PACES: readonly number[] = [20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000];

export function slower(pace: number): number | undefined {
  return PACES.findLast((stop) => stop < pace);
}

export function faster(pace: number): number | undefined {
  return PACES.find((stop) => stop > pace);
}

/** The key under which the dashboard shows why a button, shortcut or gesture failed. */
export const CONTROL = 'dashboard';

/** The dashboard's actions. A button and its shortcut share one function, so they cannot differ. */
export type Controls = {
  readonly [
    name in
      | 'hold'
      | 'step'
      | 'slower'
      | 'faster'
      | 'cut'
      | 'heal'
      | 'undo'
      | 'join'
      | 'names'
      | 'lock'
      | 'help'
  ]: () => void;
};

/** `getConsole` returns the cluster in view. */
export function controlsOf(getConsole: () => ClusterConsole): Controls {
  const chooseGroups = (): void => void (getConsole().classroom.drawer.panel = 'cut');
  const send = (...commands: readonly InstructorCommand[]): void =>
    void getConsole().commands.send(CONTROL, ...commands);
  /** The unacknowledged pace, so that a quick second press continues from it. */
  let pendingPace: number | null = null;
  const pace = (): number => pendingPace ?? getConsole().class?.pacePerMille ?? 1000;
  const setPace = async (perMille: number | undefined): Promise<void> => {
    if (perMille === undefined) return;
    pendingPace = perMille;
    await getConsole().commands.send(CONTROL, { kind: 'pace', perMille });
    if (pendingPace === perMille) pendingPace = null;
  };
  const toggle = (overlay: 'join' | 'keys'): void => {
    const { classroom } = getConsole();
    classroom.overlay = classroom.overlay === overlay ? null : overlay;
  };
  return {
    hold: () => send({ kind: 'hold', held: !(getConsole().class?.held ?? false) }),
    step: () => {
      if (getConsole().class?.held) void getConsole().commands.step(CONTROL, 'event');
    },
    slower: () => void setPace(slower(pace())),
    faster: () => void setPace(faster(pace())),
    cut: () => {
      const clusterConsole = getConsole();
      const groups = clusterConsole.groups.filter(({ nodes }) => nodes.length > 0);
      const [a, b] = groups;
      const world = clusterConsole.live.simulation?.world;
      if (a === undefined || b === undefined || world === undefined) return chooseGroups();
      if (groups.length > 2) clusterConsole.classroom.overlay = 'cut';
      // The two groups are already partitioned, so let the instructor choose a different cut.
      else if (pairState(world, a, b) === 'cut') chooseGroups();
      else send(...cutPairs([[a.name, b.name]], false));
    },
    heal: () => void getConsole().perform(CONTROL, { kind: 'heal', between: null }),
    undo: () => void getConsole().undo(CONTROL),
    join: () => toggle('join'),
    names: () =>
      void getConsole().commands.people(CONTROL, { kind: 'names', shown: !getConsole().live.namesShown }),
    lock: () => send({ kind: 'lock', locked: !(getConsole().class?.locked ?? false) }),
    help: () => toggle('keys'),
  };
}
