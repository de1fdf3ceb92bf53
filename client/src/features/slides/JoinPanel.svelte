<script lang="ts">
  import type { Snippet } from 'svelte';
  import QrCode from '../../ui/QrCode.svelte';
  import Canvas from './Canvas.svelte';
  import Fitted from './Fitted.svelte';
  import { typedAddress, type JoinDetails } from './join-details.ts';
  import { t } from './messages.ts';

  /** How to join, as large as the wall. */
  type Props = {
    readonly title: string;
    readonly join: JoinDetails;
    readonly students: number;
    /** Shown below the number of students. */
    readonly children?: Snippet;
  };
  const { title, join, students, children }: Props = $props();
</script>

<Canvas>
  <div class="panel">
    <Fitted maxHeight="calc(6.6 * var(--unit))"><h2 dir="auto">{title}</h2></Fitted>
    <div class="how">
      <Fitted>
        <div class="typed">
          <p class={['label', { new: join.isNewAddress }]}>
            {join.isNewAddress ? t('newAddress') : t('joinAt')}
          </p>
          <p translate="no" class="address">{typedAddress(join.url)}</p>
          <p class="label">{t('roomCode')}</p>
          <p translate="no" class="code">{join.code}</p>
        </div>
      </Fitted>
      <div class="qr-cell">
        {#if join.url !== ''}<div class="qr">
            <QrCode text={join.url} label={t('qr', { url: join.url })} />
          </div>{/if}
      </div>
    </div>
    <div>
      <p class="count tabular">{t('joined', { count: students })}</p>
      {@render children?.()}
    </div>
  </div>
</Canvas>

<style>
  .panel {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.8em;
    padding: 0.9em 0.6em 0.6em;
  }
  h2 {
    padding-block: 0.06em;
    font-size: var(--type-4xl);
    font-weight: 780;
    letter-spacing: -0.03em;
    line-height: 1.1;
  }
  .how {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 3fr) minmax(0, 2fr);
    gap: 1.5em;
  }
  .typed {
    align-self: center;
  }
  .label {
    color: var(--ink-faint);
    font-size: var(--type-l);
    font-weight: 550;
  }
  .new {
    color: var(--accent);
    font-weight: 750;
  }
  .address {
    margin-bottom: 0.5em;
    font-size: var(--type-3xl);
    font-weight: 650;
    letter-spacing: -0.02em;
  }
  .code {
    color: var(--accent);
    font-size: 5.6em;
    font-weight: 800;
    line-height: 1.21;
    white-space: nowrap;
  }
  .qr-cell {
    display: grid;
    place-items: center end;
    container-type: size;
  }
  .qr {
    width: 100cqmin;
    overflow: hidden;
    border-radius: 0.8em;
    box-shadow: var(--shadow);
  }
  .count {
    font-size: var(--type-xl);
    font-weight: 650;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .how {
      grid-template: minmax(0, 1fr) minmax(0, 1fr) / minmax(0, 1fr);
      gap: 0.5em;
    }
    .code {
      font-size: var(--type-5xl);
    }
    .qr-cell {
      place-items: center;
    }
  }
</style>
