<script lang="ts">
  import { COPIES, designAnswer, designOf, type Design } from '#shared/teaching/exercises/quorum-sets.ts';
  import { DEFAULT_VALUES, type Values } from '#shared/teaching/exercises/values.ts';
  import type { AnswerProps } from '../answer-props.ts';
  import QuorumCopies from './QuorumCopies.svelte';
  import Toggles from './Toggles.svelte';
  import { displayName } from '#shared/text/catalogue.ts';
  import { formatList } from '#shared/text/lists.ts';
  import { t } from './messages.ts';

  type Props = AnswerProps & {
    /** Missing until the exercise has its task. */
    readonly values: Values | undefined;
    readonly outcome: { readonly design: Design | null } | null;
  };
  const { values = DEFAULT_VALUES, answer, outcome, onanswer, ondraft }: Props = $props();

  /** A design that lacks one of its parts. Every complete one is sent at once. */
  let draft = $state.raw<Design | null>(null);
  const { written, reads }: Design = $derived(
    draft ?? (answer === null ? { written: [], reads: 0 } : designOf(answer)),
  );
  const isDraft = $derived(draft !== null);

  $effect(() => (isDraft ? ondraft() : undefined));

  function change(design: Design): void {
    const isComplete = design.written.length > 0 && design.reads > 0;
    draft = isComplete ? null : design;
    if (isComplete) onanswer(designAnswer(design));
  }

  function toggle(copy: string): void {
    change({ written: COPIES.filter((one) => written.includes(one) !== (one === copy)), reads });
  }
</script>

{#if outcome === null}
  <Toggles
    label={t('write', { value: displayName(values[1]), count: written.length })}
    names={COPIES}
    pressed={written}
    copies={{ written, values }}
    onpress={toggle}
  />
  <Toggles
    label={t('reads')}
    names={COPIES.map((_, i) => String(i + 1))}
    pressed={[String(reads)]}
    onpress={(count) => change({ written, reads: Number(count) })}
  />
{:else if outcome.design !== null}
  <QuorumCopies written={outcome.design.written} {values} />
  <p>{t('designed', { copies: formatList(outcome.design.written) })}</p>
{/if}
{#if answer !== null && !isDraft}
  <p>
    <b>{t('cost', { w: written.length, r: reads, count: written.length + reads })}</b>
  </p>
{/if}
