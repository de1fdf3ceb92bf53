/** What every copy holds at first, and what is then written, in exercises that bring their own runs. */
export type Values = readonly [old: string, written: string];

export const DEFAULT_VALUES: Values = ['red', 'green'];
