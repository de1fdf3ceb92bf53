import type { Wall } from '#client/src/features/wall/state/wall-state.svelte.ts';
import type { Activity, Move } from '../../frame/activity.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { withOpeningRows } from '../opening-lobby.ts';
import { blankCover } from './blank.ts';
import type { Cover, FindCover } from './cover.ts';
import { earlierScreenCover, sequenceBack } from './earlier-screen.ts';
import { earlierStepCover, pastMomentCover } from './look-back.ts';
import { pauseCover } from './pause.ts';
import { pollCover } from './poll.ts';
import { caseCover, quizCover } from './quiz.ts';
import { savedNoticeCover } from './saved-notice.ts';

/**
 * In the wall's order of precedence, the topmost first. A cover has the wall for a while, and then owns the buttons,
 * the clicker and the notes in every activity. To add one:
 *
 * 1. Keep it on the server, beside the state of the round or lesson, which it must not change. A reload or a second
 *    console then finds it. Make the claim `cover`, so that other activities wait beneath it.
 * 2. Give it the wall and the phones, with a place in `foregroundOf`.
 * 3. Write its `FindCover`, whose last step ends it, and list that here.
 * 4. Add it to `test/client/interruptions.integration.test.ts`, which tries each cover at every step.
 */
const COVERS: readonly FindCover[] = [
  blankCover,
  earlierScreenCover,
  savedNoticeCover,
  earlierStepCover,
  pastMomentCover,
  caseCover,
  quizCover,
  pollCover,
];

/** The activity as the console draws it: led by whatever covers it on the wall. */
export function withCover(activity: Activity, clusterConsole: ClusterConsole, wall: Wall | null): Activity {
  const { classroom } = clusterConsole;
  const planned = withSequenceBack(withOpeningRows(activity, classroom), classroom);
  // The teacher can ask a question during a pause, so the pause lies beneath the other covers.
  const pause = pauseCover(classroom, planned);
  const beneath = pause === null ? planned : coveredBy(pause, planned, clusterConsole);
  for (const find of COVERS) {
    const cover = find(clusterConsole, wall);
    if (cover !== null) return coveredBy(cover, beneath, clusterConsole);
  }
  return beneath;
}

/** Where an activity has no earlier step of its own, Back shows what the wall showed before it. */
function withSequenceBack(activity: Activity, classroom: ConsoleClassroom): Activity {
  const { buttons, clicker } = activity;
  const back = buttons.back?.press === undefined ? sequenceBack(classroom) : null;
  if (back === null) return activity;
  return {
    ...activity,
    buttons: { ...buttons, back },
    clicker: { ...clicker, back: () => void (buttons.isBusy || back.press?.()) },
  };
}

/** Only what is listed here is taken from the activity, so that none of its moves or notes shows through. */
function coveredBy(cover: Cover, activity: Activity, { classroom }: ClusterConsole): Activity {
  const {
    main,
    back = sequenceBack(classroom),
    undo = null,
    moves = [],
    keepsNetwork = false,
    ...notes
  } = cover;
  const { title, setupNames = [], facts, steps = null, hasClusterTools } = activity;
  const { cues, slides, sequence, lessonControls } = classroom;

  /** A cover's next step, or the activity's own, takes this one's place as soon as the server has answered. */
  function guarded({ label, press, isOnward = false, isRepeatable = false }: Move): Move {
    if (press === undefined) return { label };
    return {
      label,
      isOnward,
      isRepeatable,
      press: () => cues.isAnyPending || press(),
    };
  }

  /** A button recognises the second half of a double click, but a key does not. */
  function pressOnce(move: Move | null): void {
    if (lessonControls.isBusy || move === null) return;
    if (move.isRepeatable !== true) lessonControls.ignoreDoublePress();
    guarded(move).press?.();
  }

  return {
    title,
    facts,
    steps,
    ...notes,
    setupNames,
    hasClusterTools,
    buttons: {
      label: activity.buttons.label,
      main: guarded(main),
      back: back && guarded(back),
      moves: moves.map(guarded),
      isBusy: cues.isAnyPending,
      warning: cues.refusal('question') ?? slides.warning ?? sequence.warning,
    },
    clicker: { next: () => pressOnce(main), back: () => pressOnce(back ?? undo) },
    network: keepsNetwork ? activity.network : null,
  };
}
