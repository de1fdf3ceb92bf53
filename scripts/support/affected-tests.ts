// Chooses the files to check again after a change.

import { InputGraph, type Sources } from './input-graph.ts';
import { changedSince, readSources } from './working-tree.ts';

/** The test files that the changes since a commit can affect, committed or not. Throws if Git fails. */
export function testsAffectedSince(root: string, commit: string): string[] {
  return affectedTests(readSources(root), changedSince(root, commit));
}

/** A changed file that `sources` lacks has been deleted. */
export function affectedTests(sources: Sources, changed: readonly string[]): string[] {
  const graph = graphWithDeleted(sources, changed);
  return graph.tests.filter((test) => sources.has(test)).filter(hasChangedInput(graph, changed));
}

/** A test of whether the changes since a commit can affect a file. Throws if Git fails. */
export function isAffectedSince(root: string, commit: string): (file: string) => boolean {
  const changed = changedSince(root, commit);
  return hasChangedInput(graphWithDeleted(readSources(root), changed), changed);
}

function graphWithDeleted(sources: Sources, changed: readonly string[]): InputGraph {
  return new InputGraph(new Map([...changed.map((file) => [file, ''] as const), ...sources]));
}

function hasChangedInput(graph: InputGraph, changed: readonly string[]): (file: string) => boolean {
  const changedFiles = new Set(changed);
  return (file) => graph.inputsOf(file).some((input) => changedFiles.has(input));
}
