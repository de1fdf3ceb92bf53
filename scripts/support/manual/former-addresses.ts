/** Pages that earlier releases had at another address. Their links must work from both folders. */
export const FORMER_ADDRESSES = new Map([['reference/claims.html', 'teaching/claims.html']]);

/** By page and heading: the anchors that earlier releases had for that section. */
const FORMER_ANCHORS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'teaching/homework.html': { 'play-alone': ['try-it-alone'], 'set-homework': ['the-result-file'] },
  'teaching/free-play.html': { 'reading-the-picture': ['how-a-request-ends', 'what-became-of-a-write'] },
  'teaching/player.html': { 'replaying-a-class': ['watching-a-class-again'] },
  'teaching/presenting.html': { 'keyboard-shortcuts-and-clickers': ['keys-and-clickers'] },
  'teaching/student-data.html': { 'student-data-and-privacy': ['student-data'] },
  'teaching/results.html': { 'the-classs-story': ['replays'], 'grades-and-reports': ['analysing-a-run'] },
  'teaching/scorm.html': { 'the-score': ['what-the-package-reports'] },
  'reference/benchmarks.html': {
    'a-lecture-of-1000': ['box-office-with-1000'],
    'a-live-round-with-1000': ['the-canvas', 'three-regions', 'the-shop'],
    'opening-a-page': ['the-students-page'],
    'other-parts': ['decisions-in-box-office', 'expensive-lesson-files'],
  },
  'internals/architecture.html': {
    'the-network-state-and-the-control-replay': ['the-account-and-the-control-replay'],
  },
  'internals/stage.html': { 'the-groups-cards': ['the-map'] },
  'internals/testing.html': { 'what-ci-leaves-out': ['checking-a-fix'] },
};

/** Empty elements with the former anchors of a heading. */
export function formerAnchorsOf(address: string, anchor: string): string {
  return (FORMER_ANCHORS[address]?.[anchor] ?? []).map((former) => `<span id="${former}"></span>`).join('');
}
