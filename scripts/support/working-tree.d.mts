/** The part of working-tree.mjs that TypeScript files use. */
export function readSources(root: string): Map<string, string>;
export function changedSince(root: string, commit: string): string[];
export function latestChangesSince(root: string, commit: string): string[];
export function lastRelease(root: string): string | null;
