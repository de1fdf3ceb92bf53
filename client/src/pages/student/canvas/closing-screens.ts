/** The reveal and the screens that follow it, which a phone loads soon after its first screen. */
export { default as ComparisonScreen } from './comparison/ComparisonScreen.svelte';
export { default as DropOutScreen } from './drop-out/DropOutScreen.svelte';
export { default as MergeScreen } from './merge/MergeScreen.svelte';
export { default as ResultScreen } from './ResultScreen.svelte';
