<script lang="ts">
  import type { ScreenProps } from '../modes/mode.ts';
  import { focusOf } from './focus.ts';
  import LessonScreen from './LessonScreen.svelte';

  /** The lesson's current step. */
  const { student, nodeView, onnode, onclass }: ScreenProps = $props();

  const { activity } = $derived(student.lesson);
  const focus = $derived(focusOf(activity, student.voting.question, student.foreground));
</script>

{#if activity !== null && focus !== null}
  <LessonScreen {student} {nodeView} {activity} {focus} {onnode} {onclass} />
{/if}
