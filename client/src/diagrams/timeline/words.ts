import type { Arrow, Band, Bar, NodeState, Timeline } from '#shared/scene/timeline/model.ts';
import { duration, timeOfDay } from '#shared/scene/words.ts';

export const timelineWords = {
  time: 'time →',
  trueTime: 'true time →',
  timeDown: 'time ↓ not to scale',
  locked: 'locked',
  now: 'now',
  copy: 'One copy',
  next: ({ isPlanned, label, from, until }: Band): string =>
    isPlanned ? `next: ${label}${until === null ? '' : ` for ${duration(until - from)}`}` : label,
  ends: {
    partition: 'healed',
    slow: 'link restored',
    crash: 'restarts',
    freeze: 'wakes up',
    lease: 'no longer holds the lease',
  } satisfies Record<Band['kind'], string>,
};

/** What is still to come is counted from now. */
export function timeLabel({ hasTimestamps, now }: Timeline, at: number): string {
  if (at > now) return `+${duration(at - now)}`;
  return hasTimestamps ? timeOfDay(at) : `${Math.floor(at / 100) / 10} s`;
}

/** The text equivalent: what happens in order, with exact times so that overlaps can be told. */
export function describeTimeline({ lanes, bars, bands, copy, summary, sequence }: Timeline): string {
  const nameOf = (id: string): string => lanes.find((lane) => lane.id === id)?.label ?? id;
  const span = ({ from, until }: Bar | Band): string =>
    until === from
      ? `At ${from / 1000} s`
      : `From ${from / 1000} s${until === null ? '' : ` to ${until / 1000} s`}`;
  const lineOf = (item: Bar | Band): string => {
    if ('sides' in item) {
      const sides = item.sides.filter(({ length }) => length > 0).map((side) => side.map(nameOf).join(', '));
      return `${timelineWords.next(item)} (${sides.join(' versus ')})`;
    }
    const { lane, label, mark, got, outcome, notes, anomaly } = item;
    const values = got.length === 0 ? '' : `got ${got.map(({ text }) => text).join(' and ')}`;
    const sent = `${nameOf(lane)} ${mark === 'planned' ? 'will send' : 'sends'} “${label}”`;
    return [sent, values, outcome, ...notes.map(({ text }) => text), anomaly].filter(Boolean).join(', ');
  };
  const events = [
    ...[...bands, ...bars].map((item) => ({ at: item.from, text: `${span(item)}: ${lineOf(item)}` })),
    ...(sequence?.states ?? []).map((state) => ({
      at: state.from ?? -1,
      text: describeState(state, nameOf),
    })),
    ...(sequence?.arrows ?? []).map((arrow) => ({ at: arrow.sent, text: describeArrow(arrow, nameOf) })),
  ];
  const held = copy?.flatMap(({ value }) => value?.text ?? []) ?? [];
  const unexplained = bars.filter(({ id }) =>
    copy?.some(({ bar, isExplained }) => bar === id && !isExplained),
  );
  return [
    ...events.sort((a, b) => a.at - b.at).map(({ text }) => text),
    ...lanes.flatMap(({ label, note }) => (note === null ? [] : `${label}: ${note.text}`)),
    ...(held.length === 0 ? [] : [`One copy would hold ${held.join(', then ')}`]),
    ...unexplained.map(({ lane, label }) => `It cannot explain “${label}” by ${nameOf(lane)}`),
    ...summary.map(({ text }) => text),
  ].reduce((text, line) => `${text} ${line}.`, 'Timeline.');
}

function describeArrow(
  { from, to, sent, ended, fate, word, values }: Arrow,
  nameOf: (id: string) => string,
): string {
  const content = [word, ...values.map(({ text }) => text)].filter(Boolean).join(' ');
  const end = {
    delivered: `arrives after ${(ended ?? sent) - sent} ms`,
    'in-flight': 'is still on its way',
    stopped: 'does not get through',
    'node-down': 'finds it down',
  }[fate];
  return `“${content}” from ${nameOf(from)} to ${nameOf(to)} ${end}`;
}

function describeState(
  { lane, holdings, notes, isLocked }: NodeState,
  nameOf: (id: string) => string,
): string {
  const held = holdings.map(({ label, values }) => {
    const texts = values.map(({ text, state, tag }) => [state, text, tag?.text].filter(Boolean).join(' '));
    return `holds ${label === null ? '' : `${label} `}${texts.join(' and ')}`;
  });
  const lock = isLocked ? [timelineWords.locked] : [];
  return `${nameOf(lane)}: ${[...held, ...lock, ...notes.map(({ text }) => text)].join(', ')}`;
}
