import type { Rolldown } from 'vite';

/** How the student's page is split. `test/browser/student-page.test.ts` limits its files and their size. */
export const PHONE_CHUNKS: Rolldown.CodeSplittingGroup[] = [
  // What the page shares with its lazy parts would otherwise be split into many small files.
  { name: 'common', tags: ['$initial'] },
  // Most systems use these few lines and the workloads' programs, and those of the live class use hubs.
  {
    name: 'replica-support',
    test: /shared.(systems.common.(step-context|data-viewer|hubs.[\w-]+)|base.memoize|sim.protocol|workloads.programs)\.ts$/,
  },
  // What the phone's modes share: all of them, and lessons with free play.
  {
    name: 'node-panel',
    test: /pages.student.(frame.Notices|round.(RoundPage|RoundFrame)|node.card.NodeCard)\.svelte$/,
  },
  // The canvas and the shop load a question's card after their first screen.
  { name: 'question', test: /pages.student.question.(FreePlayQuestion|QuestionCard)\.svelte$/ },
  // Every round has the band, except free play.
  { name: 'band', test: /pages.student.round.band\b/ },
  {
    name: 'node-screen',
    test: /(pages.student.(frame.NodeScreen|node.overview.NodeOverview)\.svelte|stage.parts.value-colours\.ts)$/,
  },
  // What their later screens and the story share with these would otherwise be more files, which compress less well.
  { name: 'canvas', test: /pages.student.modes.canvas\.ts$/ },
  { name: 'shop', test: /pages.student.modes.shop\.ts$/ },
  // Only for a challenge, whose screen would otherwise be one very large file.
  { name: 'codemirror', test: /@codemirror|@lezer/ },
];
