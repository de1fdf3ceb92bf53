export { default as InspectedStage } from './InspectedStage.svelte';
export { default as Inspector } from './Inspector.svelte';
