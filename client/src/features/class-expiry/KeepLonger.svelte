<script lang="ts">
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import { changeClass } from '#client/src/net/classes.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { classPath } from '#client/src/ui/router.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { problemOf } from '../sign-in/problem.ts';
  import { expiryDateText, keepChoicesOf, willExpire, type ExpiringClass } from './expiry.ts';
  import { t } from './messages.ts';

  /** Says when a class expires, and offers to keep it longer. `name`: where the page has several classes. */
  type Props = {
    readonly summary: ExpiringClass;
    readonly secret: string;
    readonly name?: string;
    readonly isOver?: boolean;
  };
  const { summary, secret, name, isOver = false }: Props = $props();

  const choices = $derived(keepChoicesOf(summary).filter((days) => days > summary.keepDays));
  const date = $derived(expiryDateText(summary));
  let keepDays = $derived(choices.at(-1));
  let kept = $state.raw<ClassSummary | null>(null);
  let problem = $state<string | null>(null);

  async function keep(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    problem = null;
    try {
      kept = await changeClass(summary.id, secret, { keepDays });
    } catch (error) {
      problem = problemOf(error);
    }
  }
</script>

<form class={['callout v-stack contained gap-2', kept === null ? 'tint-info' : 'tint-ok']} onsubmit={keep}>
  <p class="break-anywhere" role="status">
    {#if kept !== null}
      {willExpire(kept) ? t('kept', { date: expiryDateText(kept) }) : t('kept.untilDeleted')}
    {:else if name === undefined}
      {t('expires', { date })}
    {:else}
      <Sentence parts={t.parts('expires.named', { name, date })} />
    {/if}
    {#if choices.length === 0}{t(isOver ? 'fixed.ended' : 'fixed')}{/if}
  </p>
  {#if choices.length === 0}
    <div><Button size="s" href={classPath(summary.id, 'marks')}>{t('marks')}</Button></div>
  {:else if kept === null}
    <div class="h-stack h-wrap">
      <label class="h-stack h-wrap">
        {t('until')}
        <select bind:value={keepDays}>
          {#each choices as days (days)}<option value={days}>{expiryDateText(summary, days)}</option>{/each}
        </select>
      </label>
      <Button type="submit">{t('keep')}</Button>
    </div>
  {/if}
  {#if problem !== null}<p class="text-fail" role="alert" lang="en">{problem}</p>{/if}
</form>
