/* One file for the join page, which needs these only in a browser that knows a student. */
export { default as NotMeButton } from '../../../features/shared-browser/NotMeButton.svelte';
export { default as TakeoverDialog } from '../../../features/shared-browser/TakeoverDialog.svelte';
