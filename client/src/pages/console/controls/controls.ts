import type { InstructorCommand } from '../../../../../shared/wire/watch.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { cutPairs, pairState } from '../groups/groups.ts';

/** Paces that make a difference to people who watch, virtual milliseconds per 1000 real ones. */
const PACES: readonly number[] = [20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000];

export function slower(pace: number): number | undefined {
  return PACES.findLast((stop) => stop < pace);
}

export function faster(pace: number): number | undefined {
  return PACES.find((stop) => stop > pace);
}

export function canSlow(pace: number): boolean {
  return slower(pace) !== undefined;
}

export function canSpeed(pace: number): boolean {
  return faster(pace) !== undefined;
}

/** Refusals are shown beside the essential buttons. */
const CONTROL = 'essentials';

/** The actions of the essential buttons and their keys: one function each, so that button and key cannot differ. */
export type Controls = {
  readonly [
    name in
      'hold' | 'step' | 'slower' | 'faster' | 'cut' | 'heal' | 'undo' | 'join' | 'names' | 'lock' | 'help'
  ]: () => void;
};

/** `look`: the desk of the cluster in view. `chooseGroups`: leads to the choice of groups, wherever this screen has it. */
export function controlsOf(look: () => ClusterConsole, chooseGroups: () => void): Controls {
  const give = (...commands: readonly InstructorCommand[]): void =>
    void look().commands.give(CONTROL, ...commands);
  /** The pace under way to the server: a second press goes on from there, not from what still is. */
  let asked: number | null = null;
  const pace = (): number => asked ?? look().class?.pacePerMille ?? 1000;
  const setPace = async (perMille: number | undefined): Promise<void> => {
    if (perMille === undefined) return;
    asked = perMille;
    await look().commands.give(CONTROL, { kind: 'pace', perMille });
    if (asked === perMille) asked = null;
  };
  const toggle = (overlay: 'join' | 'keys'): void => {
    const { classroom } = look();
    classroom.overlay = classroom.overlay === overlay ? null : overlay;
  };
  return {
    hold: () => give({ kind: 'hold', held: !(look().class?.held ?? false) }),
    step: () => {
      if (look().class?.held) void look().commands.step(CONTROL, 'event');
    },
    slower: () => void setPace(slower(pace())),
    faster: () => void setPace(faster(pace())),
    cut: () => {
      const clusterConsole = look();
      const groups = clusterConsole.groups.filter(({ nodes }) => nodes.length > 0);
      const [a, b] = groups;
      const world = clusterConsole.live.simulation?.world;
      if (a === undefined || b === undefined || world === undefined) return chooseGroups();
      if (groups.length > 2) clusterConsole.classroom.overlay = 'cut';
      // Cut apart already: another cut is made by choosing its nodes.
      else if (pairState(world, a, b) === 'cut') chooseGroups();
      else give(...cutPairs([[a.name, b.name]], false));
    },
    heal: () => void healAll(look()),
    undo: () => void undoLast(look()),
    join: () => toggle('join'),
    names: () => void look().commands.people(CONTROL, { kind: 'names', shown: !look().live.namesShown }),
    lock: () => give({ kind: 'lock', locked: !(look().class?.locked ?? false) }),
    help: () => toggle('keys'),
  };
}

async function healAll({ commands, faults, healed, live }: ClusterConsole): Promise<void> {
  const seq = live.simulation?.seq ?? 0;
  if (await commands.give(CONTROL, { kind: 'heal', between: null })) healed.note(faults, seq);
}

async function undoLast({ undoing, commands, healed }: ClusterConsole): Promise<void> {
  if (undoing === null) return;
  if ((await commands.give(CONTROL, ...undoing.commands)) && undoing.isHealing) healed.forget();
}
