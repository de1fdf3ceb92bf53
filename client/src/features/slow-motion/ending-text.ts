import { isConfirmedWrite, showsWrite, storesItsValue } from '#shared/analysis/journey/choose.ts';
import type { Ending, Half, NodeState, StepEvent, Version } from '#shared/analysis/journey/model.ts';
import { parseKey } from '#shared/boards/canvas/picture.ts';
import { boardKeyText } from '../../diagrams/journey/board-text.ts';
import { valueCounts } from '../../diagrams/journey/versions.ts';
import { exactTime } from '../../text/format.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import type { HeadlineText } from '../round/headline.ts';
import { t } from './messages.ts';
import { copiesDiffer, NAMES_MAX, nodesText, type Context } from './step-context.ts';
import { systemTextOf } from './system-text.ts';

/* The last step's words. Whatever they say of the copies is counted in the picture that they stand above. */

type EndingOf<Kind extends Ending['kind']> = Extract<Ending, { kind: Kind }>;

export function endingText(
  { ending, halves }: Extract<StepEvent, { kind: 'ending' }>,
  context: Context,
): HeadlineText {
  const text = fateText(ending, context);
  return halves === undefined ? text : transferText(text, ending, halves, context);
}

/** Balances say little about one transfer among many, so its ending tells of its debit and its credit instead. */
function transferText(
  general: HeadlineText,
  ending: Ending,
  halves: readonly Half[],
  context: Context,
): HeadlineText {
  const { own } = context.journey.requests;
  const node = context.nameOf(own.node);
  const told = halvesText(halves, own.key);
  if (ending.kind === 'lost' || ending.kind === 'siblings')
    return { ...general, detail: joinSentences(told, general.detail) };
  if (!isConfirmedWrite(own))
    return {
      text: t('unknown.text', { node }),
      tone: 'info',
      detail: joinSentences(doubtText(context), told),
    };
  if (ending.kind === 'conflicting') return { ...general, detail: joinSentences(told, general.detail) };
  const isKept = halves.every(({ outcome }) => outcome === 'kept');
  return {
    text: t(isKept ? 'kept.text' : 'unsettled.text', { node }),
    tone: 'info',
    detail: told,
  };
}

function halvesText(halves: readonly Half[], source: string): string {
  for (const shared of ['unseen', 'unknown'] as const)
    if (halves.every(({ outcome }) => outcome === shared)) return t(`halves.${shared}`);
  return joinSentences(
    ...halves.map(({ key, outcome }) => {
      const half = t(key === source ? 'debit' : 'credit', { key });
      return t(`half.${outcome}`, { half });
    }),
  );
}

function doubtText(context: Context): string {
  return context.journey.requests.own.returned === null ? unansweredText(context) : t('unknown.detail');
}

