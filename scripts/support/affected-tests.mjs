// Chooses the files to check again after a change.

import { InputGraph } from './input-graph.mjs';
import { changedSince, readSources } from './working-tree.mjs';

/** The test files that the changes since a commit can affect, committed or not. Throws if Git fails. */
export function testsAffectedSince(root, commit) {
  return affectedTests(readSources(root), changedSince(root, commit));
}

/** `sources` maps each file's path to its text. A changed file that it lacks has been deleted. */
export function affectedTests(sources, changed) {
  const graph = graphWithDeleted(sources, changed);
  return graph.tests.filter((test) => sources.has(test)).filter(hasChangedInput(graph, changed));
}

/** A test of whether the changes since a commit can affect a file. Throws if Git fails. */
export function isAffectedSince(root, commit) {
  const changed = changedSince(root, commit);
  return hasChangedInput(graphWithDeleted(readSources(root), changed), changed);
}

function graphWithDeleted(sources, changed) {
  return new InputGraph(new Map([...changed.map((file) => [file, '']), ...sources]));
}

function hasChangedInput(graph, changed) {
  const changedFiles = new Set(changed);
  return (file) => graph.inputsOf(file).some((input) => changedFiles.has(input));
}
