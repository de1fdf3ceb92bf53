<script lang="ts">
  import { hasRequests } from '../../../../shared/scene/condense.ts';
  import { choiceColour } from './choice-colour.ts';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Headline from './Headline.svelte';
  import Picture from './Picture.svelte';
  import { slideWords as words } from './words.ts';

  const { content }: { readonly content: ContentOf<'question'> } = $props();

  /** Up to three choices of this length fit in one row. */
  const SHORT_CHOICE = 44;
  const { question, scene, goal } = $derived(content);
  const columns = $derived.by(() => {
    const { choices } = question;
    const isShort = choices.every(({ length }) => length <= SHORT_CHOICE);
    if (scene === null && choices.length <= 3) return 1;
    return isShort && choices.length !== 2 && choices.length !== 4 ? 3 : 2;
  });
  const instruction = $derived.by(() => {
    if (question.kind === 'goal') return words.tryGoal;
    if (!question.isOpen) return words.closed;
    return question.round === 2 ? words.discuss : words.vote;
  });
</script>

<div class={['question', { pictured: scene !== null }]}>
  <Headline text={question.text} height={scene === null ? 7.2 : question.text.length > 170 ? 5.2 : 4.2} />
  {#if scene !== null}<Picture {scene} isCompact={!hasRequests(scene)} />{/if}
  <Fitted maxHeight={scene === null ? 'none' : 'calc(9.5 * var(--unit))'}>
    {#if question.kind === 'choice'}
      <ol style:--columns={columns}>
        {#each question.choices as text, index (index)}
          <li style:background={choiceColour(index)}><b>{index + 1}</b> <span dir="auto">{text}</span></li>
        {/each}
      </ol>
    {:else if question.range !== null}
      <!-- The ranges in which answers are counted would hint at the answer. -->
      <p class="number">{words.numberRange(question.range.min, question.range.max, question.range.unit)}</p>
    {:else if goal !== null}
      <div class="goal"><GoalBar {goal} showsText={false} /></div>
    {/if}
  </Fitted>
  <div class="status">
    <p class={{ discuss: question.isOpen && question.round === 2 }} role="status">{instruction}</p>
    {#if question.kind !== 'goal'}
      <span class="meter" aria-hidden="true">
        <i style:width="{(100 * question.answered) / Math.max(1, question.students)}%"></i>
      </span>
      <p class="count tabular">{words.answered(question.answered, question.students)}</p>
    {/if}
  </div>
</div>

<style>
  .question {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.9em;
  }
  .pictured {
    grid-template-rows: auto minmax(0, 1fr) auto auto;
    gap: 0.4em;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: 1fr;
    gap: 0.4em;
    font-size: 1.5em;
  }
  .pictured ol {
    font-size: 1.15em;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.55em;
    padding: 0.4em 0.65em;
    border-radius: 0.5em;
    color: var(--on-choice);
    font-weight: 620;
    line-height: 1.15;
  }
  li b {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.4em;
    height: 1.4em;
    border: 0.08em solid currentColor;
    border-radius: 50%;
    font-weight: 750;
  }
  li span {
    flex: 1;
  }
  .number,
  .goal {
    align-self: center;
  }
  .number {
    padding: 0.5em 1em;
    border-radius: 0.45em;
    background: var(--choice-1);
    color: var(--on-choice);
    font-size: 1.4em;
    font-weight: 650;
    text-align: center;
  }
  .status {
    display: flex;
    align-items: center;
    gap: 0.7em;
    min-height: 1.6em;
    color: var(--ink-soft);
  }
  .discuss {
    color: var(--accent);
    font-weight: 750;
  }
  .meter {
    width: 7em;
    height: 0.5em;
    margin-inline-start: auto;
    overflow: hidden;
    border-radius: var(--radius-pill);
    background: var(--line);
  }
  .meter i {
    display: block;
    height: 100%;
    background: var(--accent);
    transition: width var(--gentle);
  }
  .count {
    color: var(--ink);
    font-weight: 650;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    ol {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
