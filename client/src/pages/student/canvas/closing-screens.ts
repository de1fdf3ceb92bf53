/** The screens that follow a reveal, which a phone loads while the first round is played. */
export { default as ComparisonScreen } from './comparison/ComparisonScreen.svelte';
export { default as DropOutScreen } from './drop-out/DropOutScreen.svelte';
export { default as MergeScreen } from './merge/MergeScreen.svelte';
