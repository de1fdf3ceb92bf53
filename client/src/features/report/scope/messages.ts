import { defineMessages } from '#shared/text/define-messages.ts';

/** Choosing which of a class’s marks to show. */
export const t = defineMessages({
  period: 'Day',
  allMeetings: 'All meetings',
  week: 'The week of {firstDay}',
  part: 'Round or lesson',
  allParts: 'All parts',
  liveClass: 'The live class (all its rounds)',
  cases: 'Practice cases',
  ownQuestions: 'Your own questions',
  freePlay: 'Free play',
  freePlayWith: 'Free play ({system}, {workload})',
  nothing: 'Nobody answered or played in this selection.',
  covers:
    '{count, plural, =0 {Covers {parts}.} one {Covers {dates}: {parts}.} other {Covers {count} days ({dates}): {parts}.}}',
  partCount: '{count} rounds and lessons',
  quoted: '“{title}”',
  dateRange: '{first} to {last}',
});
