import { t as plotText } from '#client/src/features/class-challenge/messages.ts';
import { nextAtSpot } from '#client/src/features/class-challenge/spots.ts';
import type { Plot } from '#shared/challenges/class/round.ts';
import type { Activity, EnabledMove, StartActivity } from '../../frame/activity.ts';
import type { Cues } from '../../state/cues.svelte.ts';
import { loadingActivity } from '../loading.ts';
import ChallengeControls from './ChallengeControls.svelte';
import ChallengePicture from './ChallengePicture.svelte';
import { changeChallenge, playPoint } from './challenge-cues.ts';
import { t } from './messages.ts';

export const start: StartActivity =
  ({ classroom }) =>
  (): Activity => {
    const { challengePlot: plot, cues, summary, isPresenting, lessonControls } = classroom;
    if (plot === null) return loadingActivity();
    const main = mainMove(plot, cues);
    const another = plot.playback === null ? undefined : nextAtSpot(plot.points, plot.playback.point);
    const moves = [
      { label: t('end'), press: () => cues.challenge({ kind: 'challenge', setup: null }) },
      ...(another === undefined ? [] : [{ label: t('another'), press: () => playPoint(cues, another) }]),
    ];
    return {
      title: plotText('name'),
      facts: t('facts', { programs: plot.points.length, students: summary?.students ?? 0 }),
      position: 'challenge',
      isLobby: plot.points.length === 0,
      buttons: { label: t('challenge'), main, back: null, moves, isBusy: false },
      clicker: {
        next() {
          if (lessonControls.isBusy) return;
          lessonControls.ignoreDoublePress();
          main.press();
        },
      },
      notes: [{ title: t('next'), text: adviceOf(plot) }],
      status: [t('ungraded')],
      ...(isPresenting
        ? { ownControls: { group: 'faults', Controls: ChallengeControls } }
        : { Details: ChallengeControls }),
      network: null,
      hasClusterTools: false,
      Picture: ChallengePicture,
    };
  };

function mainMove({ round, playback }: Plot, cues: Cues): EnabledMove {
  if (playback !== null) return { label: plotText('back'), press: () => playPoint(cues, null) };
  const isCut = round.cutOff.length > 0;
  return {
    label: t(isCut ? 'heal' : 'cut'),
    press: () => changeChallenge(cues, round, { cutOff: isCut ? [] : ['n4', 'n5'] }),
  };
}

function adviceOf({ round, points, playback }: Plot): string {
  if (playback !== null) return t('advice.playing');
  if (points.length === 0) return t('advice.empty');
  return t(round.cutOff.length > 0 ? 'advice.partitioned' : 'advice.connected');
}
