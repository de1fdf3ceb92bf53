<script lang="ts">
  import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
  import type { HeadlineText } from '../../round/headline.ts';
  import { roundTitle } from '../../round/round-title.ts';
  import Fitted from '../../slides/Fitted.svelte';
  import { typedAddress } from '../../slides/join-details.ts';
  import QrCode from '../../../ui/QrCode.svelte';
  import { isSolo } from '../../../ui/site.ts';
  import AddressText from '../joining/AddressText.svelte';
  import { t as wallText } from '../messages.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import { t } from './messages.ts';
  import SoundSwitch from './sound/SoundSwitch.svelte';

  /** One strip for all words, so that the rest of the wall is the picture's: the headline, the round and how to join. */
  type Props = WallModeProps & {
    /** `held`: everybody looks up. */
    readonly headline: Omit<HeadlineText, 'tone'> & { readonly tone: HeadlineText['tone'] | 'held' };
  };
  const { wall, join, headline }: Props = $props();

  const { text, tone, term, detail } = $derived(headline);
  const system = $derived.by(() => {
    const { simulation } = wall.live;
    if (simulation === null) return '';
    const setup = wall.classroom.setup ?? canvasSetupOf(simulation.header)?.id ?? null;
    const name = setup === null ? simulation.plan.system.title : roundTitle(setup);
    return wall.place === null
      ? name
      : t('systemAt', { place: wallText('clusterOf', wall.place), system: name });
  });
  /** The headline stays, since the teacher has paused to explain it. */
  const isPaused = $derived.by(() => {
    // The simulation is mutated in place, and a pause adds an entry without advancing time.
    void [wall.live.now, wall.live.situation, wall.live.entries];
    return wall.live.simulation?.class.held === true;
  });
  const canJoin = $derived(!isSolo && wall.classroom.summary?.ended !== true);
</script>

<header class={[tone, { isPaused }]}>
  <!-- Fitted separately, so that the headline keeps its size when a long reason appears. -->
  <div class="headline">
    <Fitted><h1>{text}</h1></Fitted>
    <Fitted
      ><p>
        {#if term !== undefined}<b>{term}</b>{/if}
        {detail}
      </p></Fitted
    >
  </div>
  <div class="corner">
    <Fitted>
      <div class="details">
        <p class="system">{isPaused ? wallText('paused') : system}</p>
        {#if canJoin}
          <p class="code" translate="no">{join.code}</p>
          <AddressText address={typedAddress(join.url)} isNew={join.isNewAddress} />
        {/if}
      </div>
    </Fitted>
  </div>
  {#if canJoin}<div class="qr"><QrCode text={join.url} label={wallText('qr', { url: join.url })} /></div>{/if}
  <SoundSwitch />
</header>

<style>
  header {
    --tone: var(--ink);
    display: grid;
    grid-auto-columns: auto;
    grid-auto-flow: column;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
    /* A board with long reasons gives them more room. */
    --detail: var(--detail-height, 1.25em);
    height: calc(2.6em + var(--detail));
    padding: 0.1em 0.3em 0.1em 0.7em;
    border-bottom: 0.2em solid var(--tone);
    background: var(--surface);
  }
  .ok {
    --tone: var(--ok);
  }
  .fail {
    --tone: var(--fail);
  }
  .held {
    --tone: var(--accent);
  }
  .held,
  .isPaused {
    background: var(--accent-tint);
  }
  .headline {
    display: grid;
    grid-template: minmax(0, 1fr) var(--detail) / minmax(0, 1fr);
  }
  h1,
  .details {
    align-self: center;
  }
  h1 {
    color: var(--tone);
    font-size: var(--type-2xl);
    font-variant-numeric: tabular-nums;
    font-weight: 850;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .headline p {
    font-weight: 550;
    line-height: 1.2;
  }
  b {
    margin-inline-end: 0.3em;
    font-weight: 850;
  }
  .corner {
    --address-size: 0.72em;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, auto);
    max-width: 14em;
    line-height: 1.1;
    text-align: end;
  }
  .system {
    color: var(--accent);
    font-size: var(--type-s);
    font-weight: 750;
  }
  .code {
    font-family: var(--font-mono);
    font-size: var(--type-l);
    font-weight: 850;
  }
  .qr {
    align-self: center;
    width: 3.45em;
    background: #ffffff;
  }
</style>
