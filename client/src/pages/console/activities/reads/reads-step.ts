import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import type { RoundStep } from '../round/board.ts';
import { t as roundText } from '../round/messages.ts';
import { healAction, sequenceContextOf } from '../round/sequence.ts';
import { growCluster, lessonStep, loadingStep, networkStep, repeatOnce, revealStep } from '../round/steps.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { t } from './messages.ts';
import { againAction, readsSequence } from './sequence.ts';

export function readsStepOf(clusterConsole: ClusterConsole): RoundStep {
  const context = sequenceContextOf(clusterConsole);
  const round = clusterConsole.classroom.roundOn('reads');
  if (context === null || round === null) return loadingStep();
  const step = isPartitioned(context.simulation.world)
    ? healAction(clusterConsole)
    : readsSequence(context, round);
  const again = { label: roundText('again'), hint: t('again.hint'), press: againAction(context).perform };
  switch (step.name) {
    case 'start':
      return { label: t('start'), hint: t('start.hint'), press: growCluster(clusterConsole) ?? step.perform };
    case 'predict': {
      const predict = { label: t('predict'), press: step.perform };
      const grow = growCluster(clusterConsole);
      return grow === null
        ? predict
        : { label: t('grow'), hint: t('grow.hint'), press: grow, options: [predict] };
    }
    case 'cut':
      return networkStep(step);
    case 'heal':
      return networkStep(step, round.content.progress.majority.errors > 0 ? undefined : t('wait.hint'));
    case 'catching-up':
      return revealStep(clusterConsole, step, t('catchingUp.hint'));
    case 'reveal':
      return revealStep(clusterConsole, step);
    case 'again':
      return repeatOnce(
        clusterConsole,
        'reads',
        { ...again, perform: step.perform },
        lessonStep(clusterConsole),
      );
    case 'finished':
      return lessonStep(clusterConsole);
  }
}
