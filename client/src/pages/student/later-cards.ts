/** What a phone loads on demand: both need the server's HTTP routes anyway. */
export { default as AfterClass } from './AfterClass.svelte';
export { default as Predictions } from './question/Predictions.svelte';