function fateText(ending: Ending, context: Context): HeadlineText {
  const { journey, nameOf } = context;
  const { own } = journey.requests;
  const node = nameOf(own.node);
  const copies = copiesText(context);
  const { kind } = ending;
  const doubt = doubtText(context);
  switch (kind) {
    case 'lost':
      return lostText(ending, context);
    case 'stale':
      if (ending.cause === 'discarded')
        return {
          text: t('discarded.text', { node }),
          tone: 'fail',
          term: t('lost.term.other'),
          detail: staleText(ending, context),
        };
      return {
        text: t('stale.text', { node }),
        tone: 'fail',
        term: t('stale.term'),
        detail: staleText(ending, context),
      };
    case 'read':
      return readText(ending, context);
    case 'conflicting':
      return conflictText(context);
    case 'late': {
      const detail = t('lateWrite.detail', { seconds: Math.round(ending.delayMs / 1000) });
      return { text: t('lateWrite.text', { node }), tone: 'info', term: t('lateWrite.term'), detail };
    }
    case 'siblings': {
      const general = { text: t('siblings.text'), term: t('siblings.term'), detail: t('siblings.detail') };
      const text = { ...general, ...systemTextOf(journey.system).siblings };
      return {
        ...text,
        tone: 'fail',
        detail: joinSentences(
          text.detail,
          olderConflictText(context),
          ending.isOlderThanSecond && t('siblings.beforeSecond'),
          hasUnshownSibling(context) && t('siblings.unshown'),
          isStoredTwice(context) && t('storedTwice'),
        ),
      };
    }
    case 'replaced': {
      const isGone =
        storesItsValue(own) && holdersIn(context).length === 0 && equalValueIn(context) !== 'maybe';
      const detail = isGone
        ? joinSentences(replacementText(context), equalValueText(context))
        : // A copy without the write may be behind it or already past it, so a count would mislead.
          joinSentences(
            !storesItsValue(own) && copies,
            hasSiblings(context) && joinSentences(t('siblings.text'), olderConflictText(context)),
            t('replaced.later'),
          );
      return { text: t('replaced.text', { node }), tone: 'info', detail };
    }
    case 'unknown':
      if (isConfirmedWrite(own))
        return {
          text: t('unsettled.text', { node }),
          tone: 'info',
          detail: joinSentences(copies, hasSiblings(context) && t('siblings.text'), t('unsettled.detail')),
        };
      return {
        text: t('unknown.text', { node }),
        tone: 'info',
        detail: joinSentences(doubt, unconfirmedCopiesText(context)),
      };
    case 'undone': {
      const nodes = nodesText(ending.holders, context);
      const detail = joinSentences(t(`undone.${ending.by}`, { nodes }), doubt);
      return { text: t('unknown.text', { node }), tone: 'info', detail };
    }
    case 'never-stored': {
      const detail = joinSentences(equalValueText(context), doubt);
      return { text: t('never-stored.text', { node }), tone: 'info', detail };
    }
    case 'kept':
      // A sum that other copies have not seen may yet be overwritten by theirs.
      if (own.class === 'ok' && !storesItsValue(own) && copiesDiffer(context))
        return { text: t('replaced.text', { node }), tone: 'info', detail: copies };
      // A write counts as kept if its value lasts, which may be thanks to another write.
      if (own.class === 'ok' && holdersIn(context).length === 0 && equalValueIn(context) !== null)
        return { text: t('unsettled.text', { node }), tone: 'info', detail: equalValueText(context) };
      return own.class === 'ok'
        ? { text: t('kept.text', { node }), tone: 'info', detail: copies }
        : { text: t('kept.unconfirmed', { node }), tone: 'info', detail: joinSentences(copies, doubt) };
    case 'superseded':
      return { text: t('unsettled.text', { node }), tone: 'info', detail: t('superseded.detail') };
    case 'unchanged':
      return {
        text: t(own.class === 'ok' ? 'unsettled.text' : 'unknown.text', { node }),
        tone: 'info',
        detail: t('unchanged.detail'),
      };
    case 'not-applied':
      return { text: t('not-applied.text', { node }), tone: 'info', detail: '' };
  }
}

function unansweredText({ journey, step }: Context): string {
  return t('unanswered', { seconds: Math.round((step.at - journey.requests.own.invoked) / 1000) });
}

/** That no copy has a write now would suggest that none ever had it. */
function unconfirmedCopiesText(context: Context): string {
  const { journey, step } = context;
  if (!storesItsValue(journey.requests.own)) return copiesText(context);
  const holders = Object.keys(step.nodes).filter((node) => step.nodes[node]?.hasWrite);
  if (holders.length > 0) return t('storedAnyway', { nodes: nodesText(holders, context) });
  return equalValueText(context);
}

function statesIn({ step }: Context): NodeState[] {
  return Object.values(step.nodes).filter((state) => state !== undefined);
}

function hasSiblings(context: Context): boolean {
  const { versions } = context.journey;
  return statesIn(context).some(({ copy = -1 }) => (versions[copy]?.values.length ?? 0) > 1);
}

function olderConflictText(context: Context): string {
  const [first = context.step] = context.journey.steps;
  const isOlder = ({ orders, authors }: Version): boolean =>
    orders.length > 1 && (orders.includes('earlier') || authors.includes(null));
  const hasLasted = hasSiblings({ ...context, step: first }) && versionsIn(context).some(isOlder);
  return hasLasted ? t('siblings.older') : '';
}

