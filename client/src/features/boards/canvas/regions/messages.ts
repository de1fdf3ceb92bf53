import { defineMessages } from '#shared/text/define-messages.ts';

/** Three regions: its tasks, and what a plan does. */
export const t = defineMessages({
  task: 'Task {number}: {goal}',
  'goal.stop-one': 'Stop one region with a single cut.',
  'goal.stop-all': 'Stop all painting with the fewest cuts.',
  'goal.two-leaders': 'Get two leaders, and keep both.',
  'rule.regions':
    'Each region has a third of the nodes, and forwards nothing for the others. Strokes go to the leader (the crown), who needs a majority of all nodes.',
  'rule.regions-failover':
    'A new system: a region that cannot hear the leader chooses its own. Nobody needs a majority.',
  cuts: 'Cut {links}',
  noCuts: 'Cut nothing',
  'outcome.unstable': 'No leader lasts.',
  'outcome.leaders':
    '{count, plural, one {One leader.} =2 {Two leaders.} =3 {Three leaders.} other {# leaders.}}',
  'outcome.none': 'Nobody stops.',
  'outcome.some': '{regions} {count, plural, one {stops} other {stop}}.',
  'outcome.all': 'All three stop.',
  'outcome.partly': 'Some strokes are not served.',
  'why.served': 'Every region still reaches the leader.',
  'why.no-route-to-leader': '{regions} cannot reach the leader.',
  'why.no-majority': '{regions} {count, plural, one {has} other {have}} no majority.',
  'why.elected': 'The others have one, and elect a new leader.',
  'why.promoted': 'On this system, whoever is cut off from the leader chooses a new one.',
  'why.unstable': 'Two regions cannot hear each other, so they keep replacing each other’s leader.',
  'lesson.stop-one': 'It must be one of the leader’s links.',
  'lesson.stop-one.why':
    'The third region does not forward strokes. It still hears the leader, so it will not vote for a new one.',
  'lesson.stop-all': 'Cutting off the leader only replaces it.',
  'lesson.stop-all.why':
    'Two regions are a majority, or quorum, and elect a new leader. Stopping all takes three cuts.',
  'lesson.two-leaders': 'A region that is cut off crowns its own leader.',
  'lesson.two-leaders.why':
    'Two leaders are a split brain: both say “yours”, and the heal keeps only the newer leader’s picture.',
  'lesson.other': 'What each plan does',
  'lesson.other.why': 'The cluster was not healthy before the cut, so the usual answer may not hold.',
  'own.works': 'Your plan works.',
  'own.misses': 'Your plan misses the goal.',
  'own.none': 'You made no plan.',
  judging: 'Replaying every plan…',
  failed: 'The plans could not be replayed.',
});
