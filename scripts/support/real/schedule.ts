import { createSimulation } from '#shared/engine/engines.ts';
import type { World } from '#shared/engine/api.ts';
import type { ClusterCommand } from '#shared/sim/command.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import type { Script, ScriptStep } from '#shared/simulate/script.ts';
import { MeasurementError } from '../measured/measurement.ts';
import type { Link } from './hosts.ts';

/** An action on a real cluster. `at`: milliseconds after the cluster formed. */
export type ScheduledAction = { readonly at: number } & (
  | { readonly do: 'cut'; readonly links: readonly Link[] }
  | { readonly do: 'process'; readonly command: ProcessFault }
  | { readonly do: 'ask'; readonly command: ClusterCommand & { kind: 'operate' }; readonly step: ScriptStep }
);

type ProcessFault = Extract<ClusterCommand, { kind: 'crash' | 'restart' | 'pause' | 'resume' }>;

/** How often a link that comes and goes is looked at. Milliseconds. */
const LOOK = 50;

/**
 * A script as things to do to real servers. The simulator plays it to say which links each fault cuts, so that both
 * understand shapes, groups and flapping links alike. Throws MeasurementError for faults that only it can play.
 */
export function scheduleOf(script: Script): readonly ScheduledAction[] {
  const { header, entries, places } = compileScript(script);
  const simulation = createSimulation(header);
  const moments: ScheduledAction[] = [];
  let known = '';
  const look = () => {
    const links = linksCutIn(simulation.world);
    if (links.join(' ') === known) return;
    known = links.join(' ');
    moments.push({ at: simulation.now, do: 'cut', links });
  };
  const advance = (at: number) => {
    const flaps = simulation.world.faults.some((fault) => fault.kind !== 'link' && fault.flap !== undefined);
    for (let now = simulation.now + LOOK; flaps && now < at; now += LOOK) {
      simulation.advance(now);
      look();
    }
    simulation.advance(at);
  };
  entries.forEach((entry, index) => {
    advance(entry.at);
    const place = places[index] ?? '';
    const command = entry.command as ClusterCommand;
    simulation.apply(entry);
    const moment = momentOf(entry.at, command, place, script);
    if (moment === null) look();
    else moments.push(moment);
  });
  advance(script.until);
  return moments;
}

/** Null for a command about links: what it does is seen at them. */
function momentOf(
  at: number,
  command: ClusterCommand,
  place: string,
  { steps }: Script,
): ScheduledAction | null {
  switch (command.kind) {
    case 'operate': {
      const step = steps[Number(/\d+/.exec(place)?.[0] ?? -1)];
      if (step === undefined)
        throw new MeasurementError(`${place}: only the steps of a script can be measured`);
      return { at, do: 'ask', command, step };
    }
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return { at, do: 'process', command };
    case 'timeout':
    case 'decide':
      throw new MeasurementError(`${place}.do: a real node times out and decides by itself`);
    case 'link':
    case 'skew':
    case 'jump':
      throw new MeasurementError(`${place}: slow links and clock skew cannot be measured`);
    default:
      if ('traffic' in command)
        throw new MeasurementError(`${place}.traffic: a real partition blocks all traffic`);
      return null;
  }
}

function linksCutIn(world: World): Link[] {
  return world.nodes.flatMap((from) =>
    world.nodes.filter((to) => to !== from && world.isCut(from, to)).map((to): Link => [from, to]),
  );
}
