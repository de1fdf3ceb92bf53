<script lang="ts">
  import type { Snippet } from 'svelte';
  import { harmOf } from '#shared/boards/plain/verdict.ts';
  import type { OwnRoundView } from '#shared/wire/own-round.ts';
  import { STUDENT_EVENTS } from '#shared/wire/student.ts';
  import {
    escapeText,
    resultHeadline,
    truthText,
    verdictHeadline,
  } from '#client/src/features/boards/plain/verdict-text.ts';
  import Why from '#client/src/features/boards/review/Why.svelte';
  import { shortTitle } from '#client/src/text/format.ts';
  import { operationText, outcomeText } from '#client/src/text/operations.ts';
  import { speak } from '#client/src/ui/narration.ts';
  import type { ScreenProps } from '../../modes/mode.ts';
  import { t as roundText } from '../../round/messages.ts';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import UndeliveredNotice from '../../round/UndeliveredNotice.svelte';
  import { t } from './messages.ts';
  import { resultLines, tallyText, worstOf } from './own-result.ts';

  /** What the student was told and what was true, or the same requests on other systems. */
  type Props = Pick<ScreenProps, 'student' | 'nodeView'> & {
    readonly view: OwnRoundView<'plain'>;
    readonly buttons: Snippet;
  };
  const { student, nodeView, view, buttons }: Props = $props();

  const { seat } = $derived(student);
  const { runs, truths, reasons } = $derived(view.content);
  const headline = $derived(
    resultHeadline(
      view.phase,
      runs === null || runs === 'failed' ? runs : runs.map(({ verdict }) => verdict),
    ),
  );
  const conclusion = $derived(`${headline.text} ${headline.detail}`);
  const atNode = $derived(resultLines(truths, nodeView.history, seat.fates));
  // Bots, the teacher and other students send requests to this node too.
  const own = $derived(atNode.filter(({ operation }) => seat.pendingRequests.sent.has(operation)));
  const lines = $derived(own.length > 0 ? own : atNode);
  const worst = $derived(worstOf(own));
  const finding = $derived(runs === null || runs === 'failed' ? undefined : runs[0]?.verdict.finding);
  const fineHeading = $derived.by(() => {
    if (finding?.partition !== null) return 'heading.fine';
    return finding.hasCrashes || finding.harmed.slowLinks === undefined
      ? 'heading.spared'
      : 'heading.sparedBySlowLinks';
  });
  // The student may have sent some all the same: from another tab, or beyond the few that are listed.
  const isNodeOnly = $derived(own.length === 0 && truths.length > 0);
  const undelivered = $derived(student.round.undelivered(STUDENT_EVENTS.client.operate.schema));
  const hasNoneArrived = $derived(own.length === 0 && undelivered.length > 0);
</script>

{#if runs === null || runs === 'failed'}
  <RoundFrame heading={headline.text} {buttons} />
{:else if view.phase === 'compare'}
  <RoundFrame heading={headline.text} {buttons}>
    {#each runs as { verdict, tally } (verdict.system)}
      {const { text, tone } = $derived(verdictHeadline(verdict))}
      <section class="card">
        <h3 lang="en">{shortTitle(verdict.title)}</h3>
        <p class={['text-strong', { 'text-fail': tone === 'fail' }]}>{text}</p>
        {#if verdict.escape}<p class="text-s">{escapeText(verdict.escape)}</p>{/if}
        {#if tally !== null && tally.requests > 0}<p class="text-s">{tallyText(tally)}</p>{/if}
      </section>
    {/each}
    <p>{headline.detail}</p>
  </RoundFrame>
{:else}
  <RoundFrame
    heading={
      hasNoneArrived
        ? roundText('undelivered.heading')
        : t(isNodeOnly ? 'atNode' : worst === 'fine' ? fineHeading : `heading.${worst}`)
    }
    tone={worst === 'idle' ? 'plain' : worst === 'fine' ? 'ok' : 'fail'}
    {buttons}
  >
    <UndeliveredNotice requests={undelivered.map(({ request }) => operationText(request))} />
    {#if runs.length > 0}
      <p {@attach speak(conclusion)}><b>{headline.text}</b> {headline.detail}</p>
    {/if}
    {#if !hasNoneArrived}<Why {reasons} />{/if}
    {#each
      lines.toSorted((a, b) => Number(harmOf(b) !== null) - Number(harmOf(a) !== null)) as line (line.id)
    }
      {const { operation } = $derived(line)}
      <section class="card">
        <h3>{operationText(operation)}</h3>
        <dl class="text-s">
          <dt class="text-soft">{t('told')}</dt>
          <dd lang={operation.error === null ? undefined : 'en'}>{outcomeText(operation)}</dd>
          <dt class="text-soft">{t('true')}</dt>
          <dd class={['text-strong', { 'text-fail': harmOf(line) !== null }]}>
            {truthText(operation, line)}
            {#if
              (line.isUnserved ?? line.isUnservedByCrash ?? line.isUnservedBySlowLink) &&
              operation.class === 'ok'
            }
              {t('waited')}
            {/if}
            {#if line.isContradicted && line.truth !== 'overcounted' && line.truth !== 'dirty'}
              {t('contradicted')}
            {/if}
          </dd>
        </dl>
      </section>
    {/each}
  </RoundFrame>
{/if}

<style>
  section {
    padding: 8px 12px;
  }
  h3 {
    font-size: var(--text-m);
  }
  dl {
    display: grid;
    grid-template-columns: fit-content(38%) minmax(0, 1fr);
    gap: 2px 8px;
  }
  dd {
    margin: 0;
  }
</style>
