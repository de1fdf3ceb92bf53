import {
  NAMED_MAX,
  type Fact,
  type Losses,
  type SentWrite,
  type SplitBrainFact,
} from '#shared/analysis/narrative/facts.ts';
import type { Phase } from '#shared/analysis/narrative/model.ts';
import type { FaultSummary } from '#shared/analysis/narrative/verdict.ts';
import { quotedRequest, quotedValue } from '#shared/describe/quotes.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { t } from './messages.ts';
import { sidesLabel } from './sides-label.ts';
import { listAtMost, listWithRest } from './list-with-rest.ts';

type FactOf<Kind extends Fact['kind']> = Extract<Fact, { kind: Kind }>;

export function phaseTitle(phase: Phase): string {
  return t(`phase.${phase}`);
}

/** Short enough for the wall's headline. */
export function verdictText(verdict: FaultSummary): string {
  if ('count' in verdict) return t(`verdict.${verdict.kind}`, verdict);
  return verdict.kind === 'overwritten' ? t('verdict.overwritten', verdict) : t(`verdict.${verdict.kind}`);
}

/** The narrator's sentence. */
export function factText(fact: Fact): string {
  switch (fact.kind) {
    case 'connected':
      return t('connected', fact);
    case 'connected-with-losses':
      return t('connectedWithLosses', fact);
    case 'connected-unavailable':
      return t(`unavailable.${fact.ability}`, fact);
    case 'all-down':
      return t('allDown');
    case 'some-down':
      return t(`someDown.${fact.rest ?? 'unknown'}`, { down: someOf(fact.down), count: fact.down.length });
    case 'links-cut':
      return t('linksCut');
    case 'partitioned':
      return t('partitioned', { sides: sidesLabel(fact.sides) });
    case 'abilities':
      return abilitiesText(fact);
    case 'refused':
      return refusedText(fact);
    case 'diverged':
    case 'sold-twice':
    case 'promised-twice':
      return t('splitBrain', { explanation: splitBrainText(fact) });
    case 'keys-differ':
      return t('keysDiffer', { keys: someOf(fact.keys.map(displayName)) });
    case 'cells-differ':
      return t('cellsDiffer', fact);
    case 'rival-buyers':
      return t(fact.isHealing ? 'rivalBuyersHealing' : 'rivalBuyers', {
        seats: someOf(fact.seats.map(displayName)),
        count: fact.seats.length,
      });
    case 'conflict':
      return conflictText(fact);
    case 'cell-conflicts':
      return t('cellConflicts');
    case 'unaccounted':
      return t('unaccounted', fact);
    case 'lost':
      return t(fact.losses.examples.length === 0 ? 'lost' : 'lostListed', lossValues(fact.losses));
    case 'untested':
      return t('untested');
    case 'caught-up':
      return t('caughtUp');
    case 'late-write':
      return lateWriteText(fact);
    case 'split-brain-over':
      return t('splitBrainOver');
    case 'overwritten':
      return t('overwritten', {
        winner: writeLabel(fact.winner, fact.replaced),
        replaced: writeLabel(fact.replaced, fact.winner),
      });
    case 'merged':
      return mergedText(fact);
  }
}

/** What a split brain did, for a screen that shows the term itself. */
export function splitBrainText(fact: SplitBrainFact): string {
  if (fact.kind === 'promised-twice') return t('promisedTwice', fact);
  if (fact.kind === 'sold-twice')
    return t('soldTwice', {
      seats: someOf(fact.seats.map(displayName)),
      count: fact.seats.length,
      sides: fact.sides,
    });
  const { writers } = fact;
  const key = displayName(fact.key);
  const [first, second, third] = writers;
  if (first === undefined || second === undefined || writers.length > NAMED_MAX)
    return t('manyWriters', { key, count: writers.length });
  const values = {
    key,
    first: first.side,
    firstCount: first.confirmed,
    second: second.side,
    secondCount: second.confirmed,
  };
  return third === undefined
    ? t('twoWriters', values)
    : t('threeWriters', { ...values, third: third.side, thirdCount: third.confirmed });
}

function abilitiesText({ groups }: FactOf<'abilities'>): string {
  const clauses = groups.map(({ sides, ability }) => t(`ability.${ability}`, { sides: sidesLabel(sides) }));
  const [first = '', second = ''] = clauses;
  return clauses.length === 2
    ? t('twoAbilities', { first, second })
    : t('abilities', { clauses: clauses.join('; ') });
}

function refusedText({ tallies }: FactOf<'refused'>): string {
  const clauses = tallies.map(({ sides, lacksQuorum, confirmed, writes }) =>
    t(lacksQuorum ? 'tallyWithoutQuorum' : 'tally', { sides: sidesLabel(sides), confirmed, writes }),
  );
  return t('tallies', { clauses: clauses.join('; ') });
}

function conflictText(fact: FactOf<'conflict'>): string {
  const { versions } = fact;
  const key = displayName(fact.key);
  if (versions.length > 2) return t('manyVersions', { key, count: versions.length });
  const [first, second] = versions.map((version) => quotedValue(version, versions));
  return first === undefined || second === undefined
    ? t('someConflict', { key })
    : t('twoVersions', { key, first, second });
}

function lateWriteText({ late, replaced }: FactOf<'late-write'>): string {
  const values = { replaced: writeLabel(replaced, late) };
  return late === null
    ? t('unknownLateWrite', values)
    : t('lateWrite', { ...values, late: writeLabel(late, replaced) });
}

function mergedText(fact: FactOf<'merged'>): string {
  const { losses } = fact;
  if (fact.key === null) return t('cellsMerged', losses);
  const key = displayName(fact.key);
  return losses.count === 0 ? t('merged', { key }) : t('mergedWithLosses', { key, ...lossValues(losses) });
}

function writeLabel({ request, side }: SentWrite, other: SentWrite | null): string {
  return t('sentWrite', { request: quotedRequest(request, other === null ? [] : [other.request]), side });
}

function lossValues({ count, examples }: Losses): { count: number; examples: string } {
  const quoted = examples.map((request) => quotedRequest(request, examples));
  // Different requests can read the same, as two reservations of one seat do.
  return { count, examples: listWithRest([...new Set(quoted)], count) };
}

function someOf(items: readonly string[]): string {
  return listAtMost(items, NAMED_MAX + 1);
}
