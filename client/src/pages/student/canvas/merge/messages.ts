import { defineMessages } from '#shared/text/define-messages.ts';

/** Merging on a phone: the pair's cell, the vote on a rule, and what the rule cost. */
export const t = defineMessages({
  'pair.two': 'You and {name} both own this cell',
  'pair.more': '{count, number} painters own this cell',
  'time.before':
    '<b><name>{name}</name> painted {seconds, number} s before you,</b> by each node’s own clock.',
  'time.after':
    '<b>You painted {seconds, number} s before <name>{name}</name>,</b> by each node’s own clock.',
  'time.same': '<b>You and <name>{name}</name> painted at the same moment,</b> by each node’s own clock.',
  unheard: 'Neither node had heard of the other stroke.',
  'keep.mine': 'I keep it',
  'keep.theirs': '<name>{name}</name> keeps it',

  'status.bot': 'Bots always choose the first painter.',
  'status.talk': 'Talk to <name>{name}</name> first. You both choose unseen.',
  'status.waiting': 'Waiting for <name>{name}</name>. You can still change your mind.',
  'status.chosen': '<b><name>{name}</name> has chosen.</b> You can still talk.',
  'status.offline': '<name>{name}</name> is offline. Unless that changes, your choice decides.',
  'status.node-down': '<name>{name}</name>’s node is down. You will not have to wait long.',
  'status.left': '<name>{name}</name> has left the class, so your choice decides.',
  'status.cut': 'The network is cut again. Choices are saved, and written after the heal.',
  'status.sending': 'Sending…',

  recap: 'Your pair: {outcome}',
  'outcome.writing': 'Writing the choices…',
  'outcome.undecided': 'Nobody chose',
  'outcome.kept': 'You keep the cell',
  'outcome.lost': '{name} keeps the cell',
  'outcome.gone': 'Nobody keeps the cell',
  'outcome.all-mine': 'You {count, plural, =2 {both} other {all}} said “mine”',
  'outcome.all-yours': 'You {count, plural, =2 {both} other {all}} said “yours”',
  'outcome.mixed': 'The choices differed',

  'you.self': 'You said “mine”.',
  'you.other': 'You chose <name>{keeper}</name>.',
  'you.absent': 'You did not choose in time.',
  'rival.self': '<name>{name}</name> said “mine”.',
  'rival.you': '<name>{name}</name> chose you.',
  'rival.other': '<name>{name}</name> chose <name>{keeper}</name>.',
  'rival.bot': '<name>{name}</name> chose the first painter, as bots do.',
  'absent.offline': '<name>{name}</name> was offline.',
  'absent.left': '<name>{name}</name> had left the class.',
  'absent.node-down': '<name>{name}</name>’s node was down.',
  'absent.idle': '<name>{name}</name> did not choose in time.',

  'why.agreed': '<b>You agreed, so one write settled it.</b>',
  'why.alone': '<b>That one choice settled it.</b>',
  'why.ordered': '<b>You disagreed, but only one of the writes survived.</b>',
  'why.conflict':
    'Your nodes wrote these choices at once, so the cell <b>conflicted again. The database cannot decide this.</b>',
  'why.undecided': 'Your cell is left to the class’s rule.',
  'why.undecided.alone': 'Your cell is left to the rule that you choose next.',
  'why.classmate': 'A classmate merged it instead.',

  next: '{count, plural, =0 {If cells are left, you vote on a rule for them next.} one {You still have # disputed cell. The class votes on a rule for it next.} other {You still have # disputed cells. The class votes on a rule for them next.}}',
  'next.alone':
    '{count, plural, =0 {If cells are left, you choose a rule for them next.} one {You still have # disputed cell. You choose a rule for it next.} other {You still have # disputed cells. You choose a rule for them next.}}',
  'unpaired.busy': 'Your rivals are merging other cells',
  'unpaired.none': 'None of your cells is disputed',
  'unpaired.what': 'Rivals are deciding in pairs who keeps their cell.',

  'vote.stake':
    '{count, plural, =0 {None of them is yours, but your vote counts.} one {# of them is yours too.} other {# of them are yours too.}}',
  'vote.stake.alone':
    '{count, plural, =0 {None of them is yours.} one {# of them is yours too.} other {# of them are yours too.}}',
  'vote.saved': 'Your vote is in. You can still change it.',
  'vote.saved.alone': 'Your choice is in. You can still change it.',
  'vote.closed': 'The vote is closed.',
  'vote.closed.alone': 'The rule is chosen.',
  'vote.lost': 'Your last vote did not arrive in time.',

  'cost.open': 'The rule is deciding your cells…',
  'cost.stalled': 'The merge stopped before it had decided your cells',
  'cost.lost': 'The rule cost you {count, plural, one {# cell} other {# cells}}',
  'cost.kept': 'The rule cost you nothing',
  'cost.none': 'The rule did not touch your cells',
  'cost.won':
    'You kept {count, plural, one {# disputed cell} other {# disputed cells}}, and somebody else paid.',

  guess:
    '{count, plural, one {Guess: will the one pair agree (1) or not (0)?} other {Guess: how many of the # pairs will agree?}}',
  'guess.answer': '{agreed, number} of {count, plural, one {# pair} other {# pairs}} agreed.',
  'guess.right': 'You guessed {guess}: right!',
  'guess.wrong': 'You guessed {guess}.',
});
