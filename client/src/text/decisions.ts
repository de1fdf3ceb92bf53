import { failInvariant } from '#shared/base/assert.ts';
import { lookUp } from '#shared/base/table.ts';
import type { NodeId, StoredValue } from '#shared/sim/operation.ts';
import type {
  AccountFacts,
  DecisionKind,
  LogFacts,
  FactsOf,
  OptionOf,
  SaleRule,
} from '#shared/systems/decisions.ts';
import type { SeenDecision } from '#shared/teaching/decisions/decision-view.ts';
import { counted } from './format.ts';
import { formatList } from '#shared/text/lists.ts';

/** One thing that a node knows. `lead` is set in bold. */
export type KnownFact = {
  readonly tone: 'yes' | 'no' | 'unknown' | 'plain';
  readonly lead: string;
  readonly text: string;
};

type OptionWords = {
  readonly button: string;
  /** Follows "You", "n1" or "Your node": `sold 2A`. */
  readonly deed: string;
  /** What came of it, where it did no damage. */
  readonly effect: string;
};

/** A decision in words. They say only what its node knows, and favour no option. */
type DecisionWords<Option extends string> = {
  readonly title: string;
  readonly facts: readonly KnownFact[];
  readonly options: Readonly<Record<Option, OptionWords>>;
  /** Follows a past-tense phrase: `after hearing from 2 of 5 nodes`. */
  readonly knowing: string;
};

/** `You and n2`. */
function names(nodes: readonly NodeId[], self: NodeId): string {
  return formatList([...(nodes.includes(self) ? ['You'] : []), ...nodes.filter((node) => node !== self)]);
}

/** A line about some nodes; none if there are no such nodes. */
function about(
  tone: KnownFact['tone'],
  nodes: readonly NodeId[],
  self: NodeId,
  verb: readonly [one: string, other: string],
  rest: string,
): KnownFact[] {
  const [one, other] = verb;
  // “You” takes the plural form.
  const form = nodes.length === 1 && !nodes.includes(self) ? one : other;
  return nodes.length === 0 ? [] : [{ tone, lead: names(nodes, self), text: `${form} ${rest}` }];
}

function personOf(customer: StoredValue): string {
  return typeof customer === 'string' ? customer : JSON.stringify(customer);
}

function votes(
  { yes, no, silent }: Pick<FactsOf<'claim'>, 'yes' | 'no' | 'silent'>,
  self: NodeId,
): KnownFact[] {
  return [
    ...about('yes', yes, self, ['voted', 'voted'], 'yes.'),
    ...about('no', no, self, ['voted', 'voted'], 'no.'),
    ...about('unknown', silent, self, ['doesn’t', 'don’t'], 'answer.'),
  ];
}

function withVotes({ yes, no, silent }: Pick<FactsOf<'claim'>, 'yes' | 'no' | 'silent'>): string {
  return `with ${yes.length} of ${yes.length + no.length + silent.length} votes`;
}

function account({ key, balance, by }: AccountFacts): KnownFact {
  return {
    tone: 'plain',
    lead: key,
    text: `has ${balance} and would ${by < 0 ? `pay ${-by}` : `receive ${by}`}.`,
  };
}

function log(lead: string, { index, term }: LogFacts): KnownFact {
  return {
    tone: 'plain',
    lead,
    text: index === 0 ? 'is empty.' : `ends with entry ${index}, from term ${term}.`,
  };
}

const SALE_RULES: Readonly<Record<SaleRule, string>> = {
  majority: 'sell if a majority agrees.',
  unopposed: 'sell unless a node objects.',
  unanimous: 'sell if all nodes agree.',
};

