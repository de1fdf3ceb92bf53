<script lang="ts">
  import type { ExerciseView, ForkView } from '#shared/teaching/slide.ts';
  import type { ContentOf } from './content.ts';
  import ExerciseWall from './exercises/ExerciseWall.svelte';
  import Fitted from './Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Headline from './Headline.svelte';
  import Picture from './Picture.svelte';
  import { t } from './messages.ts';

  type Props = {
    readonly content: ContentOf<'question'>;
    /** A fork has no right answer to give away, so its votes are shown as they come in. */
    readonly fork?: ForkView | undefined;
    readonly exercise?: ExerciseView | undefined;
    readonly takesVotes?: boolean;
  };
  const { content, fork, exercise, takesVotes = true }: Props = $props();

  /** Choices share one row if each fits two lines there: about this many characters, divided by their number. */
  const ROW_CHARACTERS = 132;
  // During an upgrade, the class can belong to an older server, which sends no `given`.
  const { question, given = null, scene, goal } = $derived(content);
  const task = $derived(exercise?.display?.task === null ? null : (exercise?.display ?? null));
  const isPictured = $derived(scene !== null || task !== null);
  const columns = $derived.by(() => {
    const { choices } = question;
    if (!isPictured) return choices.length <= 3 ? 1 : 2;
    const longest = Math.max(...choices.map(({ length }) => length));
    if (longest * choices.length <= ROW_CHARACTERS) return choices.length;
    return choices.length > 4 && longest * 3 <= ROW_CHARACTERS ? 3 : 2;
  });
  const instruction = $derived.by(() => {
    if (question.kind === 'goal') return t('tryGoal');
    if (!question.isOpen) return t('closed');
    if (question.round === 2) return t('discuss');
    if (exercise !== undefined) return t('answer');
    return fork === undefined ? t('vote') : t('voteOnFork');
  });
</script>

<div class={['question', { pictured: isPictured }]}>
  <div class="asked">
    <Headline text={question.text} height={!isPictured ? 7.2 : question.text.length > 170 ? 5.2 : 3.7} />
    {#if given !== null}
      <Fitted maxHeight="calc(3 * var(--unit))">
        <p class="given text-accent text-strong" data-caption><b>{t('given')}</b> <bdi>{given}</bdi></p>
      </Fitted>
    {/if}
  </div>
  {#if scene !== null}<Picture {scene} />{:else if task !== null}<ExerciseWall display={task} />{/if}
  <Fitted maxHeight={!isPictured ? 'none' : 'calc(9.5 * var(--headline-room, 1) * var(--unit))'}>
    {#if question.kind === 'choice' && exercise?.hasDetails !== true}
      <ol style:--columns={columns}>
        {#each question.choices as text, index (index)}
          {@const votes = fork?.options[index]?.votes}
          <li class={{ leading: fork?.option === index && (fork.isDecided || votes !== 0) }}>
            <b class="centered">{index + 1}</b> <span dir="auto">{text}</span>
            {#if votes !== undefined}<strong
                class="tabular"
                role="img"
                aria-label={t('votes', { count: votes })}>{votes}</strong
              >{/if}
          </li>
        {/each}
      </ol>
    {:else if question.range !== null}
      <!-- The ranges in which answers are counted would hint at the answer. -->
      <p class="number">
        {t(question.range.unit === '' ? 'numberRange' : 'numberRangeWithUnit', {
          min: question.range.min,
          max: question.range.max,
          unit: question.range.unit,
        })}
      </p>
    {:else if goal !== null}
      <div class="goal"><GoalBar {goal} showsText={false} /></div>
    {/if}
  </Fitted>
  {#if takesVotes}
    <div class="status">
      <p class={{ discuss: question.isOpen && question.round === 2 }} role="status">{instruction}</p>
      {#if question.kind !== 'goal'}
        <span class="meter" aria-hidden="true">
          <i style:width="{(100 * question.answered) / Math.max(1, question.students)}%"></i>
        </span>
        <p class="count tabular">{t('answered', { count: question.answered, of: question.students })}</p>
      {/if}
    </div>
  {/if}
</div>

<style>
  .question {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.9em;
  }
  .pictured {
    grid-template-rows: auto minmax(0, 1fr) auto auto;
    gap: 0.3em;
  }
  .given {
    font-size: var(--type-m);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: 1fr;
    gap: 0.4em;
    font-size: var(--type-xl);
  }
  .pictured ol {
    gap: 0.3em;
    font-size: var(--type-m);
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.55em;
    padding: 0.25em 0.55em;
    border-radius: 0.5em;
    background: var(--choice);
    color: var(--on-choice);
    font-weight: 620;
    line-height: 1.15;
  }
  li b {
    flex: none;
    width: 1.4em;
    height: 1.4em;
    border: 0.08em solid currentColor;
    border-radius: 50%;
    font-weight: 750;
  }
  li span {
    flex: 1;
  }
  li strong {
    min-width: 1.7em;
    padding: 0.1em 0.3em;
    border-radius: 0.3em;
    background: var(--surface);
    color: var(--ink);
    text-align: center;
  }
  .leading {
    background: var(--accent);
    color: var(--on-choice);
  }
  .number,
  .goal {
    align-self: center;
  }
  .number {
    padding: 0.25em 1em;
    border-radius: 0.45em;
    background: var(--choice);
    color: var(--on-choice);
    font-size: var(--type-xl);
    font-weight: 650;
    text-align: center;
  }
  .status {
    display: flex;
    align-items: center;
    gap: 0.7em;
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
      grid-auto-rows: auto;
      font-size: var(--type-l);
    }
    .pictured ol,
    .given {
      font-size: 1em;
    }
    .pictured li {
      padding-block: 0.15em;
    }
    .meter {
      display: none;
    }
    .count {
      flex: none;
      margin-inline-start: auto;
    }
  }
</style>
