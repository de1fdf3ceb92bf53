import { storesItsValue } from '#shared/analysis/journey/choose.ts';
import type { Journey, JourneyStep, Version, WriteOrder } from '#shared/analysis/journey/model.ts';
import { authorOf, parseKey } from '#shared/boards/canvas/picture.ts';
import { valuesText, valueText } from '#shared/describe/values.ts';
import type { NodeId, OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import { groupStyle } from '#client/src/ui/groups.ts';
import { colourInSeries, coloursOf } from '../stage/parts/value-colours.ts';
import { t } from './messages.ts';
import { boardValueText, isOnBoard } from './board-text.ts';

/** One value as it is drawn. `group`: on the canvas, the group whose shape it has. `note`: who wrote it. */
export type ValueLook = {
  readonly text: string;
  readonly note: string;
  readonly colour: string;
  readonly group: string | null;
  /** Neither of the journey's requests wrote it. */
  readonly isOther?: true;
  /** A price, a stock or a balance in a built-in round. Its number is the picture, whoever wrote it. */
  readonly isAmount?: true;
};

/** The rest of the class goes on writing, and its values must not be taken for those of the journey's requests. */
const OTHER_WRITES = { earlierWrite: '#aab1bf', otherWrite: '#5b6478', laterWrite: '#5b6478' };

/** A version that some of a group's nodes hold. */
export type HeldVersion = {
  readonly looks: readonly ValueLook[];
  readonly timestamp: number | undefined;
  readonly logIndex: number | undefined;
  readonly count: number;
};

/** For each of a journey's versions, the look of each of its values. A stroke is named after its painter's node. */
export function looksOf({ versions, requests, steps, otherWritesFrom }: Journey): ValueLook[][] {
  const isStroke = parseKey(requests.own.key) !== null;
  const textOf = (value: StoredValue): string => boardValueText(requests.own, value) ?? valueText(value);
  if (isOnBoard(requests.own) && !isStroke) return amountLooksOf(versions, requests.own);
  const colours = coloursOf(versions.flatMap(({ values }) => values.map(textOf)));
  const firstSteps = versions.map((_, version) =>
    steps.findIndex(({ nodes }) => Object.values(nodes).some((node) => node?.copy === version)),
  );
  const followedBy = Math.max(
    ...firstSteps.filter((_, version) => versions[version]?.isFollowed.includes(true)),
  );
  const followedValues = versions.flatMap(({ values, isFollowed }) => values.filter((_, i) => isFollowed[i]));
  // Where the writer is not known, it may be one of the journey's own. Only a sum's changes have no such doubt.
  const orderByStep = (firstStep: number): WriteOrder | null => {
    if (firstStep === 0) return 'earlier';
    const isSum = !storesItsValue(requests.own) && requests.own.kind !== 'transfer';
    const mayBeOthers = (steps[firstStep]?.at ?? Infinity) >= (otherWritesFrom ?? Infinity);
    if (!isSum || !mayBeOthers) return null;
    return followedBy >= 0 && firstStep > followedBy ? 'later' : 'other';
  };
  return versions.map(({ values, authors, isFollowed, orders }, version) =>
    values.map((value, index): ValueLook => {
      const [text, { group }] = [textOf(value), authorOf(value)];
      const by = t('by', { node: authors[index] ?? group });
      if (isStroke) return { text: by, note: '', colour: `var(--group-${groupStyle(group).hue})`, group };
      const plain = { text, note: '', colour: colours.get(text) ?? '', group: null };
      // A list or a set is the work of many requests.
      if (Array.isArray(value)) return plain;
      if (isFollowed[index] === true) return { ...plain, note: by };
      const firstStep = firstSteps[version] ?? -1;
      const order = orders[index] ?? orderByStep(firstStep);
      if (order === null) return plain;
      const age = `${order}Write` as const;
      const other = { colour: OTHER_WRITES[age], group: null, isOther: true } as const;
      // Students choose among a few values, so another's would often look like the followed one.
      const isLookalike = followedValues.includes(value) && requests.own.kind !== 'checkout';
      if (requests.own.kind === 'write' || isLookalike) return { ...other, text: t(age), note: '' };
      return { ...other, text, note: t(age), colour: colours.get(text) ?? '' };
    }),
  );
}

/** A key that nobody has written has its opening amount, if there is one. */
function amountLooksOf(versions: readonly Version[], request: OperationRecord): ValueLook[][] {
  const texts = versions.map(({ values }) =>
    (values.length === 0 ? [null] : values).flatMap((value) => boardValueText(request, value) ?? []),
  );
  const amounts = [...new Set(texts.flat())];
  return texts.map((own) =>
    own.map((text) => ({
      text,
      note: '',
      colour: colourInSeries(amounts.indexOf(text)),
      group: null,
      isAmount: true,
    })),
  );
}

/** What some nodes hold in their copies, the commonest version first. */
export function versionsHeld(
  journey: Journey,
  looks: readonly (readonly ValueLook[])[],
  step: JourneyStep,
  nodes: readonly NodeId[],
): HeldVersion[] {
  const held = new Map<string, HeldVersion>();
  for (const node of nodes) {
    const copy = step.nodes[node]?.copy ?? -1;
    const [version, own] = [journey.versions[copy], looks[copy]];
    if (version === undefined || own === undefined) continue;
    const isOther = own.every((look) => look.isOther);
    const timestamp = isOther ? undefined : version.timestamp;
    const { logIndex } = version;
    const id = JSON.stringify([own, timestamp, logIndex]);
    held.set(id, { looks: own, timestamp, logIndex, count: (held.get(id)?.count ?? 0) + 1 });
  }
  return [...held.values()].sort((a, b) => b.count - a.count);
}

/** The values in some nodes' copies of the request's key, or of a transfer's destination. The commonest come first. */
export function valuesHeld(
  { versions, requests }: Journey,
  step: JourneyStep,
  nodes: readonly NodeId[],
  place: 'copy' | 'destinationCopy',
): string[] {
  const counts = new Map<string, number>();
  for (const node of nodes) {
    const values = versions[step.nodes[node]?.[place] ?? -1]?.values;
    if (values === undefined) continue;
    const value = boardValueText(requests.own, values[0] ?? null) ?? valuesText(values);
    counts.set(value, (counts.get(value) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a).map(([value]) => value);
}
