/** The part of help.mjs that TypeScript files use. */
export const COMMANDS: Readonly<Record<string, string>>;
export const HELP: string;
