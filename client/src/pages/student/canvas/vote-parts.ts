/** What a vote needs, which a phone loads soon after its first screen. */
export { default as VoteScreen } from './VoteScreen.svelte';
export { wordQuestion } from './word-question.ts';
