<script lang="ts">
  import Picture from '../../features/slides/Picture.svelte';
  import Button from '../../ui/Button.svelte';
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import { removeOutcome } from './edits.ts';
  import { letterOf } from './problems.ts';
  import { getSession } from './session.svelte.ts';
  import { t } from './messages.ts';

  /** What came of the draft when bots played it, with one-press fixes. */
  const session = getSession();
  const { lesson, played, isPlaying } = $derived(session);
  const answer = $derived(played?.answer ?? null);
  const scene = $derived(played?.slides.find(({ kind }) => kind === 'result')?.scene ?? null);
  const untrue = $derived(
    played?.slides.flatMap(({ id, isUntrue }) => (isUntrue && id !== null ? id : [])) ?? [],
  );
</script>

{#if played !== null}
  {#if scene !== null}<div class="picture"><Picture {scene} /></div>{/if}
  {#if lesson.goal !== undefined}
    <p class="text-s break-anywhere">
      <b>{answer === null ? t('check.goalMissed') : t('check.goalReached')}</b>
    </p>
  {:else if lesson.number !== undefined}
    {#if answer !== null}<p class="text-s break-anywhere">
        <b>{t('check.number', { answer, unit: lesson.words.unit ?? '' })}</b>
      </p>{/if}
  {:else}
    <ul>
      {#each played.choices as is, i (i)}
        <li class={['v-stack', { right: is === true }]}>
          {#if is === true}<OutcomeMark outcome="ok" size={18} />{:else}<span></span>{/if}
          <p class="text-s break-anywhere">
            <b>{letterOf(i)}</b>
            {lesson.words.choices[i]}:
            <i>{is === null ? t('check.untested') : is ? t('check.comesTrue') : t('check.isFalse')}</i>
          </p>
        </li>
      {/each}
    </ul>
  {/if}
  {#if answer !== null && lesson.goal === undefined && Math.abs(answer - (lesson.expected ?? 0)) > (lesson.number?.within ?? 0)}
    <Button size="s" disabled={isPlaying} onclick={() => (lesson.expected = answer)}>
      {t('check.accept', { answer: lesson.number === undefined ? letterOf(answer) : String(answer) })}
    </Button>
  {/if}
  {#if untrue.length > 0}
    <Button size="s" disabled={isPlaying} onclick={() => untrue.forEach((id) => removeOutcome(lesson, id))}>
      {t('check.removeOutcomes', { count: untrue.length })}
    </Button>
  {/if}
{/if}

<style>
  .picture {
    height: 10rem;
  }
  li {
    grid-template-columns: 18px minmax(0, 1fr);
    align-items: center;
    padding: 2px var(--space-2);
    border-radius: var(--radius-s);
  }
  i {
    color: var(--ink-soft);
    font-style: normal;
  }
  .right {
    background: var(--ok-tint);
  }
  .right i {
    color: var(--ok);
    font-weight: 700;
  }
</style>
