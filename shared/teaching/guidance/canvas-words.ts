import type { PredictedOutcome, Reason } from '../../boards/canvas/prediction.ts';
import type { Statement } from '../../boards/canvas/rule-statements.ts';

// The English that a canvas prediction is stored with, for exports and released pages. Current pages word its facts
// from their catalogues, which shared code cannot import, so a test keeps the two identical.

type Values = Readonly<Record<string, string | number>>;

const counted = (count: unknown, one: string, other: string): string =>
  `${String(count)} ${count === 1 ? one : other}`;
const strokes = ({ count }: Values): string => counted(count, 'stroke', 'strokes');
const promisedTwice = ({ count }: Values): string =>
  `${counted(count, 'cell was', 'cells were')} promised twice`;
const unseen = (values: Values): string =>
  `${promisedTwice(values)}, because neither node had seen the other’s stroke.`;
const sides =
  (noun: string) =>
  ({ a, inA, b, inB }: Values): string =>
    `${a} has ${counted(inA, noun, `${noun}s`)} and ${b} has ${inB}.`;
const noMajority =
  (nodes: string) =>
  ({ side, voters, of, count }: Values): string =>
    `${side} had only ${voters} of the ${of} ${nodes}, which is not a majority. So ${count} of its strokes waited or got an error.`;

export const QUESTION_TEXT = 'During the cut, both sides paint the same cell. What happens?';

export const CHOICE_TEXTS: Readonly<Record<PredictedOutcome, string>> = {
  taken: 'One is told “taken” at once',
  unavailable: 'Somebody waits or gets an error',
  lost: 'Both get it, then one loses it',
  conflict: 'Both get it, and both keep it',
};

const STATEMENTS: Readonly<Record<Statement['key'], string | ((values: Values) => string)>> = {
  'write.conditional': 'A stroke is a conditional write: it paints only a blank cell.',
  'write.lightweight-transaction': 'A stroke is a lightweight transaction: it paints only a blank cell.',
  'write.local-condition': 'A stroke paints a cell if the copies that it reaches are blank.',
  'write.none': 'There is no conditional write: a stroke looks, then paints.',
  'needs.own-node': 'A node says “yours” after checking only its own copy.',
  'needs.own-region': 'A Region says “yours” without asking the other Regions.',
  'needs.no-objection': 'A node says “yours” unless another node objects.',
  'needs.majority': 'A node says “yours” only if a majority of all nodes agree.',
  'needs.voters': 'A majority of the voting nodes must agree.',
  'needs.regions': 'A majority of the Regions must agree.',
  'needs.owner': 'The one node in charge of the cell must agree.',
  'needs.all-nodes': 'Every node must agree.',
  'needs.impossible': 'These settings reject every stroke, even without a cut.',
  'exception.stand-ins': 'After about a minute, other nodes stand in for missing copies.',
  'exception.failover': 'After a while, a node on the other side can take over.',
  'exception.fewer-copies': 'After a while, a side carries on with the copies that it has.',
  'exception.by-hand': 'Students can overrule their nodes.',
  'heal.one-history': 'After the heal, there is nothing to merge.',
  'heal.later-wins': 'When copies meet, the later stroke wins.',
  'heal.replaces-seen': 'When copies meet, a stroke replaces only what its node had seen.',
  'heal.keeps-one': 'When copies meet, each cell keeps one stroke.',
  'heal.unsettled': 'The heal may leave the copies different.',
  unmarked: 'The rule cannot predict this, so there are no marks.',
  'needs.any-nodes': ({ count }) =>
    `Any ${count === 1 ? 'one node is' : `${count} nodes are`} enough to say “yours”.`,
  'needs.primary': ({ count }) =>
    `One node is the primary. It must agree${count === 0 ? '' : `, and so must ${counted(count, 'other node', 'other nodes')}`}.`,
  'needs.members': ({ count }) =>
    `A node says “yours” only if a majority of the ${count} members agree. Phones are not members.`,
  'needs.copies': ({ count, of }) => `Each cell has ${of} copies, and ${count} of them must agree.`,
  'sides.nodes': sides('node'),
  'sides.members': sides('member'),
  'sides.voters': sides('voting node'),
};

const REASONS: Readonly<Record<Reason['kind'], (values: Values) => string>> = {
  'no-majority': noMajority('nodes'),
  'no-voting-majority': noMajority('voting nodes'),
  'no-member-majority': noMajority('members'),
  unreachable: (values) =>
    `${strokes(values)} waited or got an error, because the nodes that must agree did not answer in time.`,
  refused: (values) => `${strokes(values)} got an error, because these settings reject every stroke.`,
  'held-up': (values) => `This time, ${strokes(values)} waited or got an error.`,
  'later-won': (values) => `${unseen(values)} The later stroke won.`,
  'one-kept': (values) => `${unseen(values)} Only one of the two survived.`,
  'both-kept': (values) => `${unseen(values)} So neither could replace the other.`,
  unsettled: (values) => `${promisedTwice(values)}, and the copies have not settled who wins.`,
  untested: () => 'No cell was promised twice and no stroke had to wait, so the rule was not tested.',
  'other-rule': () => 'This cluster follows another rule than the one in the question.',
};

export function statementText({ key, values }: Statement): string {
  const text = STATEMENTS[key];
  return typeof text === 'string' ? text : text(values);
}

export function reasonText(reason: Reason): string {
  return REASONS[reason.kind](reason);
}
