import { realClock, type Clock } from '#server/base/clock.ts';

/** A real clock whose wall time runs on from `date`. */
export function clockSetTo(date: number): Clock {
  const offset = date - Date.now();
  return { ...realClock, wall: () => Date.now() + offset };
}

/** The environment that does the same for a server process. */
export function envSettingDate(date: number): Record<string, string> {
  const program = `const { now } = Date; const offset = ${date} - now(); Date.now = () => now() + offset;`;
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(program)}` };
}
