import { defineMessages } from '#shared/text/define-messages.ts';

/** The pages that print a lesson’s slides, or show one of them. */
export const t = defineMessages({
  loading: 'Preparing the slides…',
  failed: 'Couldn’t show the slides',
  noLesson: 'There is no lesson “{id}”. Check that you copied the whole link.',
  noSlide: 'There is no such slide',
  noSlideText: 'The link is incomplete, or “{title}” has changed since it was made.',
  allSlides: 'All slides of this lesson',
  title: 'Slides: {title}',
  version: 'Version',
  'version.questions': 'Without answers',
  'version.answers': 'With answers',
  layout: 'Layout',
  'layout.slides': 'Slides',
  'layout.notes': 'Lecture notes',
  print: 'Print slides',
  printNotes: 'Print lecture notes',
  notesPages:
    '{count, plural, one {# slide with its explanation} other {# slides with their explanations}}. For a file, choose Save as PDF in the print dialog.',
  pages:
    '{count, plural, one {# slide} other {# slides}}, one per page. For a file, choose Save as PDF in the print dialog.',
  omitted:
    'Left out: {count, plural, one {# slide that depends} other {# slides that depend}} on your class’s decisions.',
  slide: 'Slide {number}',
  play: 'Play',
  playAgain: 'Play again',
  share: 'Link or embed',
  link: 'Link',
  embedCode: 'Embed code',
  needsStaticSite:
    'Other sites cannot embed this server’s pages. To embed a slide, open it on a static copy.',
  staticSite: 'How to make one',
});
