import { failInvariant } from '#shared/base/assert.ts';
import { lookUp } from '#shared/base/table.ts';
import type { NodeId, StoredValue } from '#shared/sim/operation.ts';
import type { AccountFacts, DecisionKind, FactsOf, OptionOf } from '#shared/systems/decisions.ts';
import type { SeenDecision } from '#shared/teaching/decisions/decision-view.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { formatList } from '#shared/text/lists.ts';
import type { MessagePart } from '#shared/text/message-types.ts';
import { t } from './decisions/messages.ts';

/** One thing that a node knows. */
export type KnownFact = {
  readonly tone: 'yes' | 'no' | 'unknown' | 'plain';
  readonly parts: readonly MessagePart[];
};

/** The subject of a sentence about a move: the reader, or a name such as `n1` or `Your node`. */
export type Mover = 'you' | { readonly name: string };

type Move = SeenDecision & { readonly node: NodeId; readonly option: string };
type Subject = { readonly isYou: boolean; readonly who: string };
type Nodes = { readonly who: string; readonly count: number };
type Votes = Pick<FactsOf<'claim'>, 'yes' | 'no' | 'silent'>;

type OptionWords = {
  readonly button: string;
  /** A clause without its full stop: `n1 sold 2A`. */
  readonly deed: (subject: Subject) => string;
  /** What came of it, where it did no damage. */
  readonly effect: string;
};

type DecisionWords<Option extends string> = {
  readonly title: string;
  readonly facts: readonly KnownFact[];
  readonly options: Readonly<Record<Option, OptionWords>>;
  /** Completes a deed with what the node knew: `n1 sold 2A after hearing from 2 of 5 nodes.` */
  readonly knowing: (deed: string) => string;
};

/** A line about some nodes, such as `You and n2`; none if there are no such nodes. */
function about(
  tone: KnownFact['tone'],
  nodes: readonly NodeId[],
  self: NodeId,
  word: (nodes: Nodes) => MessagePart[],
): KnownFact[] {
  if (nodes.length === 0) return [];
  const others = nodes.filter((node) => node !== self);
  if (others.length === nodes.length)
    return [{ tone, parts: word({ who: formatList(nodes), count: nodes.length }) }];
  // “You” takes the plural form.
  return [{ tone, parts: word({ who: formatList([t('you'), ...others]), count: nodes.length + 1 }) }];
}

function plain(parts: MessagePart[]): KnownFact {
  return { tone: 'plain', parts };
}

function personOf(customer: StoredValue): string {
  return typeof customer === 'string' ? displayName(customer) : JSON.stringify(customer);
}

function votes({ yes, no, silent }: Votes, self: NodeId): KnownFact[] {
  return [
    ...about('yes', yes, self, (nodes) => t.parts('votedYes', nodes)),
    ...about('no', no, self, (nodes) => t.parts('votedNo', nodes)),
    ...about('unknown', silent, self, (nodes) => t.parts('silent', nodes)),
  ];
}

function withVotes(deed: string, { yes, no, silent }: Votes): string {
  return t('withVotes', { deed, yes: yes.length, all: yes.length + no.length + silent.length });
}

function account({ key, balance, by }: AccountFacts): KnownFact {
  return plain(
    t.parts(by < 0 ? 'pays' : 'receives', { account: displayName(key), balance, amount: Math.abs(by) }),
  );
}

/** An option whose text has no arguments of its own. */
function simpleOption(
  name:
    | `prepare.${OptionOf<'prepare'>}`
    | `outcome.${OptionOf<'outcome'>}`
    | `doubt.${OptionOf<'doubt'>}`
    | 'claim.decline',
): OptionWords {
  return {
    button: t(`${name}.button`),
    deed: (subject) => t(`${name}.deed`, subject),
    effect: t(`${name}.effect`),
  };
}

