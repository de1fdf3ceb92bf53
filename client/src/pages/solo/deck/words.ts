import { counted } from '../../../text/format.ts';

/** Words of the pages that print a lesson's slides, or show one of them. */
export const deckWords = {
  loading: 'Preparing the slides…',
  failed: 'Couldn’t show the slides',
  noLesson: (id: string): string => `There is no lesson “${id}”. Check that you copied the whole link.`,
  noSlide: 'There is no such slide',
  noSlideText: (title: string): string =>
    `The link is incomplete, or “${title}” has changed since it was made.`,
  allSlides: 'All slides of this lesson',
  title: (lesson: string): string => `Slides: ${lesson}`,
  version: 'Version',
  versions: [
    { value: 'questions', label: 'Without answers' },
    { value: 'answers', label: 'With answers' },
  ],
  print: 'Print slides',
  pages: (count: number): string =>
    `${counted(count, { one: 'slide', other: 'slides' })}, one per page. For a file, choose Save as PDF in the print dialog.`,
  omitted: (count: number): string =>
    `Left out: ${counted(count, { one: 'slide that depends', other: 'slides that depend' })} on your class’s decisions.`,
  slide: (number: number): string => `Slide ${number}`,
  page: (number: number, count: number): string => `${number} / ${count}`,
  play: 'Play',
  playAgain: 'Play again',
  share: 'Link or embed',
  link: 'Link',
  embedCode: 'Embed code',
  needsStaticSite:
    'Other sites cannot embed this server’s pages. To embed a slide, open it on a static copy.',
  staticSite: 'How to make one',
} as const;
