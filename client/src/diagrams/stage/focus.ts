import type { SceneNode } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { STRONG_ARROWS_MAX } from '#shared/teaching/checks/legibility.ts';
import { fanKeyOf, type Elements, type MessageStep, type Trail } from './elements.ts';
import type { Schedule } from './motion/choreograph.ts';

/** A message on its arrow. */
type Ray = { readonly trail: Trail; readonly message: MessageStep };
/** A broadcast, or the equal answers to one. It has one label. */
type Fan = readonly [Ray, ...Ray[]];

/** Reduces a picture's last frame to its claim: the messages that explain it, and one kind of meter. */
export function focusElements(elements: Elements): Elements {
  const metered = elements.nodes
    .filter(({ requests }) => requests.some(({ meter }) => meter?.kind === 'count'))
    .flatMap(({ ids }) => ids);
  const hasMeter = metered.length > 0;
  const rays = decisiveRays(elements, hasMeter);
  const trails = elements.trails.map((trail): Trail => {
    const own = rays.filter((ray) => ray.trail === trail).sort((a, b) => a.message.start - b.message.start);
    const labels = own.map(({ message }, i) => ({
      key: `label ${message.id}`,
      message,
      order: own.some((other) => other.message.start !== message.start) ? i + 1 : null,
    }));
    return { ...trail, labels, isFaded: own.length === 0 };
  });
  const involved = new Set(
    rays.flatMap(({ trail }) => (trail.isStopped ? trail.from : [trail.from, trail.to])),
  );
  const bystanders = elements.nodes
    .filter((node) => !isNotable(node))
    .flatMap(({ ids }) => ids.filter((id) => !involved.has(id)));
  return {
    ...elements,
    trails,
    bystanders: elements.nodes.some(({ isFocused }) => isFocused) ? bystanders : [],
    // Beside a request's own count, the size of a side matters only if it is too small.
    sides: elements.sides.filter(
      ({ nodes, meter }) =>
        !hasMeter || (meter.tone === 'bad' && !nodes.some((node) => metered.includes(node))),
    ),
    summary: elements.summary.filter(({ isDetail }) => !hasMeter || isDetail !== true),
    meter: hasMeter && elements.meter?.kind === 'count' ? null : elements.meter,
  };
}

/** While a sequence plays: the fans that are under way at a time, or else those that arrived last. */
export function currentFans(trails: readonly Trail[], { spans }: Schedule, time: number): Fan[] {
  const begun = raysOf(trails).filter(({ message }) => (spans.get(message.id)?.start ?? time) < time);
  const endOf = ({ message }: Ray): number => Math.min(time, spans.get(message.id)?.end ?? time);
  const latest = Math.max(...begun.map(endOf));
  const fans = fansOf(begun.filter((ray) => endOf(ray) === latest));
  return fansOf(withinBudget(fans.sort((a, b) => weightOf(b) - weightOf(a))));
}

function decisiveRays({ trails, nodes }: Elements, hasMeter: boolean): Ray[] {
  const focused = new Set<NodeId>(nodes.flatMap(({ ids, isFocused }) => (isFocused ? ids : [])));
  const rankOf = (fan: Fan): number =>
    2 * weightOf(fan) +
    Number(fan.some(({ message }) => focused.has(message.from) || focused.has(message.to)));
  const sideRequests = nodes.flatMap(({ isFocused, requests }) =>
    isFocused || focused.size === 0 ? [] : requests,
  );
  const isAside = (ray: Ray): boolean =>
    !hasValue(ray) &&
    ray.message.clientEnd !== 'from' &&
    !focused.has(ray.message.from) &&
    (ray.trail.isStopped || !focused.has(ray.message.to)) &&
    sideRequests.some(({ id }) => id === ray.message.cause);
  const senders = nodes.flatMap(({ ids, requests }) => (requests.length > 0 ? ids : []));
  // A timer has sent an earlier slide's value into the partition again.
  const isOldNews = (ray: Ray): boolean =>
    isCutOff(ray) &&
    hasValue(ray) &&
    ray.message.cause === null &&
    senders.length > 0 &&
    !senders.includes(ray.message.from);
  const fans = fansOf(raysOf(trails))
    .filter((fan) => !fan.every(isAside) && !fan.every(isOldNews))
    .filter((fan) => !hasMeter || weightOf(fan) > 0)
    .sort((a, b) => rankOf(b) - rankOf(a) || b[0].message.start - a[0].message.start);
  return withinBudget(fans);
}

/** Takes whole fans in order, because half a broadcast would look like a different event. */
function withinBudget(fans: readonly Fan[]): Ray[] {
  const kept: Ray[] = [];
  for (const fan of fans) {
    // Only values share an arrow, because their order can decide the result.
    const isCovered = fan.some((ray) =>
      kept.some((other) => other.trail === ray.trail && !(hasValue(ray) && hasValue(other))),
    );
    const arrows = new Set([...kept, ...fan].map(({ trail }) => trail));
    if (!isCovered && arrows.size <= STRONG_ARROWS_MAX) kept.push(...fan);
  }
  return kept;
}

function raysOf(trails: readonly Trail[]): Ray[] {
  return trails.flatMap((trail) => trail.steps.map((message) => ({ trail, message })));
}

/** One arrow stands for all of a sender's copies that a partition stops. */
function fansOf(rays: readonly Ray[]): Fan[] {
  const fans = new Map<string, Fan>();
  for (const ray of [...rays].sort((a, b) => Number(a.trail.isStopped) - Number(b.trail.isStopped))) {
    const key = fanKeyOf(ray.message);
    const fan = fans.get(key);
    const isRepeat = fan?.some(
      (other) =>
        other.trail === ray.trail ||
        (isCutOff(other) && isCutOff(ray) && other.trail.from === ray.trail.from),
    );
    if (isRepeat !== true) fans.set(key, fan === undefined ? [ray] : [...fan, ray]);
  }
  return [...fans.values()];
}

/** Values, refusals and a client's own requests explain most, and plain acknowledgements that arrived explain least. */
function weightOf(fan: Fan): number {
  const [{ message }] = fan;
  if (hasValue(fan[0]) || message.role === 'refusal' || message.clientEnd === 'from') return 3;
  if (message.role === 'background') return 1;
  return message.word === 'ok' && fan.every(({ trail }) => !trail.isStopped) ? 0 : 2;
}

const hasValue = ({ message }: Ray): boolean => message.values.length > 0;
const isCutOff = ({ trail, message }: Ray): boolean => trail.isStopped && message.fate !== 'lost';

function isNotable({ isFocused, status, requests, holdings, notes }: SceneNode): boolean {
  return (
    isFocused ||
    status !== 'up' ||
    requests.length > 0 ||
    holdings.some(({ isChanged }) => isChanged) ||
    notes.some(({ tone }) => tone !== 'plain')
  );
}
