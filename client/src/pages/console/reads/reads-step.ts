import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { READS_SETUP, rightPredictionOf } from '#shared/boards/reads/model.ts';
import type { PhaseMove } from '#shared/round/phases.ts';
import type { RoundStep } from '../modes/mode.ts';
import { t as roundText } from '../round/messages.ts';
import { growCluster, lessonStep, loadingStep, networkStep, revealStep } from '../round/steps.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { t } from './messages.ts';

export function readsStepOf(clusterConsole: ClusterConsole): RoundStep {
  const { classroom, live } = clusterConsole;
  const round = classroom.roundOn('reads');
  if (round === null || live.simulation === null || live.situation === null) return loadingStep();
  const { phase, number, content } = round;
  const cue = (move: PhaseMove) => (): unknown => classroom.cues.round(move, number);
  if (phase === 'paint' || isPartitioned(live.simulation.world))
    return networkStep(
      clusterConsole,
      'heal',
      t(content.progress.majority.errors > 0 ? 'heal.hint' : 'wait.hint'),
    );
  const grow = growCluster(clusterConsole);
  if (phase === 'lobby') return { label: t('start'), hint: t('start.hint'), press: grow ?? cue('warm-up') };
  if (phase === 'warm-up') {
    const predict = { label: t('predict'), hint: t('predict.hint'), press: cue('predict') };
    return grow === null
      ? predict
      : { label: t('grow'), hint: t('grow.hint'), press: grow, options: [predict] };
  }
  if (phase === 'predict') return networkStep(clusterConsole, 'cut', t('cut.hint'));
  if (content.summary === null)
    return content.canReveal
      ? revealStep(clusterConsole, 'done', t('reveal.hint'), cue('reveal'))
      : { ...revealStep(clusterConsole, 'running'), hint: t('catchingUp.hint') };

  // A new cluster, because TCP can take as long to recover as the partition lasted.
  const again = {
    label: roundText('again'),
    hint: t('again.hint'),
    press: () => classroom.startSetup(READS_SETUP),
  };
  const lesson = lessonStep(clusterConsole, t('lesson.hint'));
  return rightPredictionOf(content.summary) === null
    ? { ...again, options: [lesson] }
    : { ...lesson, options: [again] };
}
