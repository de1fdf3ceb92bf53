/** The screens at the end of the live class, which a phone loads while the first round is played. */
export { default as ComparisonScreen } from './comparison/ComparisonScreen.svelte';
export { default as MergeScreen } from './merge/MergeScreen.svelte';
