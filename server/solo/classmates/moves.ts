import { leadingRegionOf, plansFor } from '#shared/boards/canvas/regions/goals.ts';
import { cutsOf, isolationOf, LINKS, NO_CUTS, type Link } from '#shared/boards/canvas/regions/plans.ts';
import type { TaskId } from '#shared/boards/canvas/regions/setups.ts';
import { stencilCells, stencilOf } from '#shared/boards/canvas/stencils.ts';
import { CHOICES, PREDICTIONS, stageOf, type ReadsRequest } from '#shared/boards/reads/model.ts';
import { DESIGNS } from '#shared/boards/shop/design.ts';
import type { ShopRequest } from '#shared/boards/shop/request.ts';
import { PRODUCTS, STARS_MAX, type Order } from '#shared/boards/shop/trip.ts';
import { failInvariant } from '#shared/base/assert.ts';
import { takesRequests } from '#shared/round/phases.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import type { ClientEventName, ClientPayload, ServerEventName, ServerPayload } from '#shared/wire/events.ts';
import type { OwnRoundView } from '#shared/wire/own-round.ts';
import { drawBelow, newSecret } from '#server/base/secrets.ts';

/** The latest payload of each event that a classmate's phone has received. */
export type PhoneView = { [E in ServerEventName]?: ServerPayload<E> };

type Tap = { [E in ClientEventName]: { event: E; payload: ClientPayload<E> } }[ClientEventName];

/** `id` identifies a move within its act, so that it is made once. `thinkingMs`: how long it takes on average. */
export type Move = Readonly<Tap> & { readonly id: string; readonly thinkingMs: number };

/** Reads and errands are spread out, so that some follow the price changes that the partition hides. */
const THINKING_MS = { tap: 900, vote: 800, request: 2500, switchOff: 15_000 };
const WARM_UP_STROKES = 2;
const READS_PER_CHOICE = 3;
const GOAL_REQUESTS = 6;

/** What a student could do on this phone now, the most urgent first. `mayCrash`: it switches its node off if asked. */
export function movesOn(phone: PhoneView, mayCrash: boolean): Move[] {
  return [...votes(phone), ...lessonMoves(phone), ...canvasMoves(phone, mayCrash), ...roundMoves(phone)];
}

/** Bots guess, so a rehearsal has wrong answers to discuss. */
function votes(phone: PhoneView): Move[] {
  const question = phone.question?.question;
  if (question?.is !== 'open' || question.kind === 'goal') return [];
  const { number, vote, span, choices } = question;
  const choice = span === null ? drawBelow(choices.length) : span.min + drawBelow(span.max - span.min + 1);
  const payload = { question: number, choice };
  return [{ id: `vote ${number} ${vote}`, thinkingMs: THINKING_MS.vote, event: 'answer', payload }];
}

function lessonMoves(phone: PhoneView): Move[] {
  const { card = null, task, keys = [] } = phone.activity?.activity ?? {};
  const decision = phone.turn?.turn.open ?? null;
  const thinkingMs = THINKING_MS.tap;
  if (card !== null)
    return [
      { id: card.ref, thinkingMs, event: 'operate', payload: { ref: card.ref, request: card.request } },
    ];
  if (decision !== null) {
    const payload = { ref: newSecret(16), decision: decision.id, option: drawFrom(decision.options) };
    return [{ id: `decision ${decision.id}`, thinkingMs, event: 'decide', payload }];
  }
  const key = keys[0]?.key;
  if (task !== 'goal' || key === undefined) return [];
  return Array.from({ length: GOAL_REQUESTS }, (_, index) => ({
    id: `goal ${index}`,
    thinkingMs: THINKING_MS.request,
    event: 'operate',
    payload: { ref: newSecret(16), request: drawFrom(goalRequests(phone.seat?.workload, key)) },
  }));
}

/** The core course's goals can all be reached with these requests, in the right order. */
function goalRequests(workload: string | undefined, key: string): OperationRequest[] {
  if (workload === 'cart')
    return (['add', 'remove'] as const).map((kind) => ({ kind, key, value: 'apples' }));
  return [
    { kind: 'write', key, value: drawFrom(['red', 'green', 'blue']) },
    { kind: 'read', key },
  ];
}

