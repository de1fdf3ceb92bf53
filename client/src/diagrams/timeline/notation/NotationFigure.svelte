<script lang="ts">
  import type { Notation } from '#shared/scene/notation/model.ts';
  import { check, x } from '#client/src/ui/icons.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';
  import RequestBox from './RequestBox.svelte';
  import Rows from './Rows.svelte';

  /** A history in the notation of exams, with its key or its verdicts. It scales its text to its box. */
  const { notation }: { readonly notation: Notation } = $props();

  const { clients, requests, order, chain, verdicts } = $derived(notation);
  const columns = $derived((requests.at(-1)?.column ?? 0) + 1);
  const ordered = $derived(order.flatMap((index) => requests[index] ?? []));
</script>

<div class="notation" style:--columns={columns} style:--rows={clients.length}>
  <div class="panel">
    <Rows {notation} {columns} />
    {#if ordered.length > 0}
      <p>
        {t('order')}
        <span class="order">
          {#each ordered as request, i (i)}
            <span>
              <LessonText text={clients[request.row]?.label ?? ''} inline />
              <RequestBox {request} />
            </span>
          {/each}
        </span>
      </p>
    {/if}
    <p>
      {#each verdicts as { model, holds } (model)}
        <b class={holds ? 'text-ok' : 'text-fail'}>
          <svg viewBox="0 0 24 24" aria-hidden="true"><path d={holds ? check : x} /></svg>
          {t(model, { holds: String(holds) })}
        </b>
      {:else}
        <span><RequestBox request={{ isWrite: true, key: 'x', value: '1' }} /> {t('write')}</span>
        <span><RequestBox request={{ isWrite: false, key: 'x', value: '1' }} /> {t('read')}</span>
        <span>{t('initial')}</span>
      {/each}
      {#if chain.length > 0}
        <span class="text-accent"><b aria-hidden="true">→</b> {t('before')}</span>
      {/if}
    </p>
  </div>
</div>

<style>
  .notation {
    height: 100%;
    container-type: size;
    /* Its height on a phone, where a picture makes its box grow. */
    contain-intrinsic-height: calc(var(--rows) * 2.3em + 8em);
  }
  .panel {
    --note-size: min(1em, max(0.72em, 0.9rem));
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.2em;
    height: 100%;
    padding: 0.2em 0.4em 0.35em;
    border-radius: 0.6em;
    background: var(--sunken);
    color: var(--ink);
    font-size: min(1.5em, 100cqw / (3.7 * var(--columns) + 2.4), 100cqh / (1.6 * var(--rows) + 3.2));
    line-height: 1.2;
    direction: ltr;
  }
  p,
  .order {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25em 0.9em;
    align-items: baseline;
  }
  .order {
    column-gap: 0.3em;
  }
  .order > span:not(:last-child)::after {
    margin-left: 0.3em;
    content: '→' / '';
  }
  p {
    font-size: var(--note-size);
  }
  svg {
    display: inline;
    width: 1em;
    height: 1em;
    fill: none;
    stroke: currentColor;
    stroke-width: 3.5;
    stroke-linecap: round;
    stroke-linejoin: round;
    vertical-align: -0.14em;
  }
</style>
