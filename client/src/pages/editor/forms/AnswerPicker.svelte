<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import { setRightAnswer } from '../answers.ts';
  import NumberInput from '../fields/NumberInput.svelte';
  import Row from '../fields/Row.svelte';
  import { choiceNumber } from '../problems.ts';
  import { getSession } from '../session.svelte.ts';
  import { t } from './messages.ts';

  /** The teacher says which answer is right. `measured`: what the rule of a number question finds in the run. */
  let { measured }: { readonly measured: number | null } = $props();

  const session = getSession();
  const { lesson, answer } = $derived(session);
  const id = $props.id();
  const source = $derived(
    answer === null ? 'unanswered' : lesson.teacherAnswer === undefined ? 'checked' : 'stated',
  );

  const mark = (teacherAnswer: number): void => setRightAnswer(lesson, { teacherAnswer });
</script>

<div
  class={['picker v-stack contained gap-1 text-s break-anywhere', { isOpen: answer === null }]}
  role="group"
  aria-labelledby={id}
  data-place="teacherAnswer"
>
  <p>{lesson.words.question}</p>
  <p class="text-strong" {id}>{t('findings.ask')}</p>
  {#if lesson.number === undefined}
    {#each lesson.words.choices as text, i (i)}
      <button type="button" class="h-stack" aria-pressed={answer === i} onclick={() => mark(i)}>
        <b>{choiceNumber(i)}</b>
        <span>{text}</span>
        {#if answer === i}
          <i aria-hidden="true"><OutcomeMark outcome="ok" size={18} /></i>
        {/if}
      </button>
    {/each}
  {:else}
    <Row>
      <NumberInput label={t('expected')} width={8} value={answer ?? undefined} onchange={mark} />
      {#if measured !== null && measured !== answer}
        <Button size="s" disabled={session.isPlaying} onclick={() => mark(measured)}>
          {t('findings.useMeasured', { answer: String(measured) })}
        </Button>
      {/if}
    </Row>
    {#if measured !== null && measured !== answer}
      <p>{t('findings.measured', { measure: String(measured) })}</p>
    {/if}
  {/if}
  <p class="text-xs text-soft">{t(`findings.${source}`)}</p>
</div>

<style>
  .picker {
    border-radius: var(--radius-s);
  }
  .isOpen {
    outline: 2px solid var(--accent);
    outline-offset: 6px;
  }
  button {
    min-height: 2rem;
    padding: 2px var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: none;
    text-align: start;
    cursor: pointer;
  }
  button:hover {
    border-color: var(--accent);
  }
  button[aria-pressed='true'] {
    border-color: var(--ok);
    background: var(--ok-tint);
  }
  span {
    flex: 1;
  }
  i {
    display: flex;
  }
</style>
