import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { outcomeOf } from '#shared/describe/outcome.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import { asKnownDecision } from '#shared/systems/decisions.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { formatList } from '#shared/text/lists.ts';
import type { Badge, Holding, Note, Tone } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { SceneContext } from '../subject.ts';
import { shownTextOf, shownValues, textOf } from '../values.ts';
import { t } from './messages.ts';

const SEATS_MAX = 3;
const FOLLOWED_ORDERS_MAX = 2;
const ORDERS_PER_NODE = 4;

/**
 * Lists what each node did for its latest customers. Once the network is whole, it shows instead who has the seats that
 * were sold twice, in each node's copy. A view with both `keys` and `messages` follows the customers of those seats.
 */
export function seats(subject: SceneContext): Overlay {
  const { history, options, simulation } = subject;
  const chosen = options.view?.keys;
  const orders = history.filter(
    ({ kind, key, invoked }) =>
      kind === 'reserve' && invoked >= options.since && (chosen?.includes(key) ?? true),
  );
  const twice = soldTwice(history).filter((seat) => orders.some(({ key }) => key === seat));
  const isResolving = chosen === undefined && twice.length > 0 && !isPartitioned(simulation.world);
  const disputed = isResolving ? twice.filter((seat) => isDisputed(subject, seat)) : [];
  const drawn = chosen ?? (isResolving ? [...new Set([...disputed, ...twice])].slice(0, SEATS_MAX) : []);
  const noteOf = (order: OperationRecord): Note => {
    const key = displayName(order.key);
    const outcome = outcomeOf(order);
    const { kind } = outcome;
    const seat = (text: string, icon: Badge['icon'], tone: Tone, short = key): Note => ({
      text,
      tone,
      badge: { icon, text: short, shape: 'seat' },
    });
    if (kind === 'pending') return seat(t('seats.wanted', { seat: key }), 'waiting', 'plain');
    if (kind === 'unknown' || kind === 'abandoned')
      return seat(t('seats.unanswered', { seat: key }), 'unanswered', 'warning');
    if ('cause' in outcome && outcome.cause === 'taken')
      return seat(t('seats.taken', { seat: key }), 'refused', 'plain');
    if (kind !== 'ok') return seat(t('seats.refused', { seat: key }), 'refused', 'warning');
    if (twice.includes(order.key))
      return seat(t('seats.soldTwice', { seat: key }), 'anomaly', 'bad', doubled(order.key));
    return seat(t('seats.sold', { seat: key }), 'ok', 'plain');
  };
  const holdingsAt = (node: NodeId): Holding[] => drawn.map((seat) => holdingAt(subject, node, seat));
  if (chosen !== undefined && options.view?.messages !== undefined) {
    return {
      followed: orders,
      node: (node) => ({ holdings: holdingsAt(node) }),
      request: ({ key, value, class: outcome }) => ({
        label: shownTextOf(shownValues(subject, key, [value])),
        anomaly: outcome === 'ok' && twice.includes(key) ? doubled(key) : null,
      }),
    };
  }
  return {
    hidesLoad: true,
    hidesMessages: options.isLive !== true && orders.length > FOLLOWED_ORDERS_MAX,
    node: (node) => ({
      holdings: holdingsAt(node),
      notes: isResolving
        ? dissent(subject, node, drawn)
        : orders
            .filter((order) => order.node === node)
            .slice(-ORDERS_PER_NODE)
            .map(noteOf),
    }),
    summary: isResolving
      ? [...agreement(twice, disputed), ...(disputed.length === 0 ? losers(subject, orders, drawn) : [])]
      : orders.length > 0 && chosen === undefined
        ? [doubleSales(twice), ...waiting(subject)]
        : [],
  };
}

function doubled(seat: string): string {
  return `${displayName(seat)}\u00a0×2`;
}

function listOf(seats: readonly string[]): string {
  return formatList(seats.map(displayName), 'commas');
}

function holdingAt(subject: SceneContext, node: NodeId, key: string): Holding {
  const values = shownValues(subject, key, subject.copies(key).get(node)?.values ?? []);
  return { key, label: subject.label(key), values, isChanged: false, was: null };
}

