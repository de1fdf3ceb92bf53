import type { ClusterConsole } from '../../../../console/state/cluster-console.svelte.ts';
import { networkAction, type Guide, type GuideAction, type GuideStep } from '../../guide.ts';
import { t as common } from '../../messages.ts';
import { t } from './messages.ts';
import { guideStepOf, isPlayersTurn, type Action, type Prompt } from './steps.ts';

export const guide: Guide = ({ cluster, ...facts }) => {
  const { canvas, question } = cluster.classroom;
  if (canvas === null) return null;
  const hasPredicted =
    canvas.isPredictionShown && question?.is !== 'graded' && (question?.answered?.count ?? 0) > 0;
  const { prompt, action } = guideStepOf({ ...facts, canvas, hasPredicted });
  const waitsFor = prompt === 'finished' ? prompt : isPlayersTurn(prompt) ? 'player' : 'nodes';
  return {
    prompt:
      prompt === 'welcome'
        ? t.parts('prompt.welcome', { node: facts.node, nodes: cluster.nodes.length })
        : promptParts(prompt),
    next: action === null ? waitsFor : guideAction(action, cluster, canvas.picture.number),
  };
};

function promptParts(prompt: Exclude<Prompt, 'welcome'>): GuideStep['prompt'] {
  if (prompt === 'heal') return common.parts('partition');
  if (prompt === 'predict') return common.parts('prediction');
  const isCommon = prompt === 'predicted' || prompt === 'catchUp' || prompt === 'harmless';
  return isCommon ? common.parts(prompt) : t.parts(`prompt.${prompt}`);
}

function guideAction(action: Action, cluster: ClusterConsole, picture: number): GuideAction {
  const { classroom } = cluster;
  if (action.kind === 'round')
    return { label: t('action.round'), perform: () => classroom.startSetup(action.setup) };
  const { kind } = action;
  if (kind === 'cut' || kind === 'heal') return networkAction(cluster, kind);
  const perform = async (): Promise<boolean> => {
    // Sentences about the pair would not agree with a name such as “You”, so they name nodes.
    const moves = kind === 'start' ? (['add-rival', 'hide-names', 'clear'] as const) : [kind];
    for (const move of moves) if (!(await classroom.cues.canvas(move, picture))) return false;
    return true;
  };
  return { label: kind === 'predict' || kind === 'reveal' ? common(kind) : t(`action.${kind}`), perform };
}
