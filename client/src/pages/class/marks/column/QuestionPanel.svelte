<script lang="ts">
  import type { MarkingPatch, MarksColumn, MarksTable } from '#shared/wire/marks.ts';
  import { CountedVote } from '#shared/wire/points.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Segmented from '#client/src/ui/Segmented.svelte';
  import AnswerKey from './AnswerKey.svelte';
  import type { ClassMarks } from '../class-marks.svelte.ts';
  import Correction from '../Correction.svelte';
  import KeyCorrection from './KeyCorrection.svelte';
  import { t } from '../messages.ts';
  import NumberKey from './NumberKey.svelte';
  import Panel from '../Panel.svelte';
  import { meetingsOf } from '../table-layout.ts';

  /** One question: why it counts or not, how the class voted, and its corrections. */
  type Props = {
    readonly marks: ClassMarks;
    readonly table: MarksTable;
    readonly column: MarksColumn;
    readonly onclose: () => void;
  };
  const { marks, table, column, onclose }: Props = $props();

  const { number, exclusion, correction = {} } = $derived(column);
  const isOpen = $derived(exclusion === 'open');
  const countsRightAnswers = $derived(column.pointFor !== 'any');
  const lacksKey = $derived(column.needsKey && countsRightAnswers && correction.right === undefined);
  const votes = $derived(CountedVote.options.map((value) => ({ value, label: t(`vote.${value}`) })));
  let isCounted = $derived(column.isCounted);
  let vote = $derived(column.vote);

  function correct(change: NonNullable<MarkingPatch['questions']>[string]): void {
    void marks.correct({ questions: { [number]: change } });
  }

  /** A question without a key of its own cannot go on counting once the teacher's is gone. */
  function changeKey(change: { right: number[] | null; within?: number }): void {
    const hasOwnKey =
      column.canRehearse === true ||
      (column.span?.keys.length ?? 0) > 0 ||
      column.choices.some(({ isKey }) => isKey);
    const stopsCounting =
      change.right === null && !hasOwnKey && countsRightAnswers && correction.isCounted === true;
    correct({ ...change, ...(stopsCounting && { isCounted: null }) });
  }

  /** Going back to the default is no correction. */
  function count(): void {
    const isDefault = isCounted === (exclusion === null);
    correct({ isCounted: isDefault ? null : isCounted });
  }
</script>

<Panel {marks} {onclose}>
  {#snippet title()}{t('question', { number })}{/snippet}
  {#snippet subtitle()}
    <LessonText text={column.lesson ?? t(`source.${column.kind}`)} inline /> ·
    {meetingsOf(table)[column.meeting]?.title}
  {/snippet}
  <p class="text-strong"><LessonText text={column.text} /></p>
  {#if exclusion !== null && !column.isCounted}
    <p class="callout tint-info">{t(`exclusion.${exclusion}`, { number: column.repeatedBy ?? number })}</p>
  {/if}
  {#if column.isCounted && !countsRightAnswers && table.counts !== 'any'}
    <p class="text-soft">{t('predictionPoint')}</p>
  {/if}
  {#if column.span !== undefined && !isOpen}
    <NumberKey span={column.span} {correction} oncorrect={changeKey} />
  {/if}
  {#if column.choices.length > 0}
    <AnswerKey {column} oncorrect={changeKey} />
  {/if}
  {#if column.hasSecondVote && countsRightAnswers && !isOpen}
    <Segmented
      label={t('vote')}
      compact
      options={votes}
      bind:value={vote}
      onchange={(chosen) => correct({ vote: chosen === table.counts ? null : chosen })}
    />
  {/if}
  {#if correction.vote !== undefined}
    <Correction onundo={() => correct({ vote: null })}>
      <b>{t(`voteChanged.${correction.vote}`)}</b>
    </Correction>
  {/if}
  {#snippet footer()}
    {#if correction.right !== undefined && !correction.isRehearsed}
      <KeyCorrection {column} onundo={() => changeKey({ right: null })} />
    {/if}
    {#if correction.isCounted !== undefined}
      <Correction onundo={() => correct({ isCounted: null })}>
        <b>{t(correction.isCounted ? 'nowCounted' : 'nowLeftOut')}</b>
      </Correction>
    {/if}
    {#if lacksKey && !isOpen}<p class="text-soft">{t('needsKey')}</p>{/if}
    <label class="h-stack text-strong">
      <input
        type="checkbox"
        disabled={isOpen || (lacksKey && !isCounted)}
        bind:checked={isCounted}
        onchange={count}
      />
      {t('count')}
    </label>
  {/snippet}
</Panel>

<style>
  label {
    min-height: 2.25rem;
  }
  input {
    width: 1.25rem;
    height: 1.25rem;
    margin: 0;
    accent-color: var(--ink);
  }
</style>
