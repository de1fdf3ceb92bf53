<script lang="ts">
  import { attackAnswer, attackOf, COPIES, overlapOf } from '#shared/teaching/exercises/quorum-sets.ts';
  import type { AttackOutcome, AttackTask, PlayedAttack } from '#shared/teaching/exercises/quorums.ts';
  import { DEFAULT_VALUES } from '#shared/teaching/exercises/values.ts';
  import Mark from '../Mark.svelte';
  import type { AnswerProps } from '../answer-props.ts';
  import Toggles from './Toggles.svelte';
  import { quorumWords as t } from './words.ts';

  type Props = AnswerProps & {
    readonly task: AttackTask;
    readonly outcome: AttackOutcome | null;
  };
  const { task, answer, outcome, onanswer, ondraft }: Props = $props();

  /** In the order of the taps, so that one tap too many replaces the oldest. */
  let draft = $state.raw<readonly string[] | null>(null);
  const sent = $derived(answer === null || task === null ? [] : attackOf(answer, task).read);
  const values = $derived(task?.values ?? DEFAULT_VALUES);
  const read = $derived(draft ?? sent);
  const isDraft = $derived(COPIES.some((copy) => read.includes(copy) !== sent.includes(copy)));

  $effect(() => (isDraft ? ondraft() : undefined));

  function toggle(copy: string, reads: number): void {
    draft = read.includes(copy) ? read.filter((one) => one !== copy) : [...read, copy].slice(-reads);
    if (draft.length === reads) onanswer(attackAnswer(draft));
  }
</script>

{#snippet result(title: string, attack: PlayedAttack, isGood: boolean)}
  <div class="card v-stack gap-1">
    <h3><Mark {isGood} text={title} /></h3>
    <p>{attack.isStale ? t.staleRead(values[1]) : t.freshRead(values[1], overlapOf(attack))}</p>
    <p>{t.written(attack.written)}<br />{t.read(attack.read)}</p>
  </div>
{/snippet}

{#if outcome !== null}
  {@const { made, received } = outcome}
  {#if made !== null}{@render result(t.made(made.isStale), made, made.isStale)}{/if}
  {#if received !== null}{@render result(
      t.received(received.isBot, received.isStale),
      received,
      !received.isStale,
    )}{/if}
{:else if task !== null}
  {@const { isBot, written, reads } = task}
  <Toggles
    label={t.target(isBot, written.length, reads)}
    names={COPIES}
    pressed={read}
    copies={{ written, values }}
    onpress={(copy) => toggle(copy, reads)}
  />
  <p aria-live="polite"><b>{read.length < reads ? t.remaining(reads - read.length) : ''}</b></p>
{/if}
