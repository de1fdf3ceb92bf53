import { equal } from '#shared/base/json.ts';
import { nodesAtEnds, type Elements } from '../elements.ts';
import { arrange, type Layout } from './arrange.ts';
import { cutsAround, cutsOf, isOnSideOf } from './borders.ts';
import { linkLabelSpots } from './crowd.ts';
import { fitInto, grown, overlap, type Box, type Size } from '../../base/geometry.ts';
import { routeBetween, stopOn } from './routes.ts';

/** In square em. */
const OVERLAP_MAX = 0.25;
/** The least length of the arrows between a client and its node. */
const ARROW_MIN = 0.9;

/**
 * The layout of cards in live play, where the best one changes with every message. Text does not grow back while there
 * are clients, and each label stays where `previous` has it for as long as it covers nothing.
 */
export function arrangeSteadily(
  elements: Elements,
  sizes: ReadonlyMap<string, Size>,
  size: Size,
  previous: Layout | null,
): Layout {
  if (previous?.detail !== 'card') return arrange(elements, sizes, size);
  const held = elements.clients.length > 0 ? previous.scale : 1;
  const best = arrange(elements, sizes, { width: size.width / held, height: size.height / held });
  const layout = { ...best, scale: best.scale * held };
  if (!equal([...layout.nodes], [...previous.nodes])) return layout;

  const boxes = new Map([...best.boxes].filter(([key]) => best.nodes.has(key)));
  const putIfClear = (key: string, box: Box): boolean => {
    const isClear = [...boxes.values()].every((other) => overlap(box, other) < OVERLAP_MAX);
    if (isClear) boxes.set(key, box);
    return isClear;
  };
  const area = { ...best.bounds, y: best.floor / 2, height: best.floor };
  const labels = new Set(elements.trails.flatMap((trail) => trail.labels.map(({ key }) => key)));
  const essential = new Set([...elements.clients, ...elements.sides].map(({ key }) => key));
  const cuts = cutsOf(best.borders.flat());
  const place = (keys: readonly string[]): string[] => {
    for (const key of keys) {
      const [before, needed] = [previous.boxes.get(key), sizes.get(key)];
      if (before === undefined || needed === undefined) continue;
      const box = fitInto(area, before, needed);
      const card = boxes.get(elements.clients.find((client) => client.key === key)?.node ?? '');
      if (card === undefined || (overlap(grown(box, ARROW_MIN), card) === 0 && isOnSideOf(card, box, cuts)))
        putIfClear(key, box);
    }
    return keys.filter((key) => {
      const box = best.boxes.get(key);
      // What has not been measured yet has no place worth keeping.
      return !boxes.has(key) && box !== undefined && sizes.has(key) && !putIfClear(key, box);
    });
  };
  if (place([...essential]).length > 0) return layout;
  for (const { key, link } of elements.linkLabels) {
    const needed = sizes.get(key);
    if (needed !== undefined)
      linkLabelSpots(link, best.borders.at(-1) ?? [], area, needed).some((spot) => putIfClear(key, spot));
  }
  const others = [...sizes.keys()].filter((key) => !boxes.has(key) && !essential.has(key));
  place(others.filter((key) => !labels.has(key)));
  place(others.filter((key) => labels.has(key)));

  const routes = new Map(best.routes);
  for (const trail of elements.trails) {
    const { key, from, to, lane, request } = trail;
    const [start, end] = [boxes.get(from), boxes.get(to)];
    if ((best.nodes.has(from) && best.nodes.has(to)) || start === undefined || end === undefined) continue;
    const path =
      request === null
        ? routeBetween(
            start,
            end,
            lane,
            [...boxes.values()],
            area,
            cutsAround(nodesAtEnds(trail), best.borders.flat()),
          )
        : routeBetween(start, end, lane * 0.4, [], grown(area, 1));
    routes.set(key, { path, stop: stopOn(path, best.borders) });
  }
  return { ...layout, boxes, routes };
}
