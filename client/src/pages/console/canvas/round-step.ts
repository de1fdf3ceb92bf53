import { catchUpOf, hasCut, resultOf } from '../../../../../shared/canvas/results.ts';
import { nextSetupAfter, nodesFor, readySetupOf } from '../../../../../shared/classroom/ready-setups.ts';
import type { CanvasCue, CanvasView } from '../../../../../shared/wire/canvas.ts';
import { t as setupText } from '../../../features/cluster-setup/messages.ts';
import { controlsOf } from '../controls/controls.ts';
import { t as guideText } from '../guidance/messages.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { roundWords as words } from './words.ts';

/** What the large button does on the canvas. It has no `press` while the class must wait. */
export type RoundStep = { readonly label: string; readonly hint: string; readonly press?: () => unknown };

export function roundStepOf(clusterConsole: ClusterConsole, canvas: CanvasView): RoundStep {
  const { classroom, live } = clusterConsole;
  const { simulation, situation } = live;
  if (simulation === null || situation === null) return words.catchingUp;
  const { phase, picture, comparison } = canvas;
  const { header, world, plan } = simulation;
  const controls = controlsOf(() => clusterConsole);
  const cue = (text: RoundStep, move: CanvasCue['move']): RoundStep => ({
    ...text,
    press: () => classroom.cues.canvas(move, picture.number),
  });
  if (hasCut(world) || phase === 'paint') return { ...words.heal, press: controls.heal };

  if (phase === 'lobby' || phase === 'warm-up') {
    const students = classroom.summary?.students ?? 0;
    const step =
      phase === 'warm-up'
        ? cue(words.predict, 'predict')
        : cue(students === 0 && canvas.hasBots ? words.startAlone : words.start, 'clear');
    const setup = readySetupOf(header);
    // A new act gives everybody a node, and opens with the same next phase.
    const needsNodes =
      setup !== null &&
      !classroom.isMany &&
      nodesFor(students) > header.nodes.length &&
      students > header.nodes.length;
    return needsNodes ? { ...step, press: () => classroom.startSetup(setup) } : step;
  }
  if (phase === 'predict') return { ...words.cut, press: controls.cut };
  if (phase === 'catch-up') {
    const { state } = catchUpOf(simulation, situation, picture);
    return state === 'running'
      ? words.catchingUp
      : cue(state === 'done' ? words.reveal : words.revealAnyway, 'reveal');
  }
  if (phase === 'compare') {
    if (comparison === null) return words.comparing;
    return comparison === 'failed'
      ? cue(words.retry, 'compare')
      : { ...words.end, press: () => (classroom.overlay = 'end') };
  }

  const { strokes, conflicts } = resultOf(simulation, picture);
  if (strokes.length === 0) return cue(words.again, 'predict');
  if (conflicts.length > 0 && plan.system.canMerge === true) {
    if (phase === 'auto-merge') return words.merging;
    return phase === 'merge' ? cue(words.mergeRest, 'auto-merge') : cue(words.merge, 'merge');
  }
  const next = nextSetupAfter(header);
  if (next === null) return cue(words.compare, 'compare');
  return {
    label: guideText('nextSetup', { title: setupText(`ready.${next.id}.title`) }),
    hint: words.discuss,
    press: () => classroom.startSetup(next),
  };
}
