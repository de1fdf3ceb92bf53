import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { linkCommands } from '#client/src/diagrams/map/link-commands.ts';
import type { ClickerTarget } from '#client/src/features/slides/clicker-keys.ts';
import { liveMapOf } from '#client/src/features/round/live-map.ts';
import { isSolo } from '#client/src/ui/site.ts';
import type { Activity, Move, Network, Question, StartActivity, Steps } from '../../frame/activity.ts';
import { t as frameText } from '../../frame/messages.ts';
import { finishMove } from '../../panels/plan/onward-move.ts';
import { practiceMoves } from '../../panels/quiz/practice-moves.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { t as coverText } from '../covers/messages.ts';
import { loadingActivity } from '../loading.ts';
import { liveNetwork } from '../round/network.ts';
import { cutOrHeal } from './cut-or-heal.ts';
import { leaveLesson, lessonButtonsOf } from './lesson-buttons.ts';
import LessonControls from './LessonControls.svelte';
import LessonDetails from './LessonDetails.svelte';
import LessonTools from './LessonTools.svelte';
import { t } from './messages.ts';
import type { LessonProps } from './props.ts';
import { sectionTitle } from './section-title.ts';

export const startLesson: StartActivity = (clusterConsole) => {
  const { classroom } = clusterConsole;
  const realNetwork = liveNetwork(clusterConsole);
  const copiedNetwork = networkForWhatIf(clusterConsole);
  const clicker = clickerOf(classroom);

  return (): Activity => {
    if (classroom.lesson === null) return loadingActivity();
    const { slide, notes } = classroom.lesson;
    const lesson = { classroom, slide, notes };
    const buttons = lessonButtonsOf(lesson);
    const isLobby = slide.section === 'lobby';
    const offersCopy = !isLobby && notes.showsClassCluster;
    const count = classroom.summary?.students ?? 0;
    const hasClassJoined = count > 0 && classroom.plan.reading !== null;
    const { minutes } = slide.lesson;
    return {
      title: slide.lesson.title,
      facts: isSolo
        ? t('factsWithoutCode', { count, minutes })
        : t('facts', { count, minutes, code: formatRoomCode(classroom.code) }),
      steps: stepsOf(lesson),
      position: `${notes.act} ${slide.index}`,
      isLobby: isLobby && !hasClassJoined,
      lookingBack: slide.isReview ? { title: coverText('lookingBack'), text: t('lookingBack') } : null,
      buttons: { ...buttons, moves: [...buttons.moves, ...closingMoves(classroom, buttons.main)] },
      clicker,
      Tools: LessonTools,
      ownControls: { group: 'faults', Controls: LessonControls },
      Details: LessonDetails,
      questions: isLobby ? [] : [...(offersCopy ? [whatIfQuestion(classroom)] : []), ...notes.faq],
      // A real cut changes the lesson's run, so only “All controls” offers one.
      network: classroom.showsAllControls ? realNetwork : offersCopy ? copiedNetwork : null,
      hasClusterTools: true,
    };
  };
};

function stepsOf({ classroom, slide, notes }: LessonProps): Steps {
  // With decisions by hand, students play before they predict.
  const names = notes.sections.map((section) =>
    classroom.deciding !== null && section === 'setup'
      ? t('decisions.section')
      : sectionTitle(section, notes.hasGoal),
  );
  const current = notes.sections.indexOf(slide.section);
  return { names, current, reached: current };
}

function clickerOf(classroom: ConsoleClassroom): ClickerTarget {
  const controls = classroom.lessonControls;
  return {
    // A clicker cannot answer the dialog that follows a lesson in a class without a plan.
    next: () =>
      controls.nextAction === 'end' && classroom.plan.standing.teachingPlan !== null
        ? leaveLesson(classroom)
        : controls.next(),
    back: () => controls.back(),
    playAgain: () => controls.playAgain(),
    stepForward: () => controls.stepForward(),
    stepBack: () => controls.stepBack(),
  };
}

/** At the end of a plan, the large button is itself Finish for today. */
function closingMoves(classroom: ConsoleClassroom, main: Move): Move[] {
  const { lessonControls: controls } = classroom;
  if (controls.nextAction !== 'end') return [];
  return [
    { label: frameText('freePlay'), press: () => controls.leave('free-play') },
    finishMove(classroom),
    ...practiceMoves(classroom),
  ].filter(({ label }) => label !== main.label);
}

function whatIfQuestion({ lessonControls }: ConsoleClassroom): Question {
  return { question: t('whatIf'), answer: t('whatIf.answer'), play: () => lessonControls.whatIf([]) };
}

/** The lesson's cluster, on whose map a tap starts a what-if with that cut or heal. */
function networkForWhatIf({ classroom, live }: ClusterConsole): Network {
  return {
    get map() {
      return liveMapOf(live);
    },
    get hint() {
      return t('whatIf.mapHint');
    },
    links: {
      tool: 'cut',
      ontap(link, tool) {
        if (live.simulation !== null)
          classroom.lessonControls.whatIf(linkCommands(link, tool, live.simulation.world));
      },
    },
    get shortcut() {
      const { simulation, networkView } = live;
      const command = simulation && networkView && cutOrHeal(simulation.world, networkView);
      if (command === null) return null;
      const label = t(command.kind === 'heal' ? 'whatIf.heal' : 'whatIf.cut');
      return { label, press: () => classroom.lessonControls.whatIf([command]) };
    },
    gestures: null,
  };
}