/** Whether the write stands only beside values that neither of the journey's requests wrote. */
function hasUnshownSibling(context: Context): boolean {
  const { versions, requests } = context.journey;
  const siblings = holdersIn(context)
    .map(({ copy = -1 }) => versions[copy]?.isFollowed ?? [])
    .filter(({ length }) => length > 1);
  const isAlone = (isFollowed: readonly boolean[]): boolean => isFollowed.filter(Boolean).length === 1;
  return requests.own.kind === 'write' && siblings.length > 0 && siblings.every(isAlone);
}

function isStoredTwice(context: Context): boolean {
  const { versions, requests } = context.journey;
  const { own, rival } = requests;
  if (own.kind !== 'write' || rival?.value === own.value) return false;
  return holdersIn(context).some(({ copy = -1 }) => {
    const { values = [], isFollowed = [] } = versions[copy] ?? {};
    return values.filter((value, index) => value === own.value && isFollowed[index]).length > 1;
  });
}

function versionsIn(context: Context): Version[] {
  return statesIn(context).flatMap(({ copy = -1 }) => context.journey.versions[copy] ?? []);
}

/** A delayed write may replace a newer one, so only a known writer is called newer. */
function replacementText(context: Context): string {
  const versions = versionsIn(context);
  const orders = versions.flatMap((version) => version.orders);
  if (orders.length > 0 && orders.every((order) => order === 'earlier')) return t('replaced.byOlder');
  const hasUnknownWriter = versions.some(({ authors }) => authors.includes(null));
  return t(hasUnknownWriter ? 'replaced.byOther' : 'replaced.detail');
}

function holdersIn(context: Context): NodeState[] {
  return statesIn(context).filter(({ hasWrite }) => hasWrite);
}

/** Whether copies have the write's value without the write: `surely` from another write, or `maybe`. */
function equalValueIn(context: Context): 'surely' | 'maybe' | null {
  const { versions, requests } = context.journey;
  const areFromOthers = statesIn(context).flatMap(({ copy = -1, hasWrite }) => {
    const { values = [], authors = [] } = versions[copy] ?? {};
    return values.flatMap((value, index) =>
      !hasWrite && showsWrite([value], requests.own) ? authors[index] !== null : [],
    );
  });
  if (areFromOthers.length === 0) return null;
  return areFromOthers.includes(false) ? 'maybe' : 'surely';
}

function equalValueText(context: Context): string {
  const found = equalValueIn(context);
  return found === null ? '' : t(found === 'surely' ? 'sameValue' : 'sameValue.maybe');
}

/** How many copies have the write. If it only changes a value, what the copies of each of its keys hold. */
function copiesText(context: Context): string {
  const { journey, step } = context;
  const { own } = journey.requests;
  if (storesItsValue(own)) {
    const of = statesIn(context).filter(({ copy }) => copy !== undefined).length;
    const isSample = journey.groups.some(({ nodes, size }) => nodes.length < size);
    const isAmbiguous = equalValueIn(context) === 'maybe';
    return of === 0 || isAmbiguous ? '' : t('copies.have', { have: holdersIn(context).length, of, isSample });
  }
  const name = boardKeyText(own);
  const keyText = (key: string, place: 'copy' | 'destinationCopy'): string => {
    const counts = valueCounts(journey, step, Object.keys(step.nodes), place).slice(0, NAMES_MAX);
    const values = formatList(
      counts.map((counted) => t(counted.isEmpty ? 'copies.unwritten' : 'copies.value', counted)),
    );
    if (counts.length === 0) return '';
    return name === null ? t('copies.key', { key, values }) : t('copies.named', { name, values });
  };
  return joinSentences(keyText(own.key, 'copy'), own.to !== undefined && keyText(own.to, 'destinationCopy'));
}

function lostKeyOf({ step: { event }, journey }: Context): string {
  const halves = event.kind === 'ending' ? event.halves : undefined;
  return halves?.find(({ outcome }) => outcome === 'lost')?.key ?? journey.requests.own.key;
}