const KINDS: {
  readonly [K in DecisionKind]: (facts: FactsOf<K>, self: NodeId) => DecisionWords<OptionOf<K>>;
} = {
  serve({ seat, customer: buyer, yes, no, silent, soldTo, waits, policy }, self) {
    const customer = personOf(buyer);
    const heard = yes.length + no.length;
    // News of a sale can arrive after the node has found the seat free.
    const objecting = soldTo !== null && no.length === 0 ? [self] : no;
    const agreeing = yes.filter((node) => !objecting.includes(node));
    const option = (name: OptionOf<'serve'> | 'taken'): OptionWords => ({
      button: t(`serve.${name}.button`),
      deed: (subject) => t(`serve.${name}.deed`, { ...subject, seat }),
      effect: t(`serve.${name}.effect`, { customer }),
    });
    return {
      title: t(waits === 0 ? 'serve.title' : 'serve.titleAgain', { customer, seat }),
      facts: [
        ...about('yes', agreeing, self, (nodes) => t.parts('serve.free', nodes)),
        ...about('no', objecting, self, (nodes) =>
          soldTo === null
            ? t.parts('serve.held', nodes)
            : t.parts('serve.sold', { ...nodes, customer: personOf(soldTo) }),
        ),
        ...about('unknown', silent, self, (nodes) => t.parts('silent', nodes)),
        ...(policy === undefined ? [] : [plain(t.parts(`serve.rule.${policy}`))]),
      ],
      options: {
        sell: option('sell'),
        refuse: option(soldTo === null ? 'refuse' : 'taken'),
        wait: option('wait'),
      },
      knowing(deed) {
        if (soldTo !== null) return t('serve.knowingSold', { deed });
        if (no.length > 0) return t('serve.knowingHeld', { deed });
        return t('serve.knowing', { deed, heard, all: heard + silent.length });
      },
    };
  },
  merge({ seat, mine, theirs, retry }, self) {
    const [own, other] = [personOf(mine.customer), personOf(theirs.customer)];
    const sale = ({ by, at }: typeof mine, customer: string, otherAt: number): KnownFact => {
      const order = at === otherAt ? 'same' : at < otherAt ? 'first' : 'later';
      return plain(t.parts('merge.sale', { customer, isYou: by === self, seller: by, order }));
    };
    const chose = (choosers: readonly NodeId[], customer: string): KnownFact[] =>
      about('plain', choosers, self, ({ who }) => t.parts('merge.chose', { who, customer }));
    const keep = (winner: string, loser: string): OptionWords => ({
      button: t('merge.keep.button', { winner }),
      deed: (subject) => t('merge.keep.deed', { ...subject, seat, winner }),
      effect: t('merge.keep.effect', { loser }),
    });
    return {
      title: t(retry === undefined ? 'merge.title' : 'merge.titleAgain', { seat }),
      facts:
        retry === undefined
          ? [
              sale(mine, own, theirs.at),
              sale(theirs, other, mine.at),
              { tone: 'unknown', parts: t.parts('merge.others') },
            ]
          : [
              ...chose(retry.mine, own),
              ...chose(retry.theirs, other),
              { tone: 'unknown', parts: t.parts('merge.attempt', { attempt: retry.attempt }) },
            ],
      options: { mine: keep(own, other), theirs: keep(other, own) },
      knowing: (deed) => t('merge.knowing', { deed }),
    };
  },
  prepare({ accounts }) {
    const isShort = accounts.some(({ balance, by }) => balance + by < 0);
    return {
      title: t('prepare.title'),
      facts: [...accounts.map(account), plain(t.parts('prepare.promise'))],
      options: { yes: simpleOption('prepare.yes'), no: simpleOption('prepare.no') },
      knowing: (deed) => t(isShort ? 'prepare.knowingShort' : 'prepare.knowing', { deed }),
    };
  },
  outcome: (facts, self) => ({
    title: t('outcome.title'),
    facts: [
      ...votes({ ...facts, silent: [] }, self),
      // The first no ends the vote, and the other one may still be on its way.
      ...about('unknown', facts.silent, self, (nodes) => t.parts('notVoted', nodes)),
    ],
    options: { commit: simpleOption('outcome.commit'), abort: simpleOption('outcome.abort') },
    knowing: (deed) =>
      facts.no.length > 0
        ? t('outcome.knowingNo', { deed, nodes: formatList(facts.no) })
        : withVotes(deed, facts),
  }),
  doubt: ({ accounts, coordinator, blocked }) => ({
    title: t('doubt.title'),
    facts: [
      { tone: 'unknown', parts: t.parts('doubt.coordinator', { coordinator }) },
      ...accounts.map(account),
      ...(blocked === 0
        ? []
        : [{ tone: 'no', parts: t.parts('doubt.blocked', { count: blocked }) } as const]),
    ],
    options: {
      wait: simpleOption('doubt.wait'),
      commit: simpleOption('doubt.commit'),
      abort: simpleOption('doubt.abort'),
    },
    knowing: (deed) => t('doubt.knowing', { deed }),
  }),
  vote({ candidate, term, votedFor, mine, theirs }, self) {
    const option = (name: OptionOf<'vote'>): OptionWords => ({
      button: t(`vote.${name}.button`, { candidate }),
      deed: (subject) => t(`vote.${name}.deed`, { ...subject, candidate }),
      effect: t(`vote.${name}.effect`, { candidate, term }),
    });
    return {
      title: t('vote.title', { candidate, term }),
      facts: [
        votedFor === null
          ? t.parts('vote.notVoted')
          : t.parts('vote.voted', { isSelf: votedFor === self, node: votedFor }),
        t.parts('vote.ownLog', mine),
        t.parts('vote.theirLog', { ...theirs, candidate }),
      ].map(plain),
      options: { grant: option('grant'), deny: option('deny') },
      knowing: (deed) =>
        votedFor === null || votedFor === candidate
          ? t('vote.knowing', { deed, term })
          : t('vote.knowingVoted', { deed, node: votedFor }),
    };
  },
  claim: (facts, self) => ({
    title: t('claim.title', { term: facts.term }),
    facts: votes(facts, self),
    options: {
      lead: {
        button: t('claim.lead.button'),
        deed: (subject) => t('claim.lead.deed', subject),
        effect: t('claim.lead.effect', { term: facts.term }),
      },
      decline: simpleOption('claim.decline'),
    },
    knowing: (deed) => withVotes(deed, facts),
  }),
};

