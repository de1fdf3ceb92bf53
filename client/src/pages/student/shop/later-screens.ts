/** The votes and the result, which a phone loads soon after its first screen. */
export { default as QuestionCard } from '../question/QuestionCard.svelte';
export { default as ResultScreen } from './ResultScreen.svelte';
