import { readFixture } from '../../support/fixture-files.ts';
import { readJson } from '../fixtures.ts';
import type { Release } from './release.ts';

const MODULES = [
  'client/src/pages/replay/playback/address.ts',
  'shared/recording/read.ts',
  'shared/story/chapter-scope.ts',
  'shared/what-if/compare-runs.ts',
  'shared/what-if/edits-text.ts',
];

/** Changes to a round with one cut. They use every kind of edit except `rule`, which needs a decision. */
function changesOf({ header, entries }): object[][] {
  const { seq, at: cutAt } = entries.find(({ command }) => command.kind === 'cut');
  const at = cutAt + 1000;
  const [node, other] = header.nodes;
  return [
    [{ kind: 'heal', at, link: null }],
    [
      { kind: 'heal', at, link: [{ group: 'A' }, { group: 'B' }] },
      { kind: 'cut', at: at + 500, link: [{ nodes: [node, other] }, { group: 'B' }] },
    ],
    [
      { kind: 'crash', at, node },
      { kind: 'restart', at: at + 500, node },
      { kind: 'isolate', at: at + 1000, node: header.nodes.at(-1) },
    ],
    [{ kind: 'omit', seq }],
    [{ kind: 'move', at, seq }],
    [{ kind: 'end', at, seq }],
    [{ kind: 'system', at: 0, system: 'quorum', knobs: { replicationFactor: 5, versions: 'node' } }],
  ];
}

/** Stores links of "Change the past" into the first round of a stored class, and the figures that each one shows. */
export async function writeChangedRuns(release: Release, scenario: string): Promise<void> {
  const { addressOf, readRecording, scopeOfChapter, RunComparer, editsText } = Object.assign(
    {},
    ...(await Promise.all(MODULES.map((file) => release.import(file)))),
  );
  const { id, story } = readJson(release.pathOf(`folder/${scenario}/class.json`));
  const [chapter] = story.chapters;
  const text = readFixture(release.pathOf(`folder/${scenario}/data/${chapter.recording}.jsonl`)).toString();
  const { recording } = readRecording(text);
  const comparer = new RunComparer({ recording, scope: scopeOfChapter(chapter) });
  const links = changesOf(recording).map((edits) => {
    const { outcome, problem } = comparer.compare(edits);
    if (problem) throw new Error(`${editsText(edits)} does not apply: ${JSON.stringify(problem)}`);
    const [position, change] = [{ recording: chapter.recording, at: outcome.from }, editsText(edits)];
    const link = addressOf(id, { position, change });
    return [link, { original: outcome.original.figures, changed: outcome.changed.figures }];
  });
  release.save('changed-runs.json', Object.fromEntries(links));
}
