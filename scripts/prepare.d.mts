/** The part of prepare.mjs that TypeScript files use. */
export function builtProgram(file: string): string | undefined;
export function ensureChromium(): string | undefined;
