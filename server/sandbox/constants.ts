/** The global through which instrumented programs and the library reach the runtime. */
export const HOOKS = '__quorumCall';
/** The program's name in stack traces. */
export const FILE_NAME = 'program.js';
/** Why a module cannot be loaded. */
export const ONE_FILE = 'a program is one file, and has only a few built-in modules';
