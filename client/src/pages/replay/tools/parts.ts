export { default as ChangeControls } from '../../../features/change-past/ChangeControls.svelte';
export { ChangedRun } from '../../../features/change-past/changed-run.svelte.ts';
export { default as ChangeResult } from '../../../features/change-past/ChangeResult.svelte';
export { editsText } from '#shared/what-if/edits-text.ts';
export { default as SlowMotionScreen } from './SlowMotionScreen.svelte';
export { versionOf } from './version.ts';
