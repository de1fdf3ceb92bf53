import { defineMessages } from '#shared/text/define-messages.ts';

/** The overview of a meeting’s slides and parts. */
export const t = defineMessages({
  today: 'This meeting',
  meeting: 'Meeting {number, number} · {date}',
  hint: 'Press anything with a tick to show it again.',
  backTo: 'Back to “{title}”',
  back: 'Back to the class',
  blank: 'Blank the wall',
  end: 'End',
  case: 'Practice case',
  slide: 'Slide {number, number}',
  minutes: '{minutes, number} min',
  more: 'More: {title}',

  facts: '{kind} · {minutes, number} min',
  replacesMarks: 'Teaching it again replaces its marks.',
  afterResult: 'It can start once a round has shown its result.',
  'state.on-wall': 'On the wall',
  'state.present': 'The class is here',
  'state.shown': 'Shown',
  'state.skipped': 'Skipped',
  'state.to-come': 'To come',
  'state.resumes': 'Resumes at slide {slide}',
  'state.running': 'Begun',
  'state.done': 'Taught',
  'state.took': 'Took {minutes, number} min',
  'state.left-out': 'Left out',

  start: 'Start',
  startAt: 'Start at slide {slide, number}',
  ask: 'Ask',
  again: 'Again',
  skipTo: 'Skip to here',
  skipText:
    'Skip to here also leaves out the earlier parts that are still to come. Start keeps them for later.',
  leaveOut: 'Leave out',
  bringBack: 'Bring back',
  goOnFrom: 'Go on from this slide',
});
