import { lookUp } from '#shared/base/table.ts';
import { requestLabel } from '#shared/describe/requests/request-label.ts';
import type { Scene } from '#shared/scene/model.ts';
import type { LessonPlan, PlannedSlide } from '#shared/teaching/planning/plan.ts';
import { compileRun, MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import { stepsOf } from '#shared/teaching/planning/steps.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';

/** Where the label of a request is written: in the `cards` of this slide, under this node. */
export type LabelSource = {
  readonly slide: string;
  readonly node: string;
  /** The label that the request has without one. */
  readonly usual: string;
  /** A student is dealt this request as a card. */
  readonly isCard: boolean;
};

/** The labels of a slide's cards, and of the requests in its pictures. Those may be written on another slide. */
export function labelSourcesOf(
  plan: LessonPlan,
  slide: PlannedSlide,
  scenes: ReadonlyMap<string, Scene>,
): LabelSource[] {
  const cards = [...plan.cards.values()].flatMap(({ step, node, request, button }) => {
    const dealer = plan.slides.find(({ spec, stepsEnd }) => isOwnScene(spec) && step < stepsEnd);
    if (dealer === undefined) return [];
    return {
      button,
      source: { slide: slideId(dealer.spec), node, usual: requestLabel(request), isCard: true },
    };
  });
  const dealt = cards
    .filter(({ source }) => source.slide === slideId(slide.spec))
    .map(({ source }) => source);
  const drawn = [...scenes].flatMap(([run, scene]) =>
    drawnRequests(scene).flatMap(({ node, label }) => {
      const card = cards.find(({ button, source }) => source.node === node && button === label);
      const author = run === MAIN_RUN ? undefined : authorOf(plan, slide, run, node, label);
      if (author !== undefined) return watchedSource(plan, author, node);
      if (card !== undefined) return card.source;
      return run !== MAIN_RUN && run === slide.run ? watchedSource(plan, slide, node) : [];
    }),
  );
  const written = Object.keys(slide.words.cards ?? {}).map((node) => watchedSource(plan, slide, node));
  const all = [...dealt, ...drawn, ...written];
  return all.filter(
    (one, i) => all.findIndex(({ slide: id, node }) => id === one.slide && node === one.node) === i,
  );
}

function drawnRequests({ groups, timeline }: Scene): { node: string; label: string }[] {
  if (timeline !== undefined) return timeline.bars.map(({ lane, label }) => ({ node: lane, label }));
  return groups
    .flatMap(({ nodes }) => nodes)
    .flatMap(({ ids: [node = ''], requests }) => requests.map(({ label }) => ({ node, label })));
}

/** The slide that has given a request of a watched run its label: this one, or else the first of that run. */
function authorOf(
  { slides }: LessonPlan,
  slide: PlannedSlide,
  run: string,
  node: string,
  label: string,
): PlannedSlide | undefined {
  return [slide, ...slides].find(
    (one) => one.run === run && lookUp(one.words.cards ?? {}, node)?.button === label,
  );
}

function watchedSource({ lesson }: LessonPlan, slide: PlannedSlide, node: string): LabelSource {
  const [request] = stepsOf(compileRun(lesson, slide.run)).flatMap(({ at, command, kind }) => {
    const isShown = command.kind === 'operate' && command.node === node && at >= slide.picture.since;
    return isShown && kind !== 'load' ? [command.operation] : [];
  });
  return {
    slide: slideId(slide.spec),
    node,
    usual: request === undefined ? '' : requestLabel(request),
    isCard: false,
  };
}