/** A decision as its node's student reads it. */
export function wordDecision(
  { kind, facts }: SeenDecision,
  self: NodeId,
): Omit<DecisionWords<string>, 'options'> & { readonly option: (name: string) => OptionWords } {
  const word = KINDS[kind as DecisionKind] as (given: unknown, node: NodeId) => DecisionWords<string>;
  const { options, ...words } = word(facts, self);
  return {
    ...words,
    option: (name) => lookUp(options, name) ?? failInvariant(`${kind} has no option ${name}`),
  };
}

/** The whole card, for a screen reader. */
export function spokenDecision(decision: SeenDecision, self: NodeId): string {
  const { title, facts, option } = wordDecision(decision, self);
  const buttons = decision.options.map((name) => option(name).button);
  return [
    title,
    ...facts.map(({ parts }) => parts.map(({ text }) => text).join('')),
    t('choose', { buttons: formatList(buttons, 'commas') }),
  ].join(' ');
}

function deedOf(move: Move, mover: Mover): string {
  const { deed } = wordDecision(move, move.node).option(move.option);
  return deed(mover === 'you' ? { isYou: true, who: '' } : { isYou: false, who: mover.name });
}

/** `You sold 2A.` */
export function deedText(move: Move, mover: Mover): string {
  return t('deed', { deed: deedOf(move, mover) });
}

/** `n1 sold 2A after hearing from 2 of 5 nodes.` */
export function moveText(move: Move, mover: Mover = { name: move.node }): string {
  return wordDecision(move, move.node).knowing(deedOf(move, mover));
}