function lostText(ending: EndingOf<'lost'>, context: Context): HeadlineText {
  const { journey, nameOf } = context;
  const { own, rival } = journey.requests;
  const isGone = storesItsValue(own) && holdersIn(context).length === 0;
  const isTransfer = own.kind === 'transfer';
  const isSeat = own.kind === 'reserve' && parseKey(own.key) === null;
  const isSoldTwice = isSeat && rival?.kind === 'reserve' && isConfirmedWrite(rival);
  const causeText = (): string => {
    if (ending.rule === 'rollback') return t('lost.rollback');
    if (ending.rule === 'merge') return t('lost.merge', { key: lostKeyOf(context) });
    if (ending.rule === 'other' && isGone && ending.overwrittenOn !== undefined) {
      const nodes = nodesText(ending.overwrittenOn, context);
      return t('lost.overwritten', { nodes, isByOlder: ending.isByOlder === true });
    }
    if (ending.rule === 'other' && isTransfer) return t('lost.balance', { key: lostKeyOf(context) });
    if (ending.rule !== 'timestamp')
      return t(isGone ? 'lost.other' : storesItsValue(own) ? 'lost.remaining' : 'lost.update');
    const [later, earlier] = [exactTime(ending.timestamps.rival), exactTime(ending.timestamps.own)];
    return t('lost.timestamp', { rival: nameOf(rival?.node ?? ''), later, earlier });
  };
  return {
    text: t('lost.text', { node: nameOf(own.node) }),
    tone: 'fail',
    term: t(`lost.term.${ending.rule === 'merge' ? 'other' : ending.rule}`),
    detail: joinSentences(
      !isGone && !isTransfer && copiesText(context),
      causeText(),
      isSoldTwice && t('lost.seat'),
      own.kind === 'checkout' && t('lost.checkout'),
      isGone && own.kind === 'write' && equalValueText(context),
    ),
  };
}

function staleText({ cause, sources }: EndingOf<'stale'>, context: Context): string {
  if (sources.length === 0) return t('stale.missed');
  const { journey, nameOf } = context;
  const standIns = sources.filter((node) => journey.owners?.includes(node) === false);
  const hasStandIns = systemTextOf(journey.system).standIn !== undefined && standIns.length > 0;
  return joinSentences(
    t(`stale.${cause}`, { nodes: formatList(sources.slice(0, NAMES_MAX).map(nameOf)) }),
    hasStandIns && t('stale.standIn', { nodes: nodesText(standIns, context) }),
  );
}

function readText({ verdict }: EndingOf<'read'>, context: Context): HeadlineText {
  const { own } = context.journey.requests;
  const node = context.nameOf(own.node);
  if (own.returned === null)
    return { text: t('read.text', { node, isServed: false }), tone: 'info', detail: unansweredText(context) };
  const isServed = own.class === 'ok';
  if (!isServed || verdict === 'fresh' || verdict === 'stale')
    return {
      text: t('read.text', { node, isServed }),
      tone: 'info',
      detail: isServed ? t('read.fresh') : '',
    };
  const text = t(`read.${verdict}`, { node });
  if (verdict === 'unchecked')
    return {
      text,
      tone: 'info',
      detail: joinSentences(copiesDiffer(context) && copiesText(context), t('read.unchecked.detail')),
    };
  if (verdict === 'siblings')
    return { text, tone: 'fail', term: t('siblings.term'), detail: t('siblings.detail') };
  return { text, tone: 'fail', detail: verdict === 'overcounted' ? t('read.overcounted.detail') : '' };
}

function conflictText(context: Context): HeadlineText {
  const { journey, nameOf } = context;
  const { node } = journey.requests.own;
  const isHinted = statesIn(context).some(({ hint = -1 }) => journey.versions[hint]?.authors.includes(node));
  if (holdersIn(context).length > 0 || !isHinted)
    return { text: t('conflicting.text'), tone: 'info', detail: copiesText(context) };
  return {
    text: t('hinted.text', { node: nameOf(node) }),
    tone: 'info',
    term: t('hints.term'),
    detail: t('hinted.detail'),
  };
}
