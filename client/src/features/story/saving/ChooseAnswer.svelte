<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { Question } from '../step.ts';
  import { t } from './messages.ts';

  /** A question for a reader who was not there. It needs no script: the file's style hides what follows until one is ticked. */
  const { question }: { readonly question: Question } = $props();

  const { number, text, rule, choices, textScope: scope } = $derived(question);
</script>

<fieldset>
  <legend><LessonText {text} {scope} /></legend>
  {#each rule as line, index (index)}<p class="typed-lines">{line}</p>{/each}
  {#each choices as choice, index (index)}
    <label><input type="radio" name="question-{number}" /> <LessonText text={choice} {scope} inline /></label>
  {/each}
  <p class="hint">{t('choose')}</p>
</fieldset>

<style>
  fieldset {
    display: grid;
    gap: 0.5em;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  legend {
    margin-bottom: 0.5em;
    padding: 0;
    font-size: var(--type-l);
    font-weight: 750;
  }
  label {
    display: flex;
    align-items: center;
    gap: 0.6em;
    min-height: 2.75rem;
    padding: 0.3em 0.7em;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
  }
  input {
    flex: none;
  }
  .hint {
    color: var(--ink-soft);
  }
  @supports selector(:has(a)) {
    fieldset:has(:checked) .hint {
      display: none;
    }
  }
</style>
