/** The part of affected-tests.mjs that TypeScript files use. */
export function isAffectedSince(root: string, commit: string): (file: string) => boolean;
