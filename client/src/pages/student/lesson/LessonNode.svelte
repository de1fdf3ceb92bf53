<script lang="ts">
  import { valuesOf, valuesText, valueText } from '#shared/describe/values.ts';
  import { outcomePhrase } from '#shared/describe/outcomes/outcome-text.ts';
  import { ownCopy, unconfirmedValue } from '#shared/describe/own-copy.ts';
  import { keyName } from '#shared/describe/story-names.ts';
  import type { StudentLessonView } from '#shared/teaching/slide.ts';
  import { sentence } from '../../../text/format.ts';
  import { keyValuesOf } from '../node/copy/key-values.ts';
  import NodeCopy from '../node/copy/NodeCopy.svelte';
  import { isUpkeep } from '../node/message-log.ts';
  import NodeOverview from '../node/overview/NodeOverview.svelte';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import MessageList from '../node/panel/MessageList.svelte';
  import RequestOutcome from '../node/RequestOutcome.svelte';
  import type { LessonActivity } from './lesson-activity.svelte.ts';
  import { t } from './messages.ts';

  /** The student's node during a step: its request, its copy, its work and the step's messages. */
  type Props = {
    readonly lesson: LessonActivity;
    readonly nodeView: OwnNodeView;
    readonly keys: StudentLessonView['keys'];
    readonly showsRequest: boolean;
  };
  const { lesson, nodeView: wholeNode, keys, showsRequest }: Props = $props();

  const KEYS_MAX = 4;
  const nodeView = $derived(lesson.duringStep(wholeNode));
  const { now, labels } = $derived(nodeView);
  const request = $derived(showsRequest && lesson.progress === null ? lesson.latestRequest : null);
  /** The lesson's keys, and then whatever else the node holds. */
  const copies = $derived.by(() => {
    const held = keyValuesOf(nodeView).filter(({ fromRead }) => !fromRead);
    const named = keys.map(({ key, label, opening }) => {
      const { values, keptFor } = ownCopy(nodeView.view, key, opening);
      return {
        key,
        label: keptFor === null ? label : t('keptFor', { key: label, node: keptFor }),
        values,
        version: '',
        fromRead: false,
      };
    });
    const others = held
      .filter((copy) => !keys.some(({ key }) => key === copy.key))
      .map((copy) => ({ ...copy, label: keyName(labels, copy.key) }));
    return [...named, ...others.slice(0, Math.max(0, KEYS_MAX - named.length))];
  });
  const unconfirmed = $derived(
    keys.flatMap(({ key, label }) => {
      const value = unconfirmedValue(nodeView.view, key);
      if (value === undefined) return [];
      const text = t('unconfirmed', { value: valueText(value) });
      return [{ key, text: keys.length > 1 ? `${label}: ${text}` : text }];
    }),
  );
  /** A read that differs from the copy, where the node has no more exact reason to give. */
  const isReadUnexplained = $derived.by(() => {
    const record = request?.record;
    if (record?.kind !== 'read' || record.class !== 'ok' || record.since !== '') return false;
    const held = copies.find(({ key }) => key === record.key)?.values ?? [];
    return held.length > 0 && valuesText(held) !== valuesText(valuesOf(record.result));
  });
  const messages = $derived(nodeView.messages.filter((entry) => !isUpkeep(entry)));
</script>

{#if request !== null}
  <section class="card v-stack contained gap-1" aria-labelledby="request-title">
    <h3 id="request-title" class="text-s text-soft">
      {request.isMine ? t('yourRequest') : t('lastRequest')}: <bdi>{request.label}</bdi>
    </h3>
    {#if request.record === null}
      <p>{sentence(outcomePhrase('pending'))}</p>
    {:else}
      <RequestOutcome
        record={{ ...request.record, key: keyName(labels, request.record.key) }}
        {now}
        form="large"
      />
    {/if}
  </section>
{/if}
{#if keys.length > 0 && nodeView.view.role !== 'client'}
  <NodeCopy {copies} />
  {#each unconfirmed as { key, text } (key)}<p class="callout tint-info text-strong" dir="auto">
      {text}
    </p>{/each}
  {#if isReadUnexplained}<p class="text-s text-soft">{t('readDiffers')}</p>{/if}
{/if}
<NodeOverview {nodeView} />
{#if messages.length > 0}<MessageList entries={messages} {now} node={nodeView} />{/if}