function isDisputed(subject: SceneContext, seat: string): boolean {
  const running = subject.simulation.world.nodes.filter((node) => subject.isRunning(node));
  return new Set(running.map((node) => textOf(holdingAt(subject, node, seat).values))).size > 1;
}

/** Marks the seats for which at most half of the copies name the same owner as this node's. */
function dissent(subject: SceneContext, node: NodeId, drawn: readonly string[]): Note[] {
  const { nodes } = subject.simulation.world;
  const differing = drawn.filter((seat) => {
    const ownerAt = (holder: NodeId): string => textOf(holdingAt(subject, holder, seat).values);
    return 2 * nodes.filter((other) => ownerAt(other) === ownerAt(node)).length <= nodes.length;
  });
  return differing.length === 0
    ? []
    : [{ text: t('seats.differs', { seats: listOf(differing) }), tone: 'bad' }];
}

function doubleSales(twice: readonly string[]): Note {
  return twice.length === 0
    ? { text: t('seats.noneTwice'), tone: 'plain' }
    : { text: t('seats.twice', { seats: listOf(twice) }), tone: 'bad' };
}

/** What it cost to wait, and whether a silent node answered in the meantime. */
function waiting({ simulation, options }: SceneContext): Note[] {
  const silentAtFirst = new Map<string, number>();
  const helped = new Set<string>();
  for (const move of (simulation.world.moves ?? [])
    .filter(({ at }) => at >= options.since)
    .map(asKnownDecision)) {
    if (move.kind !== 'serve') continue;
    const { seat, customer, silent, waits } = move.facts;
    const order = JSON.stringify([move.node, seat, customer]);
    if (waits === 0 && move.option === 'wait') silentAtFirst.set(order, silent.length);
    if (waits > 0 && silent.length < (silentAtFirst.get(order) ?? 0)) helped.add(order);
  }
  return silentAtFirst.size === 0
    ? []
    : [{ text: t('seats.waited', { customers: silentAtFirst.size, helped: helped.size }), tone: 'plain' }];
}

/** Names only the seats that are drawn. */
function agreement(twice: readonly string[], disputed: readonly string[]): Note[] {
  const named = (all: readonly string[]): readonly string[] =>
    all.length > SEATS_MAX
      ? [...all.slice(0, SEATS_MAX), t('seats.more', { count: all.length - SEATS_MAX })]
      : all;
  return disputed.length > 0
    ? [
        { text: t('seats.disputed', { seats: listOf(named(disputed)) }), tone: 'bad' },
        { text: t('seats.sameChoice'), tone: 'plain', isDetail: true },
      ]
    : [{ text: t('seats.settled', { seats: listOf(named(twice)) }), tone: 'good' }];
}

/** The customers who were sold one of `seats`, and whom no copy names as its owner. */
function losers(subject: SceneContext, orders: readonly OperationRecord[], seats: readonly string[]): Note[] {
  const texts = seats.flatMap((seat) => {
    const owners = subject.simulation.world.nodes.map((node) =>
      textOf(holdingAt(subject, node, seat).values),
    );
    return orders
      .filter((order) => order.key === seat && order.class === 'ok')
      .map(({ value }) => shownValues(subject, seat, [value]))
      .filter((customer) => !owners.includes(textOf(customer)))
      .map((customer) => t('seats.loses', { customer: shownTextOf(customer), seat: displayName(seat) }));
  });
  return texts.length === 0 ? [] : [{ text: texts.join(', '), tone: 'bad' }];
}

/** In the order of their second sales. A seat that was given back may be sold again. */
function soldTwice(history: readonly OperationRecord[]): string[] {
  const owners = new Map<string, OperationRecord['value']>();
  const twice = new Set<string>();
  for (const { kind, key, value, class: outcome, returned } of history) {
    if (outcome !== 'ok' || returned === null) continue;
    if (kind === 'delete') owners.delete(key);
    if (kind !== 'reserve') continue;
    if (owners.has(key) && owners.get(key) !== value) twice.add(key);
    owners.set(key, value);
  }
  return [...twice];
}
