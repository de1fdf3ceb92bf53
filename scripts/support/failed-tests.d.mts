/** The part of failed-tests.mjs that TypeScript files use. */
export function failedTests(root: string): string[];
