export { default as ChangeControls } from '../../../features/change-past/ChangeControls.svelte';
export { ChangedRun } from '../../../features/change-past/changed-run.svelte.ts';
export { default as ChangeResult } from '../../../features/change-past/ChangeResult.svelte';
export { editsText } from '#shared/what-if/edits-text.ts';
export { openRecording } from '../run/open.ts';
export { default as SlowMotionScreen } from './SlowMotionScreen.svelte';
