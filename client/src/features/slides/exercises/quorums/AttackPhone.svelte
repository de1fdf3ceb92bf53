<script lang="ts">
  import { attackAnswer, attackOf, COPIES, overlapOf } from '#shared/teaching/exercises/quorum-sets.ts';
  import type { AttackOutcome, AttackTask, PlayedAttack } from '#shared/teaching/exercises/quorums.ts';
  import { DEFAULT_VALUES } from '#shared/teaching/exercises/values.ts';
  import Mark from '../Mark.svelte';
  import type { AnswerProps } from '../answer-props.ts';
  import Toggles from './Toggles.svelte';
  import { displayName } from '#shared/text/catalogue.ts';
  import { formatList } from '#shared/text/lists.ts';
  import { t } from './messages.ts';

  type Props = AnswerProps & {
    readonly task: AttackTask;
    readonly outcome: AttackOutcome | null;
  };
  const { task, answer, outcome, onanswer, ondraft }: Props = $props();

  /** In the order of the taps, so that one tap too many replaces the oldest. */
  let draft = $state.raw<readonly string[] | null>(null);
  const sent = $derived(answer === null || task === null ? [] : attackOf(answer, task).read);
  const values = $derived(task?.values ?? DEFAULT_VALUES);
  const value = $derived(displayName(values[1]));
  const read = $derived(draft ?? sent);
  const isDraft = $derived(COPIES.some((copy) => read.includes(copy) !== sent.includes(copy)));

  $effect(() => (isDraft ? ondraft() : undefined));

  function listed(copies: readonly string[]): { count: number; copies: string } {
    return { count: copies.length, copies: formatList(copies, 'commas') };
  }

  function toggle(copy: string, reads: number): void {
    draft = read.includes(copy) ? read.filter((one) => one !== copy) : [...read, copy].slice(-reads);
    if (draft.length === reads) onanswer(attackAnswer(draft));
  }
</script>

{#snippet result(title: string, attack: PlayedAttack, isGood: boolean)}
  <div class="card v-stack gap-1">
    <h3><Mark {isGood} text={title} /></h3>
    <p>
      {attack.isStale
        ? t('staleRead', { value })
        : t('freshRead', { value, copies: formatList(overlapOf(attack)) })}
    </p>
    <p>{t('written', listed(attack.written))}<br />{t('read', listed(attack.read.toSorted()))}</p>
  </div>
{/snippet}

{#if outcome !== null}
  {const { made, received } = $derived(outcome)}
  {#if made !== null}{@render result(t('made', { isStale: made.isStale }), made, made.isStale)}{/if}
  {#if received !== null}
    {@render result(
      t('received', { isBot: received.isBot, isStale: received.isStale }),
      received,
      !received.isStale,
    )}
  {/if}
{:else if task !== null}
  {const { isBot, written, reads } = $derived(task)}
  <Toggles
    label={t('target', { isBot, w: written.length, r: reads })}
    names={COPIES}
    pressed={read}
    copies={{ written, values }}
    onpress={(copy) => toggle(copy, reads)}
  />
  <p aria-live="polite"><b>{read.length < reads ? t('remaining', { count: reads - read.length }) : ''}</b></p>
{/if}
