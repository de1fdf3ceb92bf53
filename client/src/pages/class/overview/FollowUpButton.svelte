<script lang="ts">
  import type { QuizCue } from '#shared/wire/quiz-cues.ts';
  import { goToClass } from '#client/src/features/own-classes/go-to-console.ts';
  import { t as followUpText } from '#client/src/text/follow-up/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t } from './messages.ts';

  /** Opens the class's console, which asks the question or the case. `title` says what it follows up. */
  const { code, cue, title }: { readonly code: string; readonly cue: QuizCue; readonly title: string } =
    $props();

  const action = $derived(followUpText(cue.kind));
</script>

<div>
  <Button
    size="s"
    aria-label={t('action', { title, action })}
    onclick={() => goToClass(code, { kind: 'quiz', cue })}
  >
    {action}
  </Button>
</div>