const KINDS: {
  readonly [K in DecisionKind]: (facts: FactsOf<K>, self: NodeId) => DecisionWords<OptionOf<K>>;
} = {
  serve({ seat, customer, yes, no, silent, soldTo, waits, policy }, self) {
    const who = personOf(customer);
    const heard = yes.length + no.length;
    // News of a sale can arrive after the node has found the seat free.
    const objecting = soldTo !== null && no.length === 0 ? [self] : no;
    const taken = soldTo === null ? 'it held for another customer.' : `it as sold to ${personOf(soldTo)}.`;
    return {
      title: `${who} ${waits === 0 ? 'wants' : 'is still waiting for'} seat ${seat}.`,
      facts: [
        ...about(
          'yes',
          yes.filter((node) => !objecting.includes(node)),
          self,
          ['has', 'have'],
          'it as free.',
        ),
        ...about('no', objecting, self, ['has', 'have'], taken),
        ...about('unknown', silent, self, ['doesn’t', 'don’t'], 'answer.'),
        ...(policy === undefined
          ? []
          : [{ tone: 'plain', lead: 'Your team’s rule:', text: SALE_RULES[policy] } as const]),
      ],
      options: {
        sell: { button: 'Sell it', deed: `sold ${seat}`, effect: `${who} got a ticket.` },
        refuse:
          soldTo === null
            ? { button: 'Refuse', deed: `refused to sell ${seat}`, effect: `${who} was turned away.` }
            : {
                button: 'Say it’s taken',
                deed: `said that ${seat} is taken`,
                effect: `${who} got an answer.`,
              },
        wait: { button: 'Wait and ask again', deed: `waited with ${seat}`, effect: `${who} had to wait.` },
      },
      knowing:
        soldTo !== null
          ? 'knowing that it was taken'
          : no.length > 0
            ? 'while it was held for another customer'
            : `after hearing from ${heard} of ${heard + silent.length} nodes`,
    };
  },
  merge({ seat, mine, theirs, retry }, self) {
    const [own, other] = [personOf(mine.customer), personOf(theirs.customer)];
    const sale = ({ by, at }: typeof mine, to: string, otherAt: number): KnownFact => {
      const when = at === otherAt ? 'at the same moment' : at < otherAt ? 'first' : 'later';
      return { tone: 'plain', lead: to, text: `bought it from ${by === self ? 'you' : by} ${when}.` };
    };
    const keep = (winner: string, loser: string): OptionWords => ({
      button: `${winner} keeps it`,
      deed: `gave ${seat} to ${winner}`,
      effect: `${loser}’s ticket was cancelled at this node.`,
    });
    return {
      title:
        retry === undefined
          ? `Seat ${seat} was sold twice. Who keeps it?`
          : `The copies still disagree. Who keeps ${seat}?`,
      facts:
        retry === undefined
          ? [
              sale(mine, own, theirs.at),
              sale(theirs, other, mine.at),
              { tone: 'unknown', lead: 'The other nodes', text: 'each choose for their own copy.' },
            ]
          : [
              ...about('plain', retry.mine, self, ['chose', 'chose'], `${own}.`),
              ...about('plain', retry.theirs, self, ['chose', 'chose'], `${other}.`),
              { tone: 'unknown', lead: `Attempt ${retry.attempt}:`, text: 'every node chooses again.' },
            ],
      options: { mine: keep(own, other), theirs: keep(other, own) },
      knowing: 'without knowing what the others would choose',
    };
  },
  prepare: ({ accounts }) => ({
    title: 'Can you commit your part of this transfer?',
    facts: [
      ...accounts.map(account),
      {
        tone: 'plain',
        lead: 'A yes is a promise:',
        text: 'the account stays locked until you hear the outcome.',
      },
    ],
    options: {
      yes: { button: 'Vote yes', deed: 'voted yes', effect: 'The account was locked.' },
      no: { button: 'Vote no', deed: 'voted no', effect: 'The account stayed as it was.' },
    },
    knowing: accounts.some(({ balance, by }) => balance + by < 0)
      ? 'although the money was not there'
      : 'on a valid transfer',
  }),
  outcome: (facts, self) => ({
    title: 'You are the coordinator. Commit the transfer?',
    facts: [
      ...votes({ ...facts, silent: [] }, self),
      // The first no ends the vote, and the other one may still be on its way.
      ...about('unknown', facts.silent, self, ['hasn’t', 'haven’t'], 'voted yet.'),
    ],
    options: {
      commit: { button: 'Commit', deed: 'committed', effect: 'The participants were told to commit.' },
      abort: { button: 'Abort', deed: 'aborted', effect: 'The participants were told to abort.' },
    },
    knowing: facts.no.length > 0 ? `after a no from ${formatList(facts.no)}` : withVotes(facts),
  }),
  doubt: ({ accounts, coordinator, blocked }) => ({
    title: 'You voted yes, and have heard no outcome.',
    facts: [
      { tone: 'unknown', lead: coordinator, text: 'is the coordinator, and doesn’t answer.' },
      ...accounts.map(account),
      ...(blocked === 0
        ? []
        : [
            {
              tone: 'no',
              lead: counted(blocked, { one: 'request is', other: 'requests are' }),
              text: 'waiting for the lock.',
            } as const,
          ]),
    ],
    options: {
      wait: { button: 'Keep waiting', deed: 'kept waiting', effect: 'The account stayed locked.' },
      commit: { button: 'Guess: commit', deed: 'guessed commit', effect: 'The money moved at this node.' },
      abort: { button: 'Guess: abort', deed: 'guessed abort', effect: 'No money moved at this node.' },
    },
    knowing: 'without hearing from the coordinator',
  }),
  vote: ({ candidate, term, votedFor, mine, theirs }, self) => ({
    title: `${candidate} asks for your vote in term ${term}.`,
    facts: [
      votedFor === null
        ? { tone: 'plain', lead: 'You haven’t voted', text: 'in this term.' }
        : {
            tone: 'plain',
            lead: `You voted for ${votedFor === self ? 'yourself' : votedFor}`,
            text: 'in this term.',
          },
      log('Your log', mine),
      log(`${candidate}’s log`, theirs),
    ],
    options: {
      grant: {
        button: `Vote for ${candidate}`,
        deed: `voted for ${candidate}`,
        effect: `${candidate} gained a vote in term ${term}.`,
      },
      deny: {
        button: 'Deny',
        deed: `denied ${candidate} a vote`,
        effect: `${candidate} had to win term ${term} without it.`,
      },
    },
    knowing:
      votedFor === null || votedFor === candidate
        ? `in term ${term}`
        : `after voting for ${votedFor} in the same term`,
  }),
  claim: (facts, self) => ({
    title: `You are a candidate in term ${facts.term}. Do you lead?`,
    facts: votes(facts, self),
    options: {
      lead: { button: 'Become leader', deed: 'became leader', effect: `The node led term ${facts.term}.` },
      decline: { button: 'Don’t lead', deed: 'did not lead', effect: 'Another election was needed.' },
    },
    knowing: withVotes(facts),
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
  const buttons = decision.options.map((name) => option(name).button).join(', ');
  return [title, ...facts.map(({ lead, text }) => `${lead} ${text}`), `Choose: ${buttons}.`].join(' ');
}

/** `n1 sold 2A after hearing from 2 of 5 nodes.` */
export function moveText(move: SeenDecision & { readonly node: NodeId; readonly option: string }): string {
  const { option, knowing } = wordDecision(move, move.node);
  return `${move.node} ${option(move.option).deed} ${knowing}.`;
}