function canvasMoves(phone: PhoneView, mayCrash: boolean): Move[] {
  if (phone.painting === undefined || phone.painting.act !== phone.part?.act) return [];
  const { phase, picture, budget, merge, regions } = phone.painting.painting;
  const { number } = picture;
  if (merge !== null) {
    const payload = { picture: number, cell: merge.cell, keep: drawFrom(merge.versions) };
    const id = `merge ${number} ${merge.cell}`;
    return [{ id, thinkingMs: THINKING_MS.vote, event: 'merge-cell', payload }];
  }
  if (phase === 'predict' && regions?.task) {
    const leading = leadingRegionOf(regions.leaders);
    if (leading === null) return [];
    const payload = { picture: number, cuts: [...plannedCuts(regions.task.id, leading)] };
    return [{ id: `plan ${number}`, thinkingMs: THINKING_MS.vote, event: 'plan', payload }];
  }
  if (phase === 'drop-out') {
    const [id, thinkingMs] = [`switch ${number}`, THINKING_MS.switchOff];
    return mayCrash ? [{ id, thinkingMs, event: 'switch-node', payload: { isOn: false } }] : [];
  }
  if (!takesRequests(phase) || regions?.task?.isSettling === true) return [];
  const cells = stencilCells(stencilOf(phone.class?.group ?? phone.seat?.class.group ?? null), picture.size);
  return Array.from({ length: phase === 'warm-up' ? WARM_UP_STROKES : budget }, (_, index) => ({
    id: `stroke ${number} ${index}`,
    thinkingMs: THINKING_MS.tap,
    event: 'paint',
    payload: { picture: number, cell: drawFrom(cells) },
  }));
}

/** Most bots solve the task, so that the large button plays the cuts that the notes are about. */
function plannedCuts(task: TaskId, leadingRegion: string): readonly Link[] {
  if (drawBelow(3) === 0) return cutsOf(drawFrom(plansFor(task).filter((plan) => plan !== NO_CUTS)));
  const isolation = cutsOf(isolationOf(leadingRegion));
  return { 'stop-one': isolation.slice(0, 1), 'stop-all': LINKS, 'two-leaders': isolation }[task];
}

function roundMoves(phone: PhoneView): Move[] {
  const own = phone['own-round'];
  if (own === undefined || own.act !== phone.part?.act) return [];
  const { act, round } = own;
  const requests = [
    ...(round.board === 'reads' ? readsRequests(round as OwnRoundView<'reads'>) : []),
    ...(round.board === 'shop' ? shopRequests(round as OwnRoundView<'shop'>) : []),
  ];
  return requests.map((request, index) => ({
    id: `request ${round.number} ${round.phase} ${index}`,
    thinkingMs: takesRequests(round.phase) ? THINKING_MS.request : THINKING_MS.vote,
    event: 'round-request',
    payload: { act, round: round.number, request },
  }));
}

function readsRequests({ phase }: OwnRoundView<'reads'>): ReadsRequest[] {
  if (phase === 'predict') return [{ kind: 'predict', prediction: drawFrom(PREDICTIONS) }];
  if (!takesRequests(phase)) return [];
  const stage = stageOf(phase);
  return Array.from({ length: READS_PER_CHOICE }, (_, index) =>
    CHOICES.map((choice) => ({ kind: 'read', stage, choice, number: index + 1 }) as const),
  ).flat();
}

function shopRequests({ phase, content: { trip } }: OwnRoundView<'shop'>): ShopRequest[] {
  if (phase === 'design') return [{ kind: 'design', design: drawFrom(DESIGNS) }];
  if (!takesRequests(phase) || trip === null) return [];
  const orders: Order[] = [
    { feature: 'stock', product: drawFrom(PRODUCTS) },
    { feature: 'card' },
    { feature: 'review', stars: 1 + drawBelow(STARS_MAX) },
    { feature: 'price' },
  ];
  return orders.map((order) => ({ kind: 'errand', trip: trip.number, order, attempt: 1 }));
}

function drawFrom<T>(items: readonly T[]): T {
  return items[drawBelow(items.length)] ?? failInvariant('there is something to choose from');
}
