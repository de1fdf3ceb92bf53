import { inRowOf } from '#shared/scene/row/plan.ts';
import { sceneOf, type Scene } from '#shared/scene/scene.ts';
import { SceneContext } from '#shared/scene/subject.ts';
import { faultBands } from '#shared/scene/timeline/faults.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { witnessScene, witnessText } from '#shared/teaching/goal-evidence.ts';
import { t } from '#shared/teaching/messages.ts';
import type { PlannedSlide } from '#shared/teaching/planning/plan.ts';
import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import { allGrades } from '#shared/teaching/questions/question-results.ts';
import type { GoalProgress } from '#shared/teaching/slide.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import type { ScriptPlayer } from '../teaching/script-player.ts';

/** `run`: the cluster's name. */
type GoalPicture = { readonly scene: Scene; readonly run: string | null };

/** Null unless the lesson has set a goal. */
export function goalProgress(driver: LessonDriver): GoalProgress | null {
  const asked = driver.asked('prediction');
  if (asked?.question.goal === undefined) return null;
  const reached = allGrades(asked).filter(({ right }) => right !== null).length;
  return { text: asked.question.text, reached, clusters: driver.players.length };
}

/** The cluster that the wall follows: one that has reached the goal, or else one whose students have tried. */
export function goalPlayer(driver: LessonDriver): ScriptPlayer | undefined {
  const asked = driver.asked('prediction');
  if (asked?.question.goal === undefined) return undefined;
  const { players } = driver;
  const hasTried = ({ cluster: { id, sequencer } }: ScriptPlayer): boolean =>
    sequencer.simulation.world.operations.length > (asked.askedAt[id]?.operations ?? 0);
  return (
    players.find(({ cluster }) => asked.grades[cluster.id]?.right === 0) ??
    players.find(hasTried) ??
    players[0]
  );
}

/** As the phones' top bar has it; null if the class has only one cluster. */
export function clusterName({ players }: LessonDriver, player: ScriptPlayer): string | null {
  return players.length > 1 ? t('run.cluster', { number: players.indexOf(player) + 1 }) : null;
}

/** A cluster as it stands now, with its students' latest requests. */
export function livePicture(driver: LessonDriver, slide: PlannedSlide, player: ScriptPlayer): GoalPicture {
  const scene = sceneOf(player.cluster.sequencer.simulation, { ...slide.picture, isQuestion: false });
  const rehearsed = driver.rehearsal?.stills[driver.plan.slides.indexOf(slide)]?.scenes.get(slide.run);
  return { scene: inRowOf(rehearsed, scene), run: clusterName(driver, player) };
}

/** How a cluster reached the goal, in a sentence; null if it has not, or if the goal has no such sentence. */
export function goalHeadline(driver: LessonDriver, player = goalPlayer(driver)): string | null {
  return player === undefined ? null : witnessText(driver.plan.lesson, witnessIn(driver, player));
}

/** The class's own requests, for the result of a goal that it has reached. Null for any other slide. */
export function resultPicture(
  driver: LessonDriver,
  { spec, run, picture, isExcerpt }: PlannedSlide,
): GoalPicture | null {
  const player = goalPlayer(driver);
  if (player === undefined || spec.kind !== 'result' || run !== MAIN_RUN) return null;
  const witness = witnessIn(driver, player);
  // A picture that the author has chosen for another purpose stays.
  if (witness.length === 0 || (isExcerpt && picture.view?.kind !== 'timeline')) return null;
  const { simulation } = player.cluster.sequencer;
  const steps = player.faults.map(({ at, command }) => ({ at, command, kind: 'fault' }));
  const bands = faultBands(new SceneContext(simulation, { ...picture, steps }));
  return {
    scene: witnessScene(driver.plan.lesson, witness, simulation.world.operations, bands),
    run: clusterName(driver, player),
  };
}

function witnessIn(driver: LessonDriver, { cluster }: ScriptPlayer): OperationRecord[] {
  const ids = driver.asked('prediction')?.grades[cluster.id]?.witness;
  if (ids === undefined) return [];
  return cluster.sequencer.simulation.world.operations.filter(({ id }) => ids.includes(id));
}
