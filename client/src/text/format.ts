import { currentLanguage } from '#shared/text/catalogue.ts';

const decimalMarks = new Map<string, string>();

/** `1.5` with the decimal mark of the page's language. */
export function localDecimal(text: string): string {
  const language = currentLanguage();
  const mark = decimalMarks.get(language) ?? new Intl.NumberFormat(language).format(1.5).charAt(1);
  decimalMarks.set(language, mark);
  return text.replace('.', mark);
}

/** A span of time as people say it: `43 ms`, `1.2 s`, `14 s`, `2 min 5 s`. */
export function duration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 10_000) return localDecimal(`${(ms / 1000).toFixed(1)} s`);
  const seconds = Math.round(ms / 1000);
  if (seconds < 60) return `${seconds} s`;
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** Virtual time since a run began: `0:07.4`, `12:30.0`. */
export function clockTime(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const tenths = Math.floor((ms % 1000) / 100);
  return localDecimal(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}.${tenths}`);
}

/** Virtual time to the millisecond, for whoever goes step by step: `0:07.412`. */
export function exactTime(ms: number): string {
  const whole = Math.round(ms);
  const seconds = String(Math.floor(whole / 1000) % 60).padStart(2, '0');
  return `${Math.floor(whole / 60_000)}:${seconds}.${String(whole % 1000).padStart(3, '0')}`;
}

/** A pace as people say it: `1/50`, `10×`. `perMille`: virtual milliseconds for 1000 real ones. */
export function paceText(perMille: number): string {
  if (perMille >= 1000) return localDecimal(`${Number((perMille / 1000).toFixed(1))}×`);
  return `1/${Math.round(1000 / perMille)}`;
}

/** A system’s own words about a side, as the sentence that people read: `can serve 3 of 8` has no capital. */
export function sentence(text: string): string {
  return capitalize(/\p{Sentence_Terminal}$/u.test(text) ? text : withFullStop(text));
}

export function withFullStop(text: string): string {
  return text + (/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]$/u.test(text) ? '。' : '.');
}

/** A Spanish sentence may open with `¿` or `¡`. */
export function capitalize(text: string): string {
  return text.replace(/^[¿¡]?./, (start) => start.toUpperCase());
}

/** A system's name without what stands in brackets behind it, for where it is read from afar: `Dynamo (2007)`. */
export function shortTitle(title: string): string {
  return title.replace(/ \(.*\)$/, '');
}
